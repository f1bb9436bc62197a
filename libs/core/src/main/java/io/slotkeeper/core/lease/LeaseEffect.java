package io.slotkeeper.core.lease;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Endorser;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.List;
import java.util.Optional;

/** What the agent has to do to keep its node within its rights. */
public sealed interface LeaseEffect {
    /** Ask all of them for an endorsement of this process; every answer is a {@link LeaseEvent.Answered}. */
    record Ask(long round, List<Endorser> endorsers, NodeId primary, String runId, LeaseTiming timing)
            implements LeaseEffect {
        /** The question to one of them. */
        public EndorseRequest request(Endorser endorser, boolean fenced, DataMemory data) {
            return fenced
                    ? new EndorseRequest(
                            round,
                            endorser.node(),
                            primary,
                            runId,
                            timing,
                            Optional.of(data.newestElection()),
                            data.restart())
                    : new EndorseRequest(round, endorser.node(), primary, runId, timing);
        }
    }

    /** Make the node refuse writes; the end is a {@link LeaseEvent.FenceEnded}. */
    record Fence() implements LeaseEffect {}

    /** Set the fence again, which somebody else has lifted; the next {@link LeaseEvent.NodeSeen} tells whether it stands. */
    record Refence() implements LeaseEffect {}

    /** Find out for how long this process has waited for a processor; the answer is a {@link LeaseEvent.Examined}. */
    record Examine(String runId) implements LeaseEffect {}

    /** Kill this process: it did not confirm its fence in time. */
    record Kill(String runId, KillReason reason) implements LeaseEffect {}

    /** End the server's own pause, unless a new one has been ordered: a fence has taken its place. */
    record Unpause() implements LeaseEffect {}

    /** Let the node take writes again. */
    record Unfence() implements LeaseEffect {}

    /** Send a {@link LeaseEvent.Tick} at that time of the agent's clock; replaces an earlier wish. */
    record WakeAt(long nanos) implements LeaseEffect {}
}
