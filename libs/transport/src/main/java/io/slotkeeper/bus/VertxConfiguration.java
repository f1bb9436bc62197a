package io.slotkeeper.bus;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.concurrent.Executors;

/**
 * Builds the Vert.x options: few threads for an agent, which shares its host with a Redis server, and more for a
 * coordinator.
 */
public final class VertxConfiguration {
    /** The blocked-thread check runs rarely, because it only logs a warning and each check wakes an idle process. */
    private static final long BLOCKED_CHECK_MILLIS = 5000;

    private VertxConfiguration() {}

    /**
     * Creates an instance with one event loop for agents. Its blocking tasks get as many threads as they need, because a task that hangs on
     * one server's process or disk must not delay those of another.
     */
    public static Vertx newAgentInstance() {
        return VertxBootstrap.create()
                .options(small())
                .executorServiceFactory((threads, _, _) -> Executors.newCachedThreadPool(threads))
                .init()
                .vertx();
    }

    /** Returns the options for the instance that runs the control connections and the control loop. */
    static VertxOptions ofControlConnections() {
        return small().setWorkerPoolSize(1).setInternalBlockingPoolSize(1);
    }

    private static VertxOptions small() {
        return withoutFiles().setEventLoopPoolSize(1);
    }

    /** Disables file caching. Nothing is served from files, and SIGKILL would leave the cache directory behind. */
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
        // Other members would look a name up on their event loops.
        String host = HostAddress.numeric(options.host());
        vertx.getEventBusOptions()
                .setHost(host)
                .setPort(options.eventBusPort())
                .setClusterPublicHost(host)
                .setConnectTimeout(1_000)
                .setReconnectAttempts(0);
        if (options.registry().isPresent()) {
            vertx.setMetricsOptions(new MicrometerMetricsOptions()
                    .setEnabled(true)
                    .setRegistryName(options.self().name()));
        }
        return vertx;
    }
}
