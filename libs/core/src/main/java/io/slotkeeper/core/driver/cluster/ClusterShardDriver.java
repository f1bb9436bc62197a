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

/** Drives a shard of a Redis Cluster. */
public final class ClusterShardDriver implements ShardDriver {
    private final LoopContext context;
    private final PromoteOrders promoteOrders;

    public ClusterShardDriver(LoopContext context) {
        this.context = context;
        this.promoteOrders = new PromoteOrders(context);
    }

    /**
     * A candidate that has the highest config epoch keeps it when it is promoted, so its claim might be no newer than the old primary's. That
     * node would then reject writes until the leader repairs the tie. So the candidate takes a higher epoch first, unless another node has.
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

    /** The primary would not hear of such a successor, and from Redis 7.2 on nobody would: clients would be sent to a node that is fenced. */
    @Override
    public Optional<String> switchoverObstacle(ShardView view, NodeSight replica) {
        int known = view.primary().view().map(NodeView::knownNodes).orElse(0);
        boolean unknown = replica.view().filter(v -> v.knownNodes() > known).isPresent() && known < nodesThatAreUp();
        return unknown || context.isBanned(replica.node())
                ? Optional.of("its primary may have forgotten it; they are introduced within a minute")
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

    /** The candidate's claim would win as soon as the two nodes meet. So the old primary forgets it, and it must yield before it is met again. */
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

    /** One slot of the shard is proof enough. A repair assigns the others. */
    @Override
    public boolean isPromoted(Shard shard, NodeView candidate) {
        return candidate.isPrimaryOf(promoteOrders.due(shard));
    }

    /** A replica that has followed the candidate since an earlier time reports the config epoch of the present primary, or a lower one. */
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
