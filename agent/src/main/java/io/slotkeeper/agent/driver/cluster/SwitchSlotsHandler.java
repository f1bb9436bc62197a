package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotSwitch;
import io.slotkeeper.agent.copy.SlotSwitches;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/** Performs the cutover: transfers ownership of the copied slots to another node and resumes the paused writes. */
final class SwitchSlotsHandler implements OrderHandler<SlotOrder.SwitchSlots> {
    /** The maximum number of polls while waiting for gossip. Each poll takes about a millisecond. */
    private static final int LONGEST_HEARSAY = 1000;

    /**
     * How long to wait for the target to get the higher epoch. The source's writes stay paused meanwhile. Nodes start a
     * handshake within 100 ms.
     */
    private static final long LONGEST_CONTEST_NANOS = 600_000_000;

    private static final long CONTEST_POLL_MILLIS = 10;
    private static final Request CLUSTER_INFO = NodeRequests.of("CLUSTER", "INFO");

    private final Vertx vertx;
    private final SlotSwitches switches;
    private final NodeWatch node;
    private final CopyPause pause;

    SwitchSlotsHandler(Vertx vertx, SlotSwitches switches, NodeWatch node, CopyPause pause) {
        this.vertx = vertx;
        this.switches = switches;
        this.node = node;
        this.pause = pause;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.SwitchSlots order, Permit permit) {
        Future<SlotSwitch> open = order.alone()
                ? switches.openAlone(order.slots(), order.target())
                : switches.open(order.slots(), order.target());
        return open.compose(change -> carryOut(change, order, permit).eventually(change::close))
                .otherwise(e -> Outcome.failed(e.getMessage()));
    }

    private Future<Outcome> carryOut(SlotSwitch change, SlotOrder.SwitchSlots order, Permit permit) {
        if (order.alone()) {
            return permit.demanded()
                    .compose(permitted -> change.isByHearsay() ? change.drop() : change.give())
                    .compose(given -> pause.over(order.slots(), permit));
        }
        return outrank(change, order.target().id(), System.nanoTime() + LONGEST_CONTEST_NANOS)
                .compose(higher -> change.prepareToTake())
                .compose(queued -> permit.demanded())
                .compose(permitted -> handOver(change, order, permit));
    }

    /**
     * Raises the target's config epoch until it exceeds the source's. Otherwise nodes that know the source's claim
     * would reject the target's claim and correct the target, which would then delete the keys.
     *
     * <p>Two nodes that take a new epoch at the same moment, one to receive slots and one as a new primary, share that
     * epoch until they learn of each other.
     */
    private Future<Void> outrank(SlotSwitch change, NodeId target, long untilNanos) {
        return node.run(CLUSTER_INFO).compose(info -> {
            long rival = InfoReply.parse(info.text()).number("cluster_my_epoch", Long.MAX_VALUE);
            return change.raiseEpoch().compose(epoch -> {
                if (epoch > rival) {
                    return Future.succeededFuture();
                }
                return System.nanoTime() - untilNanos > 0
                        ? Future.failedFuture("the target's config epoch, " + epoch + ", must be above the source's, " + rival + "; it will be once the two nodes have exchanged gossip")
                        : introduce(change, target)
                                .compose(told -> vertx.timer(CONTEST_POLL_MILLIS))
                                .compose(tick -> outrank(change, target, untilNanos));
            });
        });
    }

    /**
     * Makes the source and the target meet. The node with the lower ID then takes a higher epoch, and the target can
     * take the next one.
     */
    private Future<Void> introduce(SlotSwitch change, NodeId target) {
        ClusterNodesReply nodes = node.clusterNodes().orElseThrow();
        List<Request> meetTarget =
                nodes.node(target).map(SlotCommands::meet).stream().toList();
        return change.announce(List.of(nodes.myself()))
                .compose(told -> node.run(meetTarget))
                .mapEmpty();
    }

    /**
     * Transfers the slots, which the Raft log has already assigned to the target. If the target fails at this moment,
     * the source has given up the slots on its own, and keeps their keys.
     */
    private Future<Outcome> handOver(SlotSwitch change, SlotOrder.SwitchSlots order, Permit permit) {
        Future<Void> taken = change.take();
        Future<Void> given = change.isByHearsay()
                ? taken.compose(owner -> change.announce(others(order.target().id())))
                        .compose(told -> lost(order.slots(), LONGEST_HEARSAY))
                : change.give();
        return taken.compose(owner -> given.transform(ended -> resume(change, order, permit, ended)));
    }

    /** Completes when the source has learned that it no longer owns the slots. */
    private Future<Void> lost(SlotSet slots, int looks) {
        return node.refresh().compose(read -> {
            boolean owns = node.state()
                    .view()
                    .filter(view ->
                            view.role() == NodeRole.PRIMARY && view.slots().intersects(slots))
                    .isPresent();
            if (!owns) {
                return Future.succeededFuture();
            }
            return looks == 0
                    ? Future.failedFuture("the node has not learned that slots " + slots + " have a new owner")
                    : vertx.timer(1).compose(tick -> lost(slots, looks - 1));
        });
    }

    /**
     * Resumes writes: on the target regardless of the result, and on the source only if it now redirects clients to the
     * target.
     */
    private Future<Outcome> resume(
            SlotSwitch change, SlotOrder.SwitchSlots order, Permit permit, AsyncResult<Void> given) {
        Future<Outcome> resumed =
                given.succeeded() ? pause.over(order.slots(), permit) : Future.failedFuture(given.cause());
        // If the command is no longer valid, let the target's pause expire, because a newer pause may be in effect.
        Future<Void> unpaused = permit.refusal().isEmpty() ? change.resume() : Future.succeededFuture();
        return unpaused.compose(open -> change.announce(others(order.target().id())))
                .transform(told -> resumed);
    }

    private List<ClusterNodeLine> others(NodeId owner) {
        return node.clusterNodes()
                .map(nodes -> SlotCommands.others(nodes, owner))
                .orElse(List.of());
    }
}
