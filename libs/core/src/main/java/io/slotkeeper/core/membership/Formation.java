package io.slotkeeper.core.membership;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.record.RecordType;
import io.slotkeeper.core.record.ShardFormed;
import io.slotkeeper.core.record.ShardsPlanned;
import io.slotkeeper.core.record.SizeChanged;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes a cluster of the registered nodes: plans the shards once enough usable nodes are there, and calls a shard formed
 * once all its nodes report what the plan says. What is done to the nodes in between is the reconciler's work. Until the shards
 * are planned, the size is the one that the leader was started with.
 */
public final class Formation {
    private final LoopContext context;
    private final Map<String, Long> plannedNanos = new HashMap<>();
    private boolean lookedAtState;

    public Formation(LoopContext context) {
        this.context = context;
    }

    /** A record was applied. */
    public void applied() {
        lookedAtState = false;
    }

    /** An agent has reported. To plan is to look at every node, so a report that changes nothing leaves it to the next tick. */
    public void heard(boolean news) {
        if (news || !lookedAtState) {
            planWhenGathered();
        }
    }

    public void planWhenGathered() {
        lookedAtState = true;
        if (context.options().adopt() || !context.state().map().shards().isEmpty() || isClusterThere(context)) {
            return;
        }
        ClusterSettings settings = context.state().settings().orElseThrow();
        if (!settings.equals(context.options().wanted()) && context.isReadable(RecordType.SIZE_CHANGED)) {
            context.propose(
                    new SizeChanged(context.options().wanted(), context.now().epochMillis()));
            return;
        }
        context.options().policies().grouping().plan(settings, usableNodes()).ifPresent(shards -> {
            if (context.isOutranked()) {
                context.beginEra();
            } else {
                context.propose(new ShardsPlanned(shards, context.now().epochMillis()));
            }
        });
    }

    /**
     * Whether the registered nodes hold a whole cluster that is not in the log: it runs by itself, or the coordinators have lost their disks.
     * Nobody must get a second, empty one in its place.
     */
    public static boolean isClusterThere(ClusterModel context) {
        return context.state().map().shards().isEmpty()
                && context.state().nodes().values().stream()
                        .flatMap(node -> context.sight(node).view().stream())
                        .filter(view -> view.role() == NodeRole.PRIMARY)
                        .map(NodeView::slots)
                        .reduce(SlotSet.empty(), SlotSet::union)
                        .equals(SlotSet.all());
    }

    /** Registered nodes that are up and fresh: primaries without slots, keys or acquaintances. */
    private List<Node> usableNodes() {
        return context.state().nodes().values().stream()
                .filter(node -> isFresh(context.sight(node)))
                .toList();
    }

    /** Up, a primary, and without slots, keys or acquaintances. */
    public static boolean isFresh(NodeSight sight) {
        return sight.isUp() && wasFresh(sight);
    }

    /** A primary without slots, keys or acquaintances when it last answered. */
    public static boolean wasFresh(NodeSight sight) {
        return sight.view()
                .filter(v -> v.role() == NodeRole.PRIMARY)
                .filter(v -> v.keys() == 0 && v.slots().isEmpty() && v.knownNodes() <= 1)
                .isPresent();
    }

    public void attendTo(Shard shard) {
        if (shard.state() != ShardState.FORMING) {
            return;
        }
        long since =
                plannedNanos.computeIfAbsent(shard.id(), id -> context.now().nanos());
        if (isFormed(context.view(shard))) {
            context.propose(new ShardFormed(
                    shard.id(), context.now().millisSince(since), context.now().epochMillis()));
        }
    }

    /** Whether new nodes can hear who owns every slot. */
    static boolean areOwnersUp(ClusterModel context) {
        return context.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty())
                .allMatch(shard -> context.sight(shard.primary()).isUp());
    }

    /** Whom new nodes cannot meet they cannot hear of: a cluster whose owners of slots are down may grow all the same. */
    private boolean isFormed(ShardView view) {
        boolean ownersAreUp = areOwnersUp(context);
        long digest = MapDigest.of(context.state().map());
        return view.nodes()
                        .allMatch(node -> node.isUp()
                                && node.view()
                                        .filter(NodeView::configured)
                                        .filter(v -> !ownersAreUp || (v.clusterOk() && v.viewDigest() == digest))
                                        .isPresent())
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.replicas().stream()
                        .allMatch(r -> r.follows(view.primary().id())
                                && r.view().map(NodeView::synced).orElse(false));
    }
}
