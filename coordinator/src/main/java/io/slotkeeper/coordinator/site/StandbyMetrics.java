package io.slotkeeper.coordinator.site;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.coordinator.api.CoordinatorOperations;
import io.slotkeeper.core.overview.SiteReadiness;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.Optional;

/** Exports whether the standby site could take over. The gauges are NaN without such a site. */
public final class StandbyMetrics {
    public static final long INTERVAL_MILLIS = 3000;

    private volatile double ready = Double.NaN;
    private volatile double lagBytes = Double.NaN;

    /** Registers the gauges. */
    public StandbyMetrics(MeterRegistry registry) {
        Gauge.builder("slotkeeper.standby.ready", () -> ready)
                .description("1 if the standby site could take over now")
                .register(registry);
        Gauge.builder("slotkeeper.standby.lag.bytes", () -> lagBytes)
                .description("Replication lag of the standby site's shard that is furthest behind")
                .register(registry);
    }

    /** Must be called every {@link #INTERVAL_MILLIS}. */
    public void sample(CoordinatorOperations operations, SiteOperations sites) {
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
