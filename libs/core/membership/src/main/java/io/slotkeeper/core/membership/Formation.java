package io.slotkeeper.core.membership;

import io.slotkeeper.core.candidate.PrimaryPreference;
import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.ClusterScan;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.NodePreferences;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardsPlanned;
import io.slotkeeper.core.raftlog.LayoutRecord.SizeChanged;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Forms a cluster from the registered nodes. Plans the shards once enough usable nodes have registered, and marks a
 * shard as formed once all its nodes report the planned state. In between, the reconciler configures the nodes. Until
 * the shards are planned, the cluster size follows the current leader's settings.
 */
public final class Formation {
    private final LoopContext context;
    private final Map<String, Long> plannedNanos = new HashMap<>();
    private final ClusterScan<Boolean> ownersUp;
    private boolean stateChecked;

    /** The {@link ViewDigest} of the slot map, which is computed once for each version. */
    private long digest;

    private long digestVersion = -1;

    public Formation(LoopContext context) {
        this.context = context;
        this.ownersUp = new ClusterScan<>(context, () -> areOwnersUp(context));
    }

    /** Makes the next report trigger planning, because an applied record has changed the state. */
    public void onApplied(SlotMapRecord record, ClusterState before) {
        stateChecked = false;
        if (record instanceof ShardFormed && digestVersion == before.map().version()) {
            // This record leaves all primaries and their slots alone.
            digestVersion = context.state().map().version();
        }
    }

    /**
     * Tries to plan the shards after a report. Planning examines every node, so a report that changes nothing leaves it
     * to the next tick.
     */
    public void onReport(boolean changed) {
        if (changed || !stateChecked) {
            planIfEnoughNodes();
        }
    }

    public void planIfEnoughNodes() {
        stateChecked = true;
        ClusterSettings settings = context.state().settings().orElseThrow();
        boolean awaitsNodes = settings.equals(context.options().desiredSize())
                && context.state().nodes().size() < settings.nodes();
        if (context.options().adopt()
                || !context.state().map().shards().isEmpty()
                || awaitsNodes
                || hasExistingCluster(context)) {
            return;
        }
        if (!settings.equals(context.options().desiredSize())) {
            context.propose(new SizeChanged(
                    context.options().desiredSize(), context.now().epochMillis()));
            return;
        }
        context.options()
                .policies()
                .grouping()
                .plan(settings, usableNodes(), preferences(context))
                .ifPresent(shards -> {
                    if (context.isSuperseded()) {
                        context.beginGeneration();
                    } else {
                        context.propose(new ShardsPlanned(shards, context.now().epochMillis()));
                    }
                });
    }

    /**
     * Returns whether the registered nodes already form a complete cluster that is not in the Raft log. Either that
     * cluster runs without Slotkeeper, or the coordinators have lost their disks. Slotkeeper must not form a second,
     * empty cluster in its place.
     */
    public static boolean hasExistingCluster(ClusterModel context) {
        return context.state().map().shards().isEmpty()
                && context.state().nodes().values().stream()
                        .flatMap(node -> context.observed(node).reportedState().stream())
                        .filter(nodeState -> nodeState.role() == NodeRole.PRIMARY && !nodeState.isStandalone())
                        .map(ReportedNodeState::slots)
                        .reduce(SlotSet.empty(), SlotSet::union)
                        .equals(SlotSet.all());
    }

    /** Returns the current priorities and the preferred zone, for one placement of nodes. */
    public static NodePreferences preferences(ClusterModel context) {
        Map<NodeId, ObservedNode> known = new HashMap<>();
        Function<Node, ObservedNode> observed = node -> known.computeIfAbsent(node.id(), _ -> context.observed(node));
        return new NodePreferences(
                Comparator.comparing(
                        observed,
                        PrimaryPreference.order(context.options().failover().preferredZone())
                                .reversed()),
                node -> observed.apply(node).priority() == 0);
    }

    /** Returns the registered nodes that can form a new cluster; see {@link #isFresh}. */
    private List<Node> usableNodes() {
        return context.state().nodes().values().stream()
                .filter(node -> !node.isStandalone() && isFresh(context.observed(node)))
                .filter(node -> BootGuardCheck.ofNewNode(context.observed(node)).isEmpty())
                .toList();
    }

    /** Returns whether the node is up, and is a primary with no slots, no keys and no other known nodes. */
    public static boolean isFresh(ObservedNode observed) {
        return observed.isUp() && wasFresh(observed);
    }

    /** Returns whether the node's last report showed a primary with no slots, no keys and no other known nodes. */
    public static boolean wasFresh(ObservedNode observed) {
        return observed.reportedState()
                .filter(v -> v.role() == NodeRole.PRIMARY)
                .filter(v -> v.keys() == 0 && (v.isStandalone() || (v.slots().isEmpty() && v.knownNodes() <= 1)))
                .isPresent();
    }

    public void reconcile(Shard shard) {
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

    /** Returns whether all primaries that own slots are up, so that new nodes can learn the owner of every slot. */
    static boolean areOwnersUp(ClusterModel context) {
        return context.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty())
                .allMatch(shard -> context.observed(shard.primary()).isUp());
    }

    /**
     * Returns whether all nodes of the shard report the planned state. New nodes cannot learn the slots of a primary
     * that is down, so their view is not checked in that case. The cluster can therefore grow while a primary is down.
     */
    private boolean isFormed(ShardView view) {
        if (!isConfigured(view)) {
            return false;
        }
        return view.shard().isStandalone()
                || knowsAllOwners(view)
                || (ownsItsSlots(view) && !ownersUp.get() && !areOwnersUp(context));
    }

    /** Slots are assigned only while a shard is forming. */
    private static boolean ownsItsSlots(ShardView view) {
        return view.primary()
                .reports(state -> state.slots().containsAll(view.shard().slots()));
    }

    private static boolean isConfigured(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && !view.anyNode(node -> !node.isUp() || !node.reports(ReportedNodeState::configured))
                && !view.anyReplica(replica -> !isAttached(replica, view.primary()));
    }

    private static boolean isAttached(ObservedNode replica, ObservedNode primary) {
        return awaitsLease(primary)
                ? replica.reports(state -> state.primary().equals(Optional.of(primary.id())))
                : replica.follows(primary.id()) && replica.reports(ReportedNodeState::synced);
    }

    /**
     * Returns whether a cluster primary has restarted with its slots. Its fence blocks full syncs and ends only under a
     * lease, which only a formed shard gets. Its replicas therefore sync after the shard has formed.
     */
    private static boolean awaitsLease(ObservedNode primary) {
        return primary.reports(state ->
                state.fenced() && !state.isStandalone() && !state.slots().isEmpty());
    }

    private boolean knowsAllOwners(ShardView view) {
        SlotMap map = context.state().map();
        if (digestVersion != map.version()) {
            digest = ViewDigest.of(map);
            digestVersion = map.version();
        }
        return !view.anyNode(node -> !node.reports(state -> state.clusterOk() && state.viewDigest() == digest));
    }
}
