package io.slotkeeper.core.agent;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Base class for tests of {@link LeaseKeeper}. Times are milliseconds on the agent's clock. The lease lasts 1000 ms,
 * and peer leases are requested after 600 ms.
 */
abstract class LeaseKeeperFixture {
    static final LeaseTiming TIMING = LeaseTiming.defaults();
    static final LeasePeer R2 = new LeasePeer(Samples.id(2), "10.0.0.2", 4711);
    static final LeasePeer R3 = new LeasePeer(Samples.id(3), "10.0.0.3", 4711);

    final LeaseKeeper keeper = new LeaseKeeper(TIMING);

    List<LeaseEffect> probePrimary(String run, long millis) {
        return step(new LeaseEvent.NodeProbed(Samples.id(1), run, true, false, false, false), millis);
    }

    List<LeaseEffect> grant(long term, String run, long sentMillis, long millis) {
        return step(
                new LeaseEvent.Granted(new LeaseGrant(
                        term, "s1", sentMillis * 1_000_000, run, TIMING, List.of(R2, R3), Optional.empty())),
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

    /** Lets the node answer a probe every 100 ms, and returns all effects. */
    List<LeaseEffect> run(long fromMillis, long toMillis) {
        List<LeaseEffect> effects = new ArrayList<>();
        for (long now = fromMillis; now < toMillis; now += 100) {
            effects.addAll(probePrimary("x", now));
        }
        return effects;
    }

    List<LeaseEffect> tick(long millis) {
        return step(new LeaseEvent.Tick(), millis);
    }

    List<LeaseEffect> step(LeaseEvent event, long millis) {
        return keeper.step(event, millis * 1_000_000);
    }
}
