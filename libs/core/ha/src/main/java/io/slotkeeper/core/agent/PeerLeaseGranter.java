package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The replica's side of peer leases. An agent that grants its primary a peer lease must refuse to promote its own node
 * until that lease has expired. This class reads no clock and does no I/O. An instance belongs to one agent.
 *
 * <p>The agent grants a peer lease unless one of the following is true:
 *
 * <ul>
 *   <li>its node replicates from another primary, or from none;
 *   <li>its node has data from a later election than the requesting primary;
 *   <li>its node may have writes that the file of a restarted primary lacks;
 *   <li>its node is standalone and has not synced since it started, so its role may come from an outdated
 *       {@code replicaof} line;
 *   <li>it has recently received a promote command.
 * </ul>
 *
 * <p>The agent refuses a promote command while it has granted a peer lease to any process other than the one that the
 * command declares harmless. It also refuses right after its own start, because it may have forgotten a peer lease.
 * After a promote command, it grants no peer lease for the same length of time.
 *
 * <p>The refusal lasts fence-within longer than the peer lease itself, because the primary's agent may need that
 * time to stop its node.
 */
public final class PeerLeaseGranter {
    private final Map<String, Long> expiryByRunId = new HashMap<>();
    private final long startedNanos;
    private long refusesUntilNanos;
    private boolean refuses;

    /**
     * Creates the state of an agent that has granted no peer lease.
     *
     * @param startedNanos when the agent started, on its own clock
     */
    public PeerLeaseGranter(long startedNanos) {
        this.startedNanos = startedNanos;
    }

    /**
     * Grants or refuses a request for a peer lease.
     *
     * @param nodeState the node's last reported state
     * @param data what the agent knows about the node's data
     */
    public PeerLeaseReply answer(
            PeerLeaseRequest request, Optional<ReportedNodeState> nodeState, DataTracker data, long now) {
        String refusalReason = refusalReason(request, nodeState, data, now);
        if (refusalReason.isEmpty()) {
            expiryByRunId.values().removeIf(until -> now - until >= 0);
            // A request for a short lease must not cut an earlier, longer one short.
            expiryByRunId.merge(
                    request.runId(),
                    now + request.timing().fencedAfterNanos(),
                    (one, other) -> one - other > 0 ? one : other);
        }
        return new PeerLeaseReply(request.round(), request.node(), refusalReason.isEmpty(), refusalReason);
    }

    private String refusalReason(
            PeerLeaseRequest request, Optional<ReportedNodeState> nodeState, DataTracker data, long now) {
        if (request.election()
                        .filter(requesterElection -> requesterElection < data.recordedElection())
                        .isPresent()
                && nodeState.filter(ReportedNodeState::linkUp).isEmpty()) {
            return "the node has data from a later primary";
        }
        if (request.restart().filter(data::mayHoldMoreThan).isPresent()) {
            return "the node may have writes that the primary lost in its restart";
        }
        if (nodeState.filter(ReportedNodeState::isStandalone).isPresent() && !data.hasSynced()) {
            return "the node has not synced since it started";
        }
        if (refuses && now - refusesUntilNanos < 0) {
            return "the leader has requested a promotion of the node";
        }
        Optional<NodeId> followed = nodeState
                .filter(v -> v.id().equals(request.node()))
                .filter(v -> v.role() == NodeRole.REPLICA)
                .flatMap(ReportedNodeState::primary);
        return followed.equals(Optional.of(request.primary())) ? "" : "the node is not a replica of that primary";
    }

    /**
     * Returns why a promote command must be refused for now, if so. In either case, the agent stops granting peer
     * leases for one lease.
     */
    public Optional<String> checkPromote(AgentCommand.Promote command, long now) {
        long durationNanos = command.timing().fencedAfterNanos();
        refuses = true;
        refusesUntilNanos = now + durationNanos;
        if (command.minOffset() <= 0 && now - startedNanos < durationNanos) {
            return Optional.of(
                    "the agent has just started and may have granted a peer lease before its restart; retry in "
                            + (durationNanos - (now - startedNanos)) / 1_000_000 + " ms");
        }
        return expiryByRunId.entrySet().stream()
                .filter(peerLease -> !peerLease.getKey().equals(command.fencedRunId()))
                .filter(peerLease -> now - peerLease.getValue() < 0)
                .map(peerLease -> "the agent has granted the primary a peer lease that is still valid; retry in "
                        + (peerLease.getValue() - now) / 1_000_000 + " ms")
                .findFirst();
    }
}
