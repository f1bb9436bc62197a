package io.slotkeeper.core.lease;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.EndorseReply;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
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
 *   <li>it has recently received a promote command.
 * </ul>
 *
 * <p>The agent refuses a promote command while it has granted a peer lease to any process other than the one that the
 * command declares harmless. It also refuses right after its own start, because it may have forgotten a peer lease.
 * After a promote command, it grants no peer lease for the same length of time.
 *
 * <p>The refusal lasts fence-within longer than the peer lease itself, because a primary that hangs when its lease
 * expires is killed only after that.
 */
public final class Promises {
    private final Map<String, Long> untilByRun = new HashMap<>();
    private final long startedNanos;
    private long refusesUntilNanos;
    private boolean refuses;

    /**
     * Creates the state of an agent that has granted no peer lease.
     *
     * @param startedNanos when the agent started, on its own clock
     */
    public Promises(long startedNanos) {
        this.startedNanos = startedNanos;
    }

    /**
     * Grants or refuses a request for a peer lease.
     *
     * @param view the node's last reported state
     * @param data what the agent knows about the node's data
     */
    public EndorseReply answer(EndorseRequest request, Optional<NodeView> view, DataMemory data, long now) {
        String obstacle = obstacle(request, view, data, now);
        if (obstacle.isEmpty()) {
            untilByRun.values().removeIf(until -> now - until >= 0);
            untilByRun.put(request.runId(), now + request.timing().harmlessAfterNanos());
        }
        return new EndorseReply(request.round(), request.node(), obstacle.isEmpty(), obstacle);
    }

    private String obstacle(EndorseRequest request, Optional<NodeView> view, DataMemory data, long now) {
        if (request.election().filter(theirs -> theirs < data.notedElection()).isPresent()
                && view.filter(NodeView::linkUp).isEmpty()) {
            return "the node has data from a later primary";
        }
        if (request.restart().filter(data::mayHoldMoreThan).isPresent()) {
            return "the node may have writes that the primary lost in its restart";
        }
        if (refuses && now - refusesUntilNanos < 0) {
            return "the leader has requested a promotion of the node";
        }
        Optional<NodeId> followed = view.filter(v -> v.id().equals(request.node()))
                .filter(v -> v.role() == NodeRole.REPLICA)
                .flatMap(NodeView::primary);
        return followed.equals(Optional.of(request.primary())) ? "" : "the node is not a replica of that primary";
    }

    /**
     * Returns why a promote command must be refused for now, if so. In either case, the agent stops granting peer
     * leases for one lease.
     */
    public Optional<String> objection(Order.Promote order, long now) {
        long lasts = order.timing().harmlessAfterNanos();
        refuses = true;
        refusesUntilNanos = now + lasts;
        if (order.minOffset() <= 0 && now - startedNanos < lasts) {
            return Optional.of("the agent has just started and may have granted a peer lease before its restart; retry in "
                    + (lasts - (now - startedNanos)) / 1_000_000 + " ms");
        }
        return untilByRun.entrySet().stream()
                .filter(promise -> !promise.getKey().equals(order.harmlessRun()))
                .filter(promise -> now - promise.getValue() < 0)
                .map(promise -> "the agent has granted the primary a peer lease that is still valid; retry in "
                        + (promise.getValue() - now) / 1_000_000 + " ms")
                .findFirst();
    }
}
