package io.slotkeeper.core.overview;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.failover.SuccessorCheck;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Checkpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Warns where a shard is less protected than its replicas and the settings suggest.
 *
 * <pre>
 * ONLY_STANDBY_REPLICAS      all replicas of a shard have priority 0
 * SETTINGS_DIFFER            a replica may be unable to apply its primary's commands, because of its settings
 * REPLICA_VIEW_OUTDATED      a replica disagrees with its primary about the slot owners
 * SUCCESSOR_UNFIT            a replica cannot take over a setting of its primary, and is refused for a switchover
 * PREFERRED_ZONE_EMPTY       no node is in the preferred zone
 * CONFIRMED_WRITES_INACTIVE  write-safety is confirmed, but a shard has no in-sync set
 * FOREIGN_REPLICA            a server outside the shard can answer WAIT
 * FAILOVER_WOULD_WAIT        if the primary failed now, no replica would provably have all confirmed writes
 * </pre>
 */
final class ProtectionWarnings {
    /** Formation, failovers and replica restarts leave a shard unprotected for a few seconds, which needs no warning. */
    private static final long MIN_DURATION_MILLIS = 5000;

    private static final int MAX_SHARDS = 5;

    /** Every node pings every other one within half of {@code cluster-node-timeout}, which is 7.5 s. */
    private static final long MIN_DISAGREEMENT_MILLIS = 10_000;

    private final ClusterModel context;

    /** By shard, since when it has had no in-sync set, or no replica that could take over. */
    private Map<String, Long> unprotectedSinceNanos = Map.of();

    private Map<NodeId, Disagreement> disagreements = Map.of();

    ProtectionWarnings(ClusterModel context) {
        this.context = context;
    }

    /** Reports the code and the text of each warning, and notes since when they apply. A code may occur several times. */
    void check(BiConsumer<String, String> warnings) {
        List<ShardView> views = context.state().map().shards().stream()
                .filter(shard -> context.isManaging(shard)
                        && shard.state() != ShardState.FORMING
                        && !shard.slots().isEmpty())
                .map(context::view)
                .toList();
        firstFew(warnings, "ONLY_STANDBY_REPLICAS", views, view -> new FailoverReadiness(context, view).onlyStandbys());
        firstFew(warnings, "SETTINGS_DIFFER", views, ProtectionWarnings::differentSettings);
        trackDisagreements(views, context.now());
        firstFew(warnings, "REPLICA_VIEW_OUTDATED", views, this::outdatedViews);
        firstFew(warnings, "SUCCESSOR_UNFIT", views, this::unfitSuccessors);
        emptyPreferredZone().ifPresent(text -> warnings.accept("PREFERRED_ZONE_EMPTY", text));
        if (context.options().policies().writeSafety() == WriteSafety.CONFIRMED) {
            List<ShardView> unprotected = unprotectedForLong(views);
            firstFew(warnings, "CONFIRMED_WRITES_INACTIVE", unprotected, this::whyInactive);
            firstFew(warnings, "FOREIGN_REPLICA", views, ProtectionWarnings::foreignReplicas);
            firstFew(
                    warnings,
                    "FAILOVER_WOULD_WAIT",
                    unprotected,
                    view -> new FailoverReadiness(context, view).wouldWait());
        }
    }

    /** Reports a warning for the first shards that have it, and the number of the others. */
    private static void firstFew(
            BiConsumer<String, String> warnings,
            String code,
            List<ShardView> views,
            Function<ShardView, Optional<String>> check) {
        List<String> found =
                views.stream().map(check).flatMap(Optional::stream).distinct().toList();
        found.stream().limit(MAX_SHARDS).forEach(text -> warnings.accept(code, text));
        if (found.size() > MAX_SHARDS) {
            warnings.accept(code, "The same applies to " + (found.size() - MAX_SHARDS) + " more.");
        }
    }

    /** A shard whose primary is not serving has findings of its own. */
    private List<ShardView> unprotectedForLong(List<ShardView> views) {
        Map<String, Long> since = new HashMap<>();
        List<ShardView> lasting = new ArrayList<>();
        for (ShardView view : views) {
            boolean serving = view.shard().state() == ShardState.ACTIVE
                    && view.primary().isUpAs(NodeRole.PRIMARY)
                    && !view.hasPrimaryRestarted();
            if (serving
                    && (view.checkpoint().isEmpty()
                            || new FailoverReadiness(context, view).wouldWait().isPresent())) {
                String id = view.shard().id();
                since.put(
                        id, unprotectedSinceNanos.getOrDefault(id, context.now().nanos()));
                if (context.now().millisSince(since.get(id)) >= MIN_DURATION_MILLIS) {
                    lasting.add(view);
                }
            }
        }
        unprotectedSinceNanos = since;
        return lasting;
    }

    private Optional<String> whyInactive(ShardView view) {
        if (view.checkpoint().isPresent()) {
            return Optional.empty();
        }
        Shard shard = view.shard();
        String subject = ShardNames.capitalized(shard) + " does not protect confirmed writes, because ";
        if (context.state().replicaRoles().promotable(shard).isEmpty()) {
            return Optional.of(
                    subject + "it has no replica that could be promoted. Add one with `slotkeeper add-replica "
                            + shard.id() + "`.");
        }

        return Optional.of(subject + "it has no in-sync set yet. Check that its replicas are in sync.");
    }

    private static Optional<String> foreignReplicas(ShardView view) {
        return view.checkpoint()
                .map(Checkpoint::foreignReplicas)
                .filter(count -> count > 0)
                .map(
                        count -> "Primary " + view.primary().name() + " has " + count
                                + (count == 1 ? " replica" : " replicas")
                                + " outside " + ShardNames.of(view.shard())
                                + ". Such a server answers WAIT in place of a slow replica, so a failover may have to wait."
                                + " Find it with INFO replication on the primary. Then run REPLICAOF NO ONE on it, or stop it.");
    }

    private static Optional<String> differentSettings(ShardView view) {
        List<String> differences = new ArrayList<>();
        settingsOf(view.primary())
                .forEach((name, value) -> view.replicas().stream()
                        .filter(replica ->
                                !settingsOf(replica).getOrDefault(name, value).equals(value))
                        .forEach(replica -> differences.add(name + " is " + value + " on primary "
                                + view.primary().name() + " and "
                                + settingsOf(replica).get(name) + " on " + replica.name())));
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The nodes of " + ShardNames.of(view.shard()) + " have different settings: "
                                + String.join("; ", differences)
                                + ". A replica with a lower value drops some writes, and still acknowledges them. Use the same value on all nodes.");
    }

    private Optional<String> unfitSuccessors(ShardView view) {
        return view.replicas().stream()
                .flatMap(replica -> SuccessorCheck.shortfall(context.state(), view, replica)
                        .map(clause -> "Replica " + replica.name() + " of " + ShardNames.of(view.shard())
                                + " is refused for a switchover, because " + clause + ".")
                        .stream())
                .reduce((one, other) -> one + " " + other);
    }

    private static Map<String, String> settingsOf(ObservedNode node) {
        return node.condition()
                .<Map<String, String>>map(NodeCondition::settings)
                .orElse(Map.of());
    }

    private Optional<String> emptyPreferredZone() {
        String preferred = context.options().failover().preferredZone();
        if (preferred.isEmpty() || context.state().map().shards().isEmpty()) {
            return Optional.empty();
        }
        List<String> zones = context.state().nodes().values().stream()
                .map(Node::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return zones.contains(preferred)
                ? Optional.empty()
                : Optional.of("No node is in the preferred zone '" + preferred + "', so that setting has no effect. "
                        + (zones.isEmpty()
                                ? "Start the agents with --zone."
                                : "The nodes are in " + String.join(", ", zones)
                                        + ". Correct --preferred-zone, or the agents' --zone."));
    }

    private record Disagreement(long digest, long sinceNanos, boolean lasting) {}

    /**
     * Finds replicas that disagree with their primary about the slot owners, and whose view has stopped changing. Keys
     * arrive by replication and slot owners by gossip, so such a replica can be in sync without knowing its shard's slots.
     */
    private void trackDisagreements(List<ShardView> views, Moment now) {
        Map<NodeId, Disagreement> current = new HashMap<>();
        for (ShardView view : views) {
            Optional<Long> expected = digest(view.primary(), NodeRole.PRIMARY);
            for (ObservedNode replica : view.replicas()) {
                digest(replica, NodeRole.REPLICA)
                        .filter(digest -> expected.isPresent() && !digest.equals(expected.get()))
                        .ifPresent(digest -> current.put(replica.id(), disagreement(replica.id(), digest, now)));
            }
        }
        disagreements = current;
    }

    private Disagreement disagreement(NodeId replica, long digest, Moment now) {
        Disagreement before = disagreements.get(replica);
        long since = before != null && before.digest() == digest ? before.sinceNanos() : now.nanos();
        return new Disagreement(digest, since, now.millisSince(since) >= MIN_DISAGREEMENT_MILLIS);
    }

    private static Optional<Long> digest(ObservedNode node, NodeRole role) {
        return node.reportedState().filter(state -> node.isUpAs(role)).map(ReportedNodeState::viewDigest);
    }

    /** Returns a warning if a replica of the shard has an outdated view. */
    private Optional<String> outdatedViews(ShardView view) {
        String names = view.replicas().stream()
                .filter(replica -> disagreements.containsKey(replica.id())
                        && disagreements.get(replica.id()).lasting())
                .map(ObservedNode::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("In " + ShardNames.of(view.shard()) + ", the slot owners known to " + names
                        + " differ from those known to the primary. A switchover to such a replica can be"
                        + " refused, and a failover can leave some slots unavailable for several seconds."
                        + " Check that the nodes can reach each other's cluster bus port.");
    }
}
