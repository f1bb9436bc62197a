package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.overview.ClusterOverview;

/**
 * Copies the cluster's status into the metrics and the trend of the last hour. That examines every node, so the
 * interval grows from one second to five with the size of the cluster. Runs on the control loop's context.
 */
final class ClusterSampler {
    private static final int NODES_PER_SECOND = 50;

    /** Leaves two samples for each step of the trend. */
    private static final int MAX_INTERVAL_SECONDS = 5;

    private final ControlLoop loop;
    private final ControlPorts ports;
    private final ControlMetrics metrics;
    private final ClusterLoad load;
    private int secondsSinceSample;

    ClusterSampler(ControlLoop loop, ControlPorts ports, ControlMetrics metrics, ClusterLoad load) {
        this.loop = loop;
        this.ports = ports;
        this.metrics = metrics;
        this.load = load;
    }

    /** Takes a sample if one is due. Called once per second. */
    void sampleIfDue(boolean leading) {
        secondsSinceSample++;
        if (secondsSinceSample < MAX_INTERVAL_SECONDS
                && secondsSinceSample * NODES_PER_SECOND < loop.state().nodes().size()) {
            return;
        }
        secondsSinceSample = 0;
        ClusterOverview overview = loop.overview(Clock.now());
        metrics.observe(overview, load);
        metrics.observe(loop.state().map());
        metrics.observeBackups(
                loop.state().maintenance().goodBackups(),
                loop.options().policies().backupMaxAgeMillis());
        load.observe(overview, loop.state().history(), leading, ports.transport());
    }
}
