package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Derives the shards from what the nodes report about themselves.
 *
 * <ul>
 *   <li>A primary is a node that is up, reports that role and owns slots. A primary without slots counts if it was its
 *       shard's primary before, or is new.
 *   <li>A shard keeps the ID of the shard that its primary was in. New shards get the next free number, in the order of
 *       their lowest slots.
 *   <li>The replicas are the nodes that replicate from the primary. Unreachable nodes stay in their previous shard.
 *   <li>The shard epoch increases by one when the primary changes.
 *   <li>A shard whose primary is unreachable stays as it was, with the slots that no other node claims.
 * </ul>
 */
public final class TopologyReader {
    private final SlotMap before;
    private final List<ObservedNode> observedNodes;
    private final Map<String, ObservedNode> primaries = new TreeMap<>(ShardIdOrder.INSTANCE);

    private TopologyReader(SlotMap before, List<ObservedNode> observedNodes) {
        this.before = before;
        this.observedNodes = observedNodes;
    }

    /**
     * Derives the shards.
     *
     * @param before the slot map as known so far
     * @return empty while the reports are inconsistent: two nodes claim the same slot, or a replica's primary is
     *     unknown
     */
    public static Optional<List<Shard>> read(SlotMap before, List<ObservedNode> observedNodes) {
        return new TopologyReader(before, observedNodes).read();
    }

    private Optional<List<Shard>> read() {
        List<ObservedNode> claimants = observedNodes.stream()
                .filter(s -> s.isUpAs(NodeRole.PRIMARY))
                .filter(s -> !slots(s).isEmpty() || wasPrimary(s) || isNewMember(s))
                .sorted(Comparator.comparing((ObservedNode s) -> slots(s).isEmpty())
                        .thenComparingInt(s -> slots(s).first())
                        .thenComparing(ObservedNode::id))
                .toList();
        SlotSet claimed = claimants.stream().map(TopologyReader::slots).reduce(SlotSet.empty(), SlotSet::union);
        if (claimed.size() != claimants.stream().mapToInt(s -> slots(s).size()).sum()) {
            return Optional.empty();
        }
        claimants.forEach(this::assignShardId);
        Map<String, Shard> shards = new TreeMap<>(ShardIdOrder.INSTANCE);
        for (Shard shard : before.shards()) {
            SlotSet unclaimed = shard.slots().minus(claimed);
            boolean hasReportingPrimary = primaries.containsKey(shard.id());
            if (!hasReportingPrimary && !unclaimed.isEmpty()) {
                shards.put(shard.id(), shard.withSlots(unclaimed));
            }
        }
        Map<NodeId, List<Node>> replicas = new LinkedHashMap<>();
        for (ObservedNode observed : observedNodes) {
            Optional<NodeId> primary = primaryOf(observed);
            if (observed.isUpAs(NodeRole.REPLICA) && primary.isEmpty()) {
                return Optional.empty();
            }
            primary.ifPresent(
                    id -> replicas.computeIfAbsent(id, p -> new ArrayList<>()).add(observed.node()));
        }
        primaries.forEach((id, primary) -> shards.put(
                id,
                new Shard(
                        id,
                        epoch(id, primary),
                        slots(primary),
                        ShardState.ACTIVE,
                        primary.node(),
                        replicas.getOrDefault(primary.id(), List.of()))));
        return Optional.of(List.copyOf(shards.values()));
    }

    private void assignShardId(ObservedNode claimant) {
        Optional<String> known = before.shardOf(claimant.id()).map(Shard::id).filter(id -> !primaries.containsKey(id));
        primaries.put(known.orElseGet(this::nextId), claimant);
    }

    private String nextId() {
        int number = 1;
        while (primaries.containsKey("s" + number) || before.shard("s" + number).isPresent()) {
            number++;
        }
        return "s" + number;
    }

    private long epoch(String id, ObservedNode primary) {
        return before.shard(id)
                .map(shard -> shard.epoch() + (shard.primary().id().equals(primary.id()) ? 0 : 1))
                .orElse(1L);
    }

    private Optional<NodeId> primaryOf(ObservedNode observed) {
        if (primaries.values().stream().anyMatch(p -> p.id().equals(observed.id()))) {
            return Optional.empty();
        }
        if (observed.isUpAs(NodeRole.REPLICA)) {
            return observed.reportedState()
                    .flatMap(ReportedNodeState::primary)
                    .filter(id -> primaries.values().stream().anyMatch(p -> p.id().equals(id)));
        }
        return before.shardOf(observed.id()).map(Shard::id).map(primaries::get).map(ObservedNode::id);
    }

    private boolean wasPrimary(ObservedNode observed) {
        return before.shardOf(observed.id())
                .filter(shard -> shard.primary().id().equals(observed.id()))
                .filter(shard -> observedNodes.stream()
                        .filter(other -> !other.id().equals(observed.id()))
                        .noneMatch(other -> other.isUpAs(NodeRole.PRIMARY)
                                && shard.node(other.id()).isPresent()
                                && !slots(other).isEmpty()))
                .isPresent();
    }

    /** A primary without slots, as {@code redis-cli --cluster add-node} makes it. */
    private boolean isNewMember(ObservedNode observed) {
        return before.shardOf(observed.id()).isEmpty() && observed.reports(v -> v.knownNodes() > 1);
    }

    private static SlotSet slots(ObservedNode observed) {
        return observed.reportedState().map(ReportedNodeState::slots).orElse(SlotSet.empty());
    }
}
