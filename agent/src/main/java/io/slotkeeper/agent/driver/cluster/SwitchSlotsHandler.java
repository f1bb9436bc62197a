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

/** Gives slots with copied keys to another node, and lets the writes go on that wait for it. */
final class SwitchSlotsHandler implements OrderHandler<SlotOrder.SwitchSlots> {
    /** About a millisecond each. */
    private static final int LONGEST_HEARSAY = 1000;

    /** The source's writes wait meanwhile. Nodes introduce themselves within 100 ms. */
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
     * Until the target's config epoch is above the node's. Others who knew the slots by the node's claim would not believe the target
     * otherwise: they would tell it that the slots are not its own, and it would delete their keys. Two nodes that took an epoch in the
     * same moment, one to take slots and one as a new primary, have the same one until they hear of each other.
     */
    private Future<Void> outrank(SlotSwitch change, NodeId target, long untilNanos) {
        return node.run(CLUSTER_INFO).compose(info -> {
            long rival = InfoReply.parse(info.text()).number("cluster_my_epoch", Long.MAX_VALUE);
            return change.raiseEpoch().compose(epoch -> {
                if (epoch > rival) {
                    return Future.succeededFuture();
                }
                return System.nanoTime() - untilNanos > 0
                        ? Future.failedFuture("the target's config epoch, " + epoch + ", has to be above the node's, "
                                + rival + "; it will be as soon as they have heard of each other")
                        : introduce(change, target)
                                .compose(told -> vertx.timer(CONTEST_POLL_MILLIS))
                                .compose(tick -> outrank(change, target, untilNanos));
            });
        });
    }

    /** The one with the lower node id then takes a higher epoch; the target can have the next one. */
    private Future<Void> introduce(SlotSwitch change, NodeId target) {
        ClusterNodesReply nodes = node.clusterNodes().orElseThrow();
        List<Request> meetTarget =
                nodes.node(target).map(SlotCommands::meet).stream().toList();
        return change.announce(List.of(nodes.myself()))
                .compose(told -> node.run(meetTarget))
                .mapEmpty();
    }

    /** The log has given the slots to the target: if that fails in this very moment, the node has given them alone, and keeps their keys. */
    private Future<Outcome> handOver(SlotSwitch change, SlotOrder.SwitchSlots order, Permit permit) {
        Future<Void> taken = change.take();
        Future<Void> given = change.isByHearsay()
                ? taken.compose(owner -> change.announce(others(order.target().id())))
                        .compose(told -> lost(order.slots(), LONGEST_HEARSAY))
                : change.give();
        return taken.compose(owner -> given.transform(ended -> resume(change, order, permit, ended)));
    }

    /** Done when the node has heard that the slots are not its own any more. */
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
                    ? Future.failedFuture("the node has not heard that slots " + slots + " have another owner")
                    : vertx.timer(1).compose(tick -> lost(slots, looks - 1));
        });
    }

    /** The target's clients go on whatever became of it; the node's only when it redirects them. */
    private Future<Outcome> resume(
            SlotSwitch change, SlotOrder.SwitchSlots order, Permit permit, AsyncResult<Void> given) {
        Future<Outcome> resumed =
                given.succeeded() ? pause.over(order.slots(), permit) : Future.failedFuture(given.cause());
        // Of an order that is over, the target's pause ends by itself: there may be another one by now.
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
