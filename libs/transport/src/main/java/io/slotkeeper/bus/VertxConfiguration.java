package io.slotkeeper.bus;

import io.vertx.core.VertxOptions;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.micrometer.MicrometerMetricsOptions;

/** Vert.x's settings: few threads beside a Redis node, some more in a coordinator. Stateless. */
final class VertxConfiguration {
    /** It only warns of a thread that is stuck, and each look wakes a process at rest. */
    private static final long BLOCKED_CHECK_MILLIS = 5000;

    private VertxConfiguration() {}

    static VertxOptions ofAgent() {
        return small().setWorkerPoolSize(2).setInternalBlockingPoolSize(2);
    }

    /** For lines and the control loop. */
    static VertxOptions ofLines() {
        return small().setWorkerPoolSize(1).setInternalBlockingPoolSize(1);
    }

    private static VertxOptions small() {
        return withoutFiles().setEventLoopPoolSize(1);
    }

    /** Nothing here is served from files: no cache directory that a SIGKILL would leave behind. */
    private static VertxOptions withoutFiles() {
        VertxOptions vertx = new VertxOptions().setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS);
        vertx.getFileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
        return vertx;
    }

    static VertxOptions ofCoordinator(BusOptions options) {
        VertxOptions vertx = withoutFiles()
                .setEventLoopPoolSize(Math.max(2, Runtime.getRuntime().availableProcessors()))
                .setWorkerPoolSize(8)
                .setInternalBlockingPoolSize(8);
        vertx.getEventBusOptions()
                .setHost(options.host())
                .setPort(options.eventBusPort())
                .setClusterPublicHost(options.host())
                .setConnectTimeout(1_000)
                .setReconnectAttempts(0);
        return vertx;
    }

    static MetricsOptions metrics(String name) {
        return new MicrometerMetricsOptions().setEnabled(true).setRegistryName(name);
    }
}
