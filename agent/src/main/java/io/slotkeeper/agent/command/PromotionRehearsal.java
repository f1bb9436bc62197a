package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.lease.LeaseEvent;
import io.slotkeeper.core.lease.LeaseKeeper;
import io.slotkeeper.core.lease.Promises;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/**
 * Warms up the JVM for a promotion by executing a promote command as a dry run. The node receives {@code PING} in place
 * of each command, and the agent's real lease state is not touched.
 *
 * <p>The first command in a process takes 8 ms longer than later ones because its code must be linked, and a failover
 * is often the first command that an agent receives.
 */
final class PromotionRehearsal {
    /**
     * A simulated uptime. A newly started agent refuses promotions, because it may have forgotten a peer lease that it
     * granted.
     */
    private static final long LONG_AGO_NANOS = 3_600_000_000_000L;

    private static final Request PING = NodeRequests.of("PING");

    private final PromoteHandler handler;

    PromotionRehearsal(Vertx vertx, WatchedNode node, NodeDriver driver) {
        WatchedNode harmless = new Spared(node);
        this.handler = new PromoteHandler(vertx, harmless, driver.warmUpPromotion(harmless), new OwnPromises());
    }

    /**
     * Runs the command twice: once with an expired deadline and once to completion. The result is meaningless; the
     * future fails if the node is lost.
     */
    Future<?> play() {
        return carryOut(1, System.nanoTime()).compose(late -> carryOut(0, Long.MAX_VALUE));
    }

    private Future<?> carryOut(long minOffset, long notAfterNanos) {
        Order.Promote promote = new Order.Promote(
                SlotSet.empty(),
                SlotSet.empty(),
                minOffset,
                "",
                "",
                LeaseTiming.defaults(),
                List.of(),
                List.of(new FormerPrimary(new NodeId("0".repeat(40)), 0)));
        GuardedOrder order =
                GuardedOrder.decode(new GuardedOrder(0, new Guard(0, "", 0, notAfterNanos), promote).encode());
        return handler.handle((Order.Promote) order.order(), new Permit(new CommandGuard(), order));
    }

    /** A view of the node that passes probes through and replaces all other commands with {@code PING}. */
    private record Spared(WatchedNode node) implements WatchedNode {
        @Override
        public NodeState state() {
            return node.state();
        }

        @Override
        public Optional<ClusterNodesReply> clusterNodes() {
            return node.clusterNodes();
        }

        @Override
        public boolean isViewFresh() {
            return node.isViewFresh();
        }

        @Override
        public boolean announcesAfterTransaction() {
            return node.announcesAfterTransaction();
        }

        @Override
        public Future<Void> refresh() {
            return node.refresh();
        }

        @Override
        public Future<List<NodeReply>> runAndRead(List<Request> commands) {
            return node.runAndRead(harmless(commands));
        }

        @Override
        public Future<List<NodeReply>> run(List<Request> commands) {
            return node.run(harmless(commands));
        }

        private static List<Request> harmless(List<Request> commands) {
            return commands.stream()
                    .map(command -> command == NodeRequests.INFO_REPLICATION ? command : PING)
                    .toList();
        }
    }

    /** Lease state that is private to the warm-up. */
    private static final class OwnPromises implements PromotionGuardian {
        private final Promises promises = new Promises(System.nanoTime() - LONG_AGO_NANOS);
        private final LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());

        @Override
        public Optional<String> objection(Order.Promote order) {
            return promises.objection(order, System.nanoTime());
        }

        @Override
        public void promoting(Order.Promote order, Guard guard) {
            long now = System.nanoTime();
            keeper.step(new LeaseEvent.Promoted("", now, order.timing(), guard), now);
        }
    }
}
