package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the primaries that another primary has forgotten, and whose slots that other primary therefore considers
 * unassigned. If the other primary restarts from an RDB that still holds keys of those slots, it claims the slots
 * before any agent can act. With a higher config epoch it wins them, and their real owner deletes all their keys. The
 * real owner must therefore have the higher config epoch in advance.
 *
 * <p>A {@link ViewDigest} is a sum with one term for each slot owner. The difference from the expected sum identifies
 * the missing owners, if there are at most two. For a silent node, its last report counts, which is also the state that
 * the node would restart with.
 *
 * <p>This is in-memory state of one leadership.
 */
final class ForgottenOwners {
    /**
     * How long an incomplete view is remembered. A view looks complete after a {@code CLUSTER MEET}, until a third node
     * gossips the blacklist entry again.
     */
    private static final long REMEMBER_MILLIS = 3000;

    /** The recent views of primaries that did not know all nodes, with the time at which each was last reported. */
    private final Map<PartialView, Long> partialViews = new HashMap<>();

    private final Set<NodeId> forgotten = new HashSet<>();
    private final Map<NodeId, Long> epochsToExceed = new HashMap<>();

    private record PartialView(NodeId viewer, long digestOfOthers) {}

    /** Records that {@code viewer} does not know {@code owner}, the serving primary of another shard. */
    private record Gap(NodeId viewer, NodeId owner) {
        Gap reversed() {
            return new Gap(owner, viewer);
        }
    }

    /**
     * Records the incomplete views in a shard's node reports. Servers that do not gossip their blacklist are ignored,
     * because one {@code CLUSTER MEET} repairs their view at once and permanently.
     */
    void update(ShardView shard, int nodes, Moment now) {
        if (shard.shard().state() != ShardState.FORMING) {
            shard.nodes()
                    .forEach(node -> node.reportedState()
                            .filter(nodeState -> nodeState.knownNodes() < nodes
                                    && nodeState.role() == NodeRole.PRIMARY
                                    && nodeState.propagatesForget())
                            .ifPresent(nodeState -> partialViews.put(
                                    new PartialView(node.id(), nodeState.viewDigest() - digestTermOf(nodeState)),
                                    now.nanos())));
        }
    }

    /** Compares the recorded views with the slot claims of all primaries. */
    void find(ClusterModel model) {
        partialViews.values().removeIf(last -> model.now().millisSince(last) > REMEMBER_MILLIS);
        forgotten.clear();
        epochsToExceed.clear();
        Set<Gap> gaps = partialViews.isEmpty() ? Set.of() : gapsIn(model);
        for (Gap gap : gaps) {
            ObservedNode viewer =
                    model.observed(shardOf(model, gap.viewer).node(gap.viewer).orElseThrow());
            if (viewer.isUp()) {
                forgotten.add(gap.owner);
            }
            // If two primaries have forgotten each other, only one of them can have the higher epoch.
            if (!gaps.contains(gap.reversed())
                    || (hasGivenSlots(model, gap) && !hasGivenSlots(model, gap.reversed()))) {
                viewer.reportedState()
                        .ifPresent(nodeState -> epochsToExceed.merge(gap.owner, nodeState.configEpoch(), Math::max));
            }
        }
    }

    /**
     * Returns whether an operation in the Raft log migrates, or has migrated, slots from the viewer's shard to the
     * owner.
     */
    private static boolean hasGivenSlots(ClusterModel model, Gap gap) {
        String source = shardOf(model, gap.viewer).id();
        SlotSet owned = shardOf(model, gap.owner).slots();
        return model.state().operations().all().stream()
                .flatMap(operation -> operation.plan().moves().stream())
                .anyMatch(move -> move.from().equals(source) && move.slots().intersects(owned));
    }

    private static Shard shardOf(ClusterModel model, NodeId node) {
        return model.state().map().shardOf(node).orElseThrow();
    }

    private Set<Gap> gapsIn(ClusterModel model) {
        SlotMap map = model.state().map();
        Map<String, Long> terms = new HashMap<>();
        Map<Long, NodeId> owners = new HashMap<>();
        for (Shard shard : map.shards()) {
            ObservedNode primary = model.view(shard).primary();
            long term =
                    primary.reportedState().map(ForgottenOwners::digestTermOf).orElse(0L);
            terms.put(shard.id(), term);
            if (term != 0 && primary.isUpAs(NodeRole.PRIMARY)) {
                owners.put(term, primary.id());
            }
        }
        long all = terms.values().stream().mapToLong(Long::longValue).sum();
        Map<Long, Set<NodeId>> missing = new HashMap<>();
        Set<Gap> found = new HashSet<>();
        for (PartialView partialView : partialViews.keySet()) {
            map.shardOf(partialView.viewer).ifPresent(shard -> {
                long difference = all - terms.get(shard.id()) - partialView.digestOfOthers;
                missing.computeIfAbsent(difference, sum -> ownersSummingTo(sum, owners))
                        .forEach(owner -> found.add(new Gap(partialView.viewer, owner)));
            });
        }
        return found;
    }

    private static long digestTermOf(ReportedNodeState nodeState) {
        return ViewDigest.of(Map.of(nodeState.id(), nodeState.slots()));
    }

    private static Set<NodeId> ownersSummingTo(long sum, Map<Long, NodeId> owners) {
        if (owners.containsKey(sum)) {
            return Set.of(owners.get(sum));
        }
        return owners.keySet().stream()
                .filter(term -> term != sum - term && owners.containsKey(sum - term))
                .findAny()
                .map(term -> Set.of(owners.get(term), owners.get(sum - term)))
                .orElse(Set.of());
    }

    /** Returns whether a primary that is up has forgotten the given primary. */
    boolean contains(NodeId owner) {
        return forgotten.contains(owner);
    }

    /**
     * Returns the highest config epoch among the primaries that have forgotten the owner. Empty if the owner's own
     * epoch is higher.
     */
    OptionalLong epochToExceed(NodeId owner, long own) {
        Long epoch = epochsToExceed.get(owner);
        return epoch != null && epoch >= own ? OptionalLong.of(epoch) : OptionalLong.empty();
    }
}
