package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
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
    private static final long RELAPSE_MILLIS = 3000;

    /** The recent views of primaries that did not know all nodes, with the time at which each was last reported. */
    private final Map<Belief, Long> beliefs = new HashMap<>();

    private final Set<NodeId> missed = new HashSet<>();
    private final Map<NodeId, Long> epochsToPass = new HashMap<>();

    private record Belief(NodeId viewer, long digestOfOthers) {}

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
    void note(ShardView shard, int nodes, Moment now) {
        if (shard.shard().state() != ShardState.FORMING) {
            shard.nodes().forEach(node -> node.view()
                    .filter(view -> view.knownNodes() < nodes && view.role() == NodeRole.PRIMARY && view.spreadsBans())
                    .ifPresent(
                            view -> beliefs.put(new Belief(node.id(), view.viewDigest() - termOf(view)), now.nanos())));
        }
    }

    /** Compares the recorded views with the slot claims of all primaries. */
    void find(ClusterModel model) {
        beliefs.values().removeIf(last -> model.now().millisSince(last) > RELAPSE_MILLIS);
        missed.clear();
        epochsToPass.clear();
        Set<Gap> gaps = beliefs.isEmpty() ? Set.of() : gapsIn(model);
        for (Gap gap : gaps) {
            NodeSight viewer =
                    model.sight(shardOf(model, gap.viewer).node(gap.viewer).orElseThrow());
            if (viewer.isUp()) {
                missed.add(gap.owner);
            }
            // If two primaries have forgotten each other, only one of them can have the higher epoch.
            if (!gaps.contains(gap.reversed())
                    || (hasGivenSlots(model, gap) && !hasGivenSlots(model, gap.reversed()))) {
                viewer.view().ifPresent(view -> epochsToPass.merge(gap.owner, view.configEpoch(), Math::max));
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
            NodeSight primary = model.view(shard).primary();
            long term = primary.view().map(ForgottenOwners::termOf).orElse(0L);
            terms.put(shard.id(), term);
            if (term != 0 && primary.isUpAs(NodeRole.PRIMARY)) {
                owners.put(term, primary.id());
            }
        }
        long all = terms.values().stream().mapToLong(Long::longValue).sum();
        Map<Long, Set<NodeId>> missing = new HashMap<>();
        Set<Gap> found = new HashSet<>();
        for (Belief belief : beliefs.keySet()) {
            map.shardOf(belief.viewer).ifPresent(shard -> {
                long lack = all - terms.get(shard.id()) - belief.digestOfOthers;
                missing.computeIfAbsent(lack, sum -> summands(sum, owners))
                        .forEach(owner -> found.add(new Gap(belief.viewer, owner)));
            });
        }
        return found;
    }

    private static long termOf(NodeView view) {
        return ViewDigest.of(Map.of(view.id(), view.slots()));
    }

    private static Set<NodeId> summands(long sum, Map<Long, NodeId> owners) {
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
        return missed.contains(owner);
    }

    /**
     * Returns the highest config epoch among the primaries that have forgotten the owner. Empty if the owner's own
     * epoch is higher.
     */
    OptionalLong epochToPass(NodeId owner, long own) {
        Long epoch = epochsToPass.get(owner);
        return epoch != null && epoch >= own ? OptionalLong.of(epoch) : OptionalLong.empty();
    }
}
