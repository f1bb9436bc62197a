package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.List;
import java.util.Optional;

/** An output of the {@link LeaseKeeper}: an action that the agent must perform to enforce the lease. */
public sealed interface LeaseEffect {
    /** Requests a peer lease for this process from all peers. Each reply arrives as a {@link LeaseEvent.PeerReplied}. */
    record RequestPeerLease(long round, List<LeasePeer> peers, NodeId primary, String runId, LeaseTiming timing)
            implements LeaseEffect {
        /** Builds the request for one peer. */
        public PeerLeaseRequest request(LeasePeer peer, boolean stopped, DataTracker data) {
            return stopped
                    ? new PeerLeaseRequest(
                            round,
                            peer.node(),
                            primary,
                            runId,
                            timing,
                            Optional.of(data.newestElection()),
                            data.restart())
                    : new PeerLeaseRequest(round, peer.node(), primary, runId, timing);
        }
    }

    /** Fences the node, so that it rejects writes. The result arrives as a {@link LeaseEvent.FenceCompleted}. */
    record Fence() implements LeaseEffect {}

    /**
     * Restores a fence that was lifted outside Slotkeeper. The next {@link LeaseEvent.NodeProbed} shows whether this
     * succeeded.
     */
    record Refence() implements LeaseEffect {}

    /** Pauses writes as an expired lease timer does; see {@link TimerPause}. */
    record Pause() implements LeaseEffect {}

    /** Lifts the fence, so that the node accepts writes again. */
    record Unfence(Permit<Facts.Reopen> permit) implements LeaseEffect {}

    /** Requests a {@link LeaseEvent.Tick} at the given time on the agent's clock. Replaces any earlier request. */
    record WakeAt(long nanos) implements LeaseEffect {}
}
