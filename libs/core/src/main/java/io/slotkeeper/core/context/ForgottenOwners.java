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
 * Primaries whose slots are nobody's to another primary, because that one has forgotten them. If it restarts from a dump that still holds keys of
 * those slots, it claims them before any agent can act, and with the higher config epoch it has their owner delete all keys. So the owner has to
 * have the higher one beforehand.
 *
 * <p>A {@link ViewDigest} is a sum over the owners, so what it lacks tells who is missing, as long as those are one or two. A node that is silent
 * counts with what it said last, which is also what it would start with. Soft state of one leader.
 */
final class ForgottenOwners {
    /** After an introduction all looks well, until a third node passes the ban on again. */
    private static final long RELAPSE_MILLIS = 3000;

    /** What primaries have believed lately while they did not know all nodes, and when last. */
    private final Map<Belief, Long> beliefs = new HashMap<>();

    private final Set<NodeId> missed = new HashSet<>();
    private final Map<NodeId, Long> epochsToPass = new HashMap<>();

    private record Belief(NodeId viewer, long digestOfOthers) {}

    /** A node does not know the serving primary of another shard. */
    private record Gap(NodeId viewer, NodeId owner) {
        Gap reversed() {
            return new Gap(owner, viewer);
        }
    }

    /** Looks at the reports of a shard. Servers that do not spread bans are introduced again at once, and for good. */
    void note(ShardView shard, int nodes, Moment now) {
        if (shard.shard().state() != ShardState.FORMING) {
            shard.nodes().forEach(node -> node.view()
                    .filter(view -> view.knownNodes() < nodes && view.role() == NodeRole.PRIMARY && view.spreadsBans())
                    .ifPresent(
                            view -> beliefs.put(new Belief(node.id(), view.viewDigest() - termOf(view)), now.nanos())));
        }
    }

    /** Holds what was noted against the claims of all primaries. */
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
            // Two that have forgotten each other cannot both be ahead.
            if (!gaps.contains(gap.reversed())
                    || (hasGivenSlots(model, gap) && !hasGivenSlots(model, gap.reversed()))) {
                viewer.view().ifPresent(view -> epochsToPass.merge(gap.owner, view.configEpoch(), Math::max));
            }
        }
    }

    /** Whether the viewer's shard has had slots of the owner, as far as the operations in the log tell. */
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

    /** Whether a primary that is up has forgotten it. */
    boolean contains(NodeId owner) {
        return missed.contains(owner);
    }

    /** The highest config epoch of those that have forgotten a primary, unless its own is higher. */
    OptionalLong epochToPass(NodeId owner, long own) {
        Long epoch = epochsToPass.get(owner);
        return epoch != null && epoch >= own ? OptionalLong.of(epoch) : OptionalLong.empty();
    }
}
