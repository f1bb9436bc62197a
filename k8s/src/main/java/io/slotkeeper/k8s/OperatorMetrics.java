package io.slotkeeper.k8s;

import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.function.BooleanSupplier;

/** The metrics of the Kubernetes operator itself. Thread-safe. */
final class OperatorMetrics implements Metrics {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    OperatorMetrics(BooleanSupplier leads, BooleanSupplier watchesHealthy) {
        Gauge.builder("slotkeeper.operator.leader", () -> leads.getAsBoolean() ? 1 : 0)
                .description("1 if this instance reconciles the resources")
                .register(registry);
        Gauge.builder("slotkeeper.operator.watches.healthy", () -> watchesHealthy.getAsBoolean() ? 1 : 0)
                .description("1 if all watches of the API server are running")
                .register(registry);
    }

    @Override
    public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
        Timer.Sample sample = Timer.start(registry);
        String result = "error";
        try {
            T control = execution.execute();
            result = "success";
            return control;
        } finally {
            sample.stop(Timer.builder("slotkeeper.operator.reconciliation")
                    .description("Duration of reconciliations")
                    .tags("controller", execution.controllerName(), "result", result)
                    .register(registry));
        }
    }

    /** Returns the metrics in the text format of Prometheus. */
    String scrape() {
        return registry.scrape();
    }
}
