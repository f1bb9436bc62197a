package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.LeaseEvent;
import io.slotkeeper.core.agent.LeaseKeeper;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.agent.PeerLeaseGranter;
import io.slotkeeper.core.agent.PromotionGuard;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.LeaseTiming;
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
final class PromotionWarmUp {
    /**
     * A simulated uptime. A newly started agent refuses promotions, because it may have forgotten a peer lease that it
     * granted.
     */
    private static final long SIMULATED_UPTIME_NANOS = 3_600_000_000_000L;

    private final PromoteHandler handler;

    PromotionWarmUp(Vertx vertx, WatchedNode node, NodeDriver driver) {
        WatchedNode harmless = new DryRunNode(node);
        Promotion promotion = driver.warmUpPromotion(harmless);
        this.handler = new PromoteHandler(vertx, harmless, () -> promotion, new DryRunGuard());
    }

    /**
     * Runs the command twice: once with an expired deadline and once to completion. The result is meaningless; the
     * future fails if the node is lost.
     */
    Future<?> run() {
        return execute(1, System.nanoTime()).compose(late -> execute(0, Long.MAX_VALUE));
    }

    private Future<?> execute(long minOffset, long notAfterNanos) {
        AgentCommand.Promote promote = new AgentCommand.Promote(
                SlotSet.empty(),
                SlotSet.empty(),
                minOffset,
                "",
                "",
                LeaseTiming.defaults(),
                List.of(),
                List.of(new FormerPrimary(new NodeId("0".repeat(40)), 0)),
                Optional.empty());
        GuardedCommand command = GuardedCommand.decode(
                new GuardedCommand(0, new Guard(0, "", 0, notAfterNanos), "warm-up", promote).encode());
        return handler.handle(
                (AgentCommand.Promote) command.command(), new Validity(new CommandGuard(Optional::empty), command));
    }

    /** A view of the node that passes probes through and replaces all other commands with {@code PING}. */
    private record DryRunNode(WatchedNode node) implements WatchedNode {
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
        public boolean isValkeyWith(Capability capability) {
            return node.isValkeyWith(capability);
        }

        @Override
        public Future<Void> refresh() {
            return node.refresh();
        }

        @Override
        public Future<List<NodeReply>> runAndRefresh(List<RedisRequest> commands) {
            return node.runAndRefresh(replaceWithPings(commands));
        }

        @Override
        public Future<List<NodeReply>> run(List<RedisRequest> commands) {
            return node.run(replaceWithPings(commands));
        }

        private static List<RedisRequest> replaceWithPings(List<RedisRequest> commands) {
            return commands.stream()
                    .map(command -> command == RedisRequest.INFO_REPLICATION ? command : RedisRequest.PING)
                    .toList();
        }
    }

    /** Lease state that is private to the warm-up. */
    private static final class DryRunGuard implements PromotionGuard {
        private final PeerLeaseGranter peerLeases = new PeerLeaseGranter(System.nanoTime() - SIMULATED_UPTIME_NANOS);
        private final LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());

        @Override
        public Optional<String> checkPromotion(AgentCommand.Promote command) {
            return peerLeases.checkPromote(command, System.nanoTime());
        }

        @Override
        public void onPromoting(AgentCommand.Promote command, Guard guard) {
            long now = System.nanoTime();
            keeper.step(new LeaseEvent.Promoted("", now, command.timing(), guard), now);
        }
    }
}
