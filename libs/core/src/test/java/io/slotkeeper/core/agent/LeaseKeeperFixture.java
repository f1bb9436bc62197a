package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.ArrayList;
import java.util.List;

/**
 * Base class for tests of {@link LeaseKeeper}. Times are milliseconds on the agent's clock. The lease lasts 1000 ms,
 * peer leases are requested after 600 ms, and a fence must complete within 250 ms.
 */
abstract class LeaseKeeperFixture {
    static final LeaseTiming TIMING = LeaseTiming.defaults();
    static final LeasePeer R2 = new LeasePeer(Samples.id(2), "10.0.0.2", 4711);
    static final LeasePeer R3 = new LeasePeer(Samples.id(3), "10.0.0.3", 4711);

    final LeaseKeeper keeper = new LeaseKeeper(TIMING);
    /** The total time for which the node's process has waited for a CPU since its start. */
    long cpuWaitMillis = 5000;

    long cpuRanMillis = 7000;
    boolean runnable;

    List<LeaseEffect> probePrimary(String run, long millis) {
        return step(new LeaseEvent.NodeProbed(Samples.id(1), run, true, false, false), millis);
    }

    List<LeaseEffect> grant(long term, String run, long sentMillis, long millis) {
        return step(
                new LeaseEvent.Granted(
                        new LeaseGrant(term, "s1", sentMillis * 1_000_000, run, TIMING, List.of(R2, R3))),
                millis);
    }

    void peerReply(long round, LeasePeer peer, boolean granted, long millis) {
        step(new LeaseEvent.PeerReplied(round, peer.node(), granted), millis);
    }

    static LeaseEffect.RequestPeerLease peerLeaseRequest(List<LeaseEffect> effects) {
        return effects.stream()
                .filter(LeaseEffect.RequestPeerLease.class::isInstance)
                .map(LeaseEffect.RequestPeerLease.class::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Ticks the keeper at its normal interval, and asserts that it does not kill the node. */
    void run(long fromMillis, long toMillis) {
        for (long now = fromMillis; now < toMillis; now += 50) {
            assertThat(tick(now)).noneMatch(LeaseEffect.Kill.class::isInstance);
        }
    }

    List<LeaseEffect> tick(long millis) {
        return step(new LeaseEvent.Tick(), millis);
    }

    /** Runs one step, and immediately answers any request of the keeper to measure the CPU wait. */
    List<LeaseEffect> step(LeaseEvent event, long millis) {
        List<LeaseEffect> effects = new ArrayList<>(keeper.step(event, millis * 1_000_000));
        List.copyOf(effects).stream()
                .filter(LeaseEffect.MeasureCpuWait.class::isInstance)
                .map(measure -> ((LeaseEffect.MeasureCpuWait) measure).runId())
                .forEach(run -> effects.addAll(keeper.step(
                        new LeaseEvent.CpuWaitMeasured(
                                run, new CpuTimes(cpuRanMillis * 1_000_000, cpuWaitMillis * 1_000_000, runnable)),
                        millis * 1_000_000)));
        return effects;
    }
}
