package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.ArrayList;
import java.util.List;

/**
 * A node whose agent keeps its lease. Times are milliseconds of the agent's clock: a lease of 1000, asked for again from 600 on, fenced
 * within 250.
 */
abstract class KeptNode {
    static final LeaseTiming TIMING = LeaseTiming.defaults();
    static final LeasePeer R2 = new LeasePeer(Samples.id(2), "10.0.0.2", 4711);
    static final LeasePeer R3 = new LeasePeer(Samples.id(3), "10.0.0.3", 4711);

    final LeaseKeeper keeper = new LeaseKeeper(TIMING);
    /** For how long the node's process has waited for a processor since its start. */
    long waitedMillis = 5000;

    List<LeaseEffect> primary(String run, long millis) {
        return step(new LeaseEvent.NodeProbed(Samples.id(1), run, true, false, false), millis);
    }

    List<LeaseEffect> grant(long term, String run, long sentMillis, long millis) {
        return step(
                new LeaseEvent.Granted(
                        new LeaseGrant(term, "s1", sentMillis * 1_000_000, run, TIMING, List.of(R2, R3))),
                millis);
    }

    void answer(long round, LeasePeer by, boolean promised, long millis) {
        step(new LeaseEvent.PeerReplied(round, by.node(), promised), millis);
    }

    static LeaseEffect.RequestPeerLease ask(List<LeaseEffect> effects) {
        return effects.stream()
                .filter(LeaseEffect.RequestPeerLease.class::isInstance)
                .map(LeaseEffect.RequestPeerLease.class::cast)
                .findFirst()
                .orElseThrow();
    }

    /** The keeper is run in its rhythm. */
    void run(long fromMillis, long toMillis) {
        for (long now = fromMillis; now < toMillis; now += 50) {
            assertThat(tick(now)).noneMatch(LeaseEffect.Kill.class::isInstance);
        }
    }

    List<LeaseEffect> tick(long millis) {
        return step(new LeaseEvent.Tick(), millis);
    }

    /** Looks at the process as soon as the keeper wants to know. */
    List<LeaseEffect> step(LeaseEvent event, long millis) {
        List<LeaseEffect> effects = new ArrayList<>(keeper.step(event, millis * 1_000_000));
        List.copyOf(effects).stream()
                .filter(LeaseEffect.MeasureCpuWait.class::isInstance)
                .map(examine -> ((LeaseEffect.MeasureCpuWait) examine).runId())
                .forEach(run -> effects.addAll(
                        keeper.step(new LeaseEvent.CpuWaitMeasured(run, waitedMillis * 1_000_000), millis * 1_000_000)));
        return effects;
    }
}
