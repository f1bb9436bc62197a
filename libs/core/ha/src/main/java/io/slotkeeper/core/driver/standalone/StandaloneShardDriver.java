package io.slotkeeper.core.driver.standalone;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/**
 * The {@link ShardDriver} for servers without cluster mode. Such servers know nothing but the address of their own primary.
 * There are no claims that could win by gossip, and every node must be told whom to follow.
 */
public final class StandaloneShardDriver implements ShardDriver {
    private final ClusterModel context;

    public StandaloneShardDriver(ClusterModel context) {
        this.context = context;
    }

    @Override
    public Optional<Preparation> prepareSwitchover() {
        return Optional.empty();
    }

    @Override
    public Optional<String> switchoverObstacle(ShardView view, ObservedNode replica) {
        return Optional.empty();
    }

    @Override
    public PermittedCommands.Claim claim(Shard shard, Election election) {
        return new PermittedCommands.Claim(shard.slots(), SlotSet.empty(), List.of(), List.of());
    }

    @Override
    public PermittedCommand demote(Permit<Facts.Overwrite> permit, Node successor) {
        return PermittedCommands.replicate(permit, Endpoint.of(successor));
    }

    @Override
    public PermittedCommand giveUpData(Permit<Facts.Overwrite> permit, ObservedNode node, Node primary) {
        return PermittedCommands.replicate(permit, Endpoint.of(primary));
    }

    /** A node follows the candidate only on command, so there is nothing to prevent. */
    @Override
    public AgentCommand isolate(Node candidate) {
        return new AgentCommand.Report();
    }

    @Override
    public boolean ownsShard(Shard shard, ReportedNodeState primary) {
        return primary.role() == NodeRole.PRIMARY;
    }

    @Override
    public boolean keepsRoleOnRestart() {
        return false;
    }

    @Override
    public boolean isServing(ReportedNodeState primary) {
        return true;
    }

    @Override
    public long ownershipEpoch(ReportedNodeState primary) {
        return 0;
    }

    /**
     * The role alone proves nothing, because a replica that restarts comes back as a primary, with whatever its disk holds.
     * Such a node counts only if the election records that the old primary already follows it. Its data then stays unverified.
     */
    @Override
    public boolean isPromoted(Shard shard, ReportedNodeState candidate) {
        return candidate.role() == NodeRole.PRIMARY
                && (!candidate.isUnverified()
                        || context.state()
                                .election(shard.id())
                                .filter(Election::isExternal)
                                .isPresent());
    }

    /** Before the activation, only the old primary is told to follow the candidate. After a restart, its redis.conf decides. */
    @Override
    public boolean followsNewerPrimary(ShardView view, ObservedNode follower) {
        return follower.id().equals(view.primary().id()) && !view.isPrimaryUnverified();
    }

    /**
     * Finds the node that the primary follows: after a manual {@code FAILOVER}, or because its redis.conf has a
     * {@code replicaof} line. A replica that was promoted while the primary still serves is fenced and attached again instead.
     */
    @Override
    public Optional<ObservedNode> unelectedPrimary(ShardView view) {
        return followedByPrimary(view).filter(node -> node.isUpAs(NodeRole.PRIMARY));
    }

    private static Optional<ObservedNode> followedByPrimary(ShardView view) {
        return view.primary().isUpAs(NodeRole.REPLICA)
                ? view.primary()
                        .reportedState()
                        .flatMap(ReportedNodeState::primary)
                        .flatMap(view::replica)
                : Optional.empty();
    }

    @Override
    public String describeReplacedPrimary(ShardView view) {
        return "is now its replica.";
    }

    /** A node whose state is unknown may be serving if the demoted primary is connected to it. */
    @Override
    public boolean hasNoPrimary(ShardView view) {
        return view.primary().isUpAs(NodeRole.REPLICA)
                && followedByPrimary(view)
                        .filter(node ->
                                !node.isUpAs(NodeRole.REPLICA) && view.primary().follows(node.id()))
                        .isEmpty();
    }

    @Override
    public boolean canTakeOver(ObservedNode node) {
        return true;
    }
}
