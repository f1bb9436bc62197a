package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.failover.SuccessorCheck;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.Checkpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Warns where a shard is less protected than its replicas and the settings suggest.
 *
 * <pre>
 * ONLY_STANDBY_REPLICAS      all replicas of a shard have priority 0
 * SETTINGS_DIFFER            a replica may be unable to apply its primary's commands, because of its settings
 * REPLICA_VIEW_OUTDATED      a replica disagrees with its primary about the slot owners; see {@link OutdatedViews}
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

    private final LoopContext context;
    private final OutdatedViews outdatedViews = new OutdatedViews();

    /** By shard, since when it has had no in-sync set, or no replica that could take over. */
    private Map<String, Long> unprotectedSinceNanos = Map.of();

    ProtectionWarnings(LoopContext context) {
        this.context = context;
    }

    /** Returns the current warnings, and notes since when they apply. A code may occur several times. */
    Stream<ShardStatus.Finding> current() {
        List<ShardView> views = context.state().map().shards().stream()
                .filter(shard -> context.isManaging(shard)
                        && shard.state() != ShardState.FORMING
                        && !shard.slots().isEmpty())
                .map(context::view)
                .toList();
        List<ShardStatus.Finding> warnings = new ArrayList<>();
        warnings.addAll(firstFew(views, view -> new FailoverReadiness(context, view).onlyStandbys()));
        warnings.addAll(firstFew(views, ProtectionWarnings::differentSettings));
        outdatedViews.track(views, context.now());
        warnings.addAll(firstFew(views, outdatedViews::warning));
        warnings.addAll(firstFew(views, this::unfitSuccessors));
        emptyPreferredZone().ifPresent(warnings::add);
        if (context.options().policies().writeSafety() == WriteSafety.CONFIRMED) {
            List<ShardView> unprotected = unprotectedForLong(views);
            warnings.addAll(firstFew(unprotected, this::inactive));
            warnings.addAll(firstFew(views, ProtectionWarnings::foreignReplicas));
            warnings.addAll(firstFew(unprotected, view -> new FailoverReadiness(context, view).wouldWait()));
        }
        return warnings.stream();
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

    /** Returns the warnings of one code for the first shards that have it, and the number of the others. */
    private List<ShardStatus.Finding> firstFew(
            List<ShardView> views, Function<ShardView, Optional<ShardStatus.Finding>> check) {
        List<ShardStatus.Finding> found =
                views.stream().map(check).flatMap(Optional::stream).distinct().toList();
        if (found.size() <= MAX_SHARDS) {
            return found;
        }
        String more = "The same applies to " + (found.size() - MAX_SHARDS) + " more.";
        return Stream.concat(
                        found.stream().limit(MAX_SHARDS),
                        Stream.of(new ShardStatus.Finding(found.get(0).code(), more)))
                .toList();
    }

    private Optional<ShardStatus.Finding> inactive(ShardView view) {
        return view.checkpoint().isPresent()
                ? Optional.empty()
                : Optional.of(new ShardStatus.Finding("CONFIRMED_WRITES_INACTIVE", whyInactive(view.shard())));
    }

    private String whyInactive(Shard shard) {
        String subject = ShardNames.capitalized(shard) + " does not protect confirmed writes, because ";
        if (context.state().replicaRoles().promotable(shard).isEmpty()) {
            return subject + "it has no replica that could be promoted. Add one with `slotkeeper add-replica "
                    + shard.id() + "`.";
        }

        return subject + "it has no in-sync set yet. Check that its replicas are in sync.";
    }

    private static Optional<ShardStatus.Finding> foreignReplicas(ShardView view) {
        return view.checkpoint()
                .map(Checkpoint::foreignReplicas)
                .filter(count -> count > 0)
                .map(
                        count -> new ShardStatus.Finding(
                                "FOREIGN_REPLICA",
                                "Primary " + view.primary().name() + " has " + count
                                        + (count == 1 ? " replica" : " replicas")
                                        + " outside " + ShardNames.of(view.shard())
                                        + ". Such a server answers WAIT in place of a slow replica, so a failover may have to wait."
                                        + " Find it with INFO replication on the primary. Then run REPLICAOF NO ONE on it, or stop it."));
    }

    private static Optional<ShardStatus.Finding> differentSettings(ShardView view) {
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
                        new ShardStatus.Finding(
                                "SETTINGS_DIFFER",
                                "The nodes of " + ShardNames.of(view.shard()) + " have different settings: "
                                        + String.join("; ", differences)
                                        + ". A replica with a lower value drops some writes, and still acknowledges them. Use the same value on all nodes."));
    }

    private Optional<ShardStatus.Finding> unfitSuccessors(ShardView view) {
        return view.replicas().stream()
                .flatMap(replica -> SuccessorCheck.shortfall(context.state(), view, replica)
                        .map(clause -> "Replica " + replica.name() + " of " + ShardNames.of(view.shard())
                                + " is refused for a switchover, because " + clause + ".")
                        .stream())
                .reduce((one, other) -> one + " " + other)
                .map(text -> new ShardStatus.Finding("SUCCESSOR_UNFIT", text));
    }

    private static Map<String, String> settingsOf(ObservedNode node) {
        return node.condition()
                .<Map<String, String>>map(NodeCondition::settings)
                .orElse(Map.of());
    }

    private Optional<ShardStatus.Finding> emptyPreferredZone() {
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
                : Optional.of(new ShardStatus.Finding(
                        "PREFERRED_ZONE_EMPTY",
                        "No node is in the preferred zone '" + preferred + "', so that setting has no effect. "
                                + (zones.isEmpty()
                                        ? "Start the agents with --zone."
                                        : "The nodes are in " + String.join(", ", zones)
                                                + ". Correct --preferred-zone, or the agents' --zone.")));
    }
}
