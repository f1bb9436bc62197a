package io.slotkeeper.coordinator.site;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.coordinator.api.CoordinatorOperations;
import io.slotkeeper.core.overview.SiteReadiness;
import io.slotkeeper.core.raftlog.ClusterState;
import io.vertx.core.Vertx;
import java.util.Optional;

/** Exports whether the standby site could take over. The gauges are NaN without such a site. */
public final class StandbyMetrics {
    private static final long INTERVAL_MILLIS = 3000;

    private volatile double ready = Double.NaN;
    private volatile double lagBytes = Double.NaN;

    private StandbyMetrics() {}

    /** Starts sampling, and returns an action that stops it. */
    public static Runnable start(
            Vertx vertx, MeterRegistry registry, CoordinatorOperations operations, SiteOperations sites) {
        StandbyMetrics metrics = new StandbyMetrics();
        Gauge.builder("slotkeeper.standby.ready", () -> metrics.ready)
                .description("1 if the standby site could take over now")
                .register(registry);
        Gauge.builder("slotkeeper.standby.lag.bytes", () -> metrics.lagBytes)
                .description("Replication lag of the standby site's shard that is furthest behind")
                .register(registry);
        long timer = vertx.setPeriodic(INTERVAL_MILLIS, _ -> metrics.sample(operations, sites));
        return () -> vertx.cancelTimer(timer);
    }

    private void sample(CoordinatorOperations operations, SiteOperations sites) {
        ClusterState state = operations.state();
        if (state.sites().zone().isEmpty() && state.replicaRoles().standbys().isEmpty()) {
            ready = Double.NaN;
            lagBytes = Double.NaN;
            return;
        }
        operations.overview().onSuccess(overview -> {
            SiteReadiness site = SiteReadiness.of(overview, state.sites(), Optional.empty());
            boolean fit = sites.view().problem().isEmpty()
                    && site.shards().stream().allMatch(row -> row.problem().isEmpty());
            ready = site.secondSite().isEmpty() ? Double.NaN : fit ? 1 : 0;
            lagBytes = site.secondSite().isEmpty() ? Double.NaN : site.maxLagBytes();
        });
    }
}
