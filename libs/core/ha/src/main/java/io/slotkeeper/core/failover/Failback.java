package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Exclusion;
import io.slotkeeper.core.candidate.PrimaryPreference;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.VersionSkew;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Switches a shard over to a replica that the operator prefers to its primary; see {@link PrimaryPreference}. That replica must have kept up, with the same processes, for {@code failback-after}. One shard switches at a time, and none does during an
 * operation or a maintenance pause. A failed attempt starts the period again.
 */
public final class Failback {
    /** A replica that lags by more would need a long write pause to catch up. */
    private static final long MAX_LAG_BYTES = 16 << 20;

    private final ClusterModel context;
    private final Promotions promotions;
    private final Map<String, QuietPeriod> periods = new HashMap<>();
    private boolean switching;

    private record QuietPeriod(long epoch, List<String> runIds, long sinceNanos) {}

    public Failback(ClusterModel context, Promotions promotions) {
        this.context = context;
        this.promotions = promotions;
    }

    public void reconcile(Shard shard) {
        long afterMillis = context.options().failover().failbackAfterMillis();
        if (afterMillis == 0) {
            return;
        }
        ShardView view = context.view(shard);
        Optional<ObservedNode> preferred = preferredReplica(view).filter(replica -> isQuiet(view, replica));
        if (preferred.isEmpty()) {
            periods.remove(shard.id());
            return;
        }
        List<String> runIds = List.of(view.primary().runId(), preferred.get().runId());
        QuietPeriod period = periods.compute(
                shard.id(),
                (id, known) -> known != null && known.epoch == shard.epoch() && known.runIds.equals(runIds)
                        ? known
                        : new QuietPeriod(shard.epoch(), runIds, context.now().nanos()));
        if (context.now().millisSince(period.sinceNanos) >= afterMillis
                && !switching
                && context.state().elections().isEmpty()) {
            periods.remove(shard.id());
            switching = true;
            promotions.switchOver(
                    shard.id(),
                    Optional.of(preferred.get().id().hex()),
                    "FAILBACK",
                    "Its zone or priority is preferred to that of "
                            + view.primary().name() + ".",
                    result -> switching = false);
        }
    }

    private Optional<ObservedNode> preferredReplica(ShardView view) {
        Comparator<ObservedNode> order =
                PrimaryPreference.order(context.options().failover().preferredZone());
        Map<NodeId, Exclusion> excluded = context.eligibility().notPromotable();
        return view.replicas().stream()
                .filter(replica ->
                        replica.isUpAs(NodeRole.REPLICA) && replica.condition().isPresent())
                .filter(replica -> !context.eligibility().isStandby(replica) && !excluded.containsKey(replica.id()))
                .filter(replica -> order.compare(replica, view.primary()) > 0)
                .max(order);
    }

    /** An older server could not sync from a newer primary, so a failback waits for the end of an upgrade. */
    private boolean isQuiet(ShardView view, ObservedNode replica) {
        return view.shard().state() == ShardState.ACTIVE
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && replica.follows(view.primary().id())
                && view.primary().condition().isPresent()
                && view.lagBytes(replica) >= 0
                && view.lagBytes(replica) <= MAX_LAG_BYTES
                && view.checkpoint()
                        .map(checkpoint -> checkpoint.members().contains(replica.id()))
                        .orElse(true)
                && replica.obstacle().isEmpty()
                && VersionSkew.olderThan(view, replica).isEmpty()
                && !context.state().maintenance().isPaused(view.shard().id())
                && !context.state().operationsOf(view.shard().id()).hasLive();
    }
}
