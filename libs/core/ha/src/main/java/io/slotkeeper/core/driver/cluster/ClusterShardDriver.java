package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.Optional;
import java.util.OptionalLong;

/** The {@link ShardDriver} for Redis Cluster. */
public final class ClusterShardDriver implements ShardDriver {
    private final ClusterModel context;
    private final PromoteCommands promoteCommands;

    public ClusterShardDriver(ClusterModel context) {
        this.context = context;
        this.promoteCommands = new PromoteCommands(context);
    }

    /**
     * Makes the candidate take a higher config epoch, unless another node already has. A candidate that has the highest
     * epoch keeps it when it is promoted, so its claim might be no newer than the old primary's. The old primary would
     * then reject writes until the leader repairs the tie.
     */
    @Override
    public Optional<Preparation> prepareSwitchover() {
        OptionalLong highest = context.configEpochs().highestClaim(context.now());
        if (highest.isEmpty()) {
            return Optional.empty();
        }
        long claim = highest.getAsLong();
        return Optional.of(new Preparation(
                new AgentCommand.BumpEpoch(claim), () -> context.configEpochs().markExceeded(claim)));
    }

    /**
     * Rejects a replica that its primary may have forgotten with {@code CLUSTER FORGET}. The primary would not learn of
     * the promotion, and since Redis 7.2 no other node would either. Clients would be redirected to a fenced node.
     *
     * <p>Also rejects a replica that cannot learn the current slot owners. Its agent would refuse the takeover, but only
     * after writes have been paused.
     */
    @Override
    public Optional<String> switchoverObstacle(ShardView view, ObservedNode replica) {
        if (missesSlotChanges(view, replica)) {
            return Optional.of(
                    "it has no cluster bus link to its primary, and disagrees with it about the slot owners");
        }
        int known = view.primary()
                .reportedState()
                .map(ReportedNodeState::knownNodes)
                .orElse(0);
        boolean unknown = replica.reports(v -> v.knownNodes() > known) && known < nodesThatAreUp();
        return unknown || context.isBlacklisted(replica.node())
                ? Optional.of(
                        "its primary may have forgotten it (CLUSTER FORGET); the two nodes meet again within a minute")
                : Optional.empty();
    }

    private static boolean missesSlotChanges(ShardView view, ObservedNode replica) {
        return replica.reportedState()
                .filter(state -> state.anomalies()
                        .disconnectedPeers()
                        .contains(view.primary().id()))
                .flatMap(state ->
                        view.primary().reportedState().filter(primary -> primary.viewDigest() != state.viewDigest()))
                .isPresent();
    }

    private long nodesThatAreUp() {
        return context.state().map().shards().stream()
                .filter(shard -> shard.state() != ShardState.LOST)
                .flatMap(Shard::nodes)
                .filter(node -> context.observed(node).isUp())
                .count();
    }

    @Override
    public PermittedCommands.Claim claim(Shard shard, Election election) {
        return promoteCommands.claim(shard, election);
    }

    /** Gossip demotes the old primary, so its agent only waits for that. */
    @Override
    public PermittedCommand demote(Permit<Facts.Overwrite> permit, Node successor) {
        return PermittedCommands.resumeAfterDemotion(permit);
    }

    /** {@code CLUSTER REPLICATE} is refused by a primary with keys. */
    @Override
    public PermittedCommand giveUpData(Permit<Facts.Overwrite> permit, ObservedNode node, Node primary) {
        return node.isUpAs(NodeRole.REPLICA)
                ? PermittedCommands.follow(permit, primary.id())
                : PermittedCommands.yieldData(permit);
    }

    /**
     * Makes the old primary forget the candidate, whose claim would win as soon as the two nodes meet. The candidate
     * must give up its claim before they meet again.
     */
    @Override
    public AgentCommand isolate(Node candidate) {
        return new AgentCommand.Forget(context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .map(Node::id)
                .filter(id -> !id.equals(candidate.id()))
                .toList());
    }

    @Override
    public boolean ownsShard(Shard shard, ReportedNodeState primary) {
        return context.ownsSlotsOf(shard, primary);
    }

    @Override
    public boolean keepsRoleOnRestart() {
        return true;
    }

    @Override
    public boolean isServing(ReportedNodeState primary) {
        return primary.clusterOk();
    }

    @Override
    public long ownershipEpoch(ReportedNodeState primary) {
        return primary.configEpoch();
    }

    /** Accepts ownership of one slot of the shard as proof. A repair assigns any other slots later. */
    @Override
    public boolean isPromoted(Shard shard, ReportedNodeState candidate) {
        return candidate.isPrimaryOf(promoteCommands.expectedSlots(shard));
    }

    /**
     * Compares config epochs: a replica that has followed the candidate since an earlier time reports the epoch of the
     * current primary, or a lower one.
     */
    @Override
    public boolean followsNewerPrimary(ShardView view, ObservedNode follower) {
        long followerEpoch = follower.reportedState().orElseThrow().configEpoch();
        return follower.id().equals(view.primary().id())
                || view.primary()
                        .reportedState()
                        .filter(old -> old.role() == NodeRole.PRIMARY && old.configEpoch() >= followerEpoch)
                        .isEmpty();
    }

    @Override
    public Optional<ObservedNode> unelectedPrimary(ShardView view) {
        return UnelectedPrimary.of(context, view);
    }

    @Override
    public String describeReplacedPrimary(ShardView view) {
        return UnelectedPrimary.describeReplacedPrimary(view);
    }

    @Override
    public boolean hasNoPrimary(ShardView view) {
        return MissingPrimary.isDetected(view);
    }

    @Override
    public boolean canTakeOver(ObservedNode node) {
        return !MissingPrimary.cannotTakeOver(node);
    }

    /**
     * Detects a shard whose primary was demoted while no other node serves its slots. This happens when gossip lets a claim
     * win that its owner has already given up. Nodes that are down or fenced may still claim the slots.
     *
     * <p>A node whose agent is silent may have been promoted manually, so it counts as possibly serving. The exception is
     * when the primary is known to have lost to another node, and no node replicates from the silent one. All methods are
     * pure functions.
     */
    static final class MissingPrimary {
        private MissingPrimary() {}

        static boolean isDetected(ShardView view) {
            return view.primary().isUpAs(NodeRole.REPLICA) && !view.anyReplica(replica -> mayServe(view, replica));
        }

        /**
         * Returns whether the demoted primary is a replica of no node. Redis 7.2 and 8 can get into that state, and reject
         * a takeover in it. Any other node may lack the newest writes, so the operator must decide.
         */
        static boolean cannotTakeOver(ObservedNode node) {
            return node.reportedState().flatMap(ReportedNodeState::primary).isEmpty();
        }

        private static boolean mayServe(ShardView view, ObservedNode node) {
            if (node.isUp()) {
                return node.reports(v -> !v.slots().isEmpty() && !v.fenced());
            }
            return !node.isDown() && !(node.agentLost() && hasLostToReplica(view) && !hasReplica(view, node));
        }

        /**
         * Returns whether the primary lost its slots to a node that is now a replica. A primary that loses its slots
         * replicates from the winner.
         */
        private static boolean hasLostToReplica(ShardView view) {
            return view.primary()
                    .reportedState()
                    .flatMap(ReportedNodeState::primary)
                    .flatMap(view::replica)
                    .filter(winner -> winner.isUpAs(NodeRole.REPLICA))
                    .isPresent();
        }

        private static boolean hasReplica(ShardView view, ObservedNode node) {
            return view.anyNode(other -> other.isUp() && other.follows(node.id()));
        }
    }
}
