package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.Election;
import java.util.Optional;
import java.util.OptionalLong;

/** The {@link ShardDriver} for Redis Cluster. */
public final class ClusterShardDriver implements ShardDriver {
    private final LoopContext context;
    private final PromoteOrders promoteOrders;

    public ClusterShardDriver(LoopContext context) {
        this.context = context;
        this.promoteOrders = new PromoteOrders(context);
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
                new Order.BumpEpoch(claim), () -> context.configEpochs().markOutranked(claim)));
    }

    /**
     * Rejects a replica that its primary may have forgotten with {@code CLUSTER FORGET}. The primary would not learn of
     * the promotion, and since Redis 7.2 no other node would either. Clients would be redirected to a fenced node.
     */
    @Override
    public Optional<String> switchoverObstacle(ShardView view, NodeSight replica) {
        int known = view.primary().view().map(NodeView::knownNodes).orElse(0);
        boolean unknown = replica.view().filter(v -> v.knownNodes() > known).isPresent() && known < nodesThatAreUp();
        return unknown || context.isBanned(replica.node())
                ? Optional.of("its primary may have forgotten it (CLUSTER FORGET); the two nodes meet again within a minute")
                : Optional.empty();
    }

    private long nodesThatAreUp() {
        return context.state().map().shards().stream()
                .filter(shard -> shard.state() != ShardState.LOST)
                .flatMap(Shard::nodes)
                .filter(node -> context.sight(node).isUp())
                .count();
    }

    @Override
    public Order promote(Shard shard, Election election, long minOffset, String history, String harmlessRun) {
        return promoteOrders.build(shard, election, minOffset, history, harmlessRun);
    }

    /** Gossip demotes the old primary, so its agent only waits for that. */
    @Override
    public Order demote(Node successor) {
        return new Order.ResumeWrites(true);
    }

    @Override
    public void followNewPrimary(String shardId) {
        // Replicas learn of the new claim by gossip. A repair redirects those that miss it.
    }

    @Override
    public Order fence() {
        return new Order.Fence();
    }

    /**
     * Makes the old primary forget the candidate, whose claim would win as soon as the two nodes meet. The candidate
     * must give up its claim before they meet again.
     */
    @Override
    public Order isolate(Node candidate) {
        return new Order.Forget(context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .map(Node::id)
                .filter(id -> !id.equals(candidate.id()))
                .toList());
    }

    @Override
    public boolean acceptsWrites(Shard shard, NodeView primary) {
        return primary.slots().intersects(shard.slots()) && !primary.fenced();
    }

    @Override
    public boolean ownsShard(Shard shard, NodeView primary) {
        return context.ownsSlotsOf(shard, primary);
    }

    @Override
    public boolean isServing(NodeView primary) {
        return primary.clusterOk();
    }

    /** Accepts ownership of one slot of the shard as proof. A repair assigns any other slots later. */
    @Override
    public boolean isPromoted(Shard shard, NodeView candidate) {
        return candidate.isPrimaryOf(promoteOrders.due(shard));
    }

    /**
     * Compares config epochs: a replica that has followed the candidate since an earlier time reports the epoch of the
     * current primary, or a lower one.
     */
    @Override
    public boolean followsNewerPrimary(ShardView view, NodeSight follower) {
        long heard = follower.view().orElseThrow().configEpoch();
        return follower.id().equals(view.primary().id())
                || view.primary()
                        .view()
                        .filter(old -> old.role() == NodeRole.PRIMARY && old.configEpoch() >= heard)
                        .isEmpty();
    }

    @Override
    public Optional<NodeSight> unelectedPrimary(ShardView view) {
        return UnelectedPrimary.of(context, view);
    }

    @Override
    public String fateOfPrimary(ShardView view) {
        return UnelectedPrimary.fateOfPrimary(view);
    }

    @Override
    public boolean isLeaderless(ShardView view) {
        return Leaderless.holds(view);
    }

    @Override
    public boolean canTakeOver(NodeSight node) {
        return !Leaderless.cannotTakeOver(node);
    }
}
