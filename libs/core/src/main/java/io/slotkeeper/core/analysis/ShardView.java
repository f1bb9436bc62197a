package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that the leader knows of one shard at one moment. Immutable: the analysis table reads nothing else.
 *
 * @param shard as in the slot map
 * @param primary its primary
 * @param replicas its replicas, in node id order
 * @param moving slots that operations are moving, from or to any shard
 * @param untaken slots of a lost shard that this one was given, and that its primary may not have taken yet
 * @param alone there is no other shard
 */
public record ShardView(
        Shard shard, NodeSight primary, List<NodeSight> replicas, SlotSet moving, SlotSet untaken, boolean alone) {
    public ShardView {
        replicas = List.copyOf(replicas);
    }

    public Stream<NodeSight> nodes() {
        return Stream.concat(Stream.of(primary), replicas.stream());
    }

    /** Whether something holds for any replica. A plain loop: the analysis asks it for every report of every node. */
    public boolean anyReplica(Predicate<NodeSight> what) {
        for (NodeSight replica : replicas) {
            if (what.test(replica)) {
                return true;
            }
        }
        return false;
    }

    /** Whether something holds for any node. */
    public boolean anyNode(Predicate<NodeSight> what) {
        return what.test(primary) || anyReplica(what);
    }

    public Optional<NodeSight> replica(NodeId id) {
        return replicas.stream().filter(r -> r.id().equals(id)).findFirst();
    }

    /**
     * Whether the primary of the map, as last reported, runs on data from its own disk that has not been compared with the replicas yet. It may have
     * become a replica since.
     */
    public boolean isPrimaryUnverified() {
        return primary.view()
                .filter(view -> view.syncGuard() == SyncGuard.UNVERIFIED)
                .isPresent();
    }

    /** Slots that a node of the shard has marked as on their way, although no operation moves them. */
    public SlotSet orphans() {
        return anyNode(ShardView::hasOpenSlots) ? open().minus(moving) : SlotSet.empty();
    }

    private static boolean hasOpenSlots(NodeSight node) {
        return node.view().isPresent()
                && !node.view().get().looseEnds().openSlots().isEmpty();
    }

    private SlotSet open() {
        return nodes().filter(NodeSight::isUp)
                .flatMap(node -> node.view().stream())
                .map(view -> view.looseEnds().open())
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Slots that the shard owns in the map but not on its primary, or the other way round, and that nothing explains. */
    public SlotSet foreignSlots() {
        if (shard.state() != ShardState.ACTIVE || !primary.isUpAs(NodeRole.PRIMARY)) {
            return SlotSet.empty();
        }
        SlotSet reported = primary.view().orElseThrow().slots();
        return reported.equals(shard.slots())
                ? SlotSet.empty()
                : difference(reported).minus(moving).minus(untaken);
    }

    private SlotSet difference(SlotSet reported) {
        return reported.minus(shard.slots()).union(shard.slots().minus(reported));
    }

    /** Largest number of bytes that a replica which is up is behind its primary; -1 when unknown. */
    public long maxLagBytes() {
        return replicas.stream().mapToLong(this::lagBytes).max().orElse(-1);
    }

    /**
     * Bytes that a replica is behind the primary's last reported offset, 0 or more; -1 when unknown, or when the two hold
     * different histories, whose offsets cannot be compared.
     */
    public long lagBytes(NodeSight replica) {
        Optional<NodeView> mine = primary.view();
        Optional<NodeView> theirs = replica.view();
        boolean comparable = mine.isPresent()
                && theirs.isPresent()
                && mine.get().replicationId().equals(theirs.get().replicationId());
        return comparable ? Math.max(0, mine.get().offset() - theirs.get().offset()) : -1;
    }
}
