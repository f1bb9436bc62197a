package io.slotkeeper.cli.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Configures logging for every command: to standard error, at INFO for Slotkeeper and WARN for libraries.
 *
 * <p>This is code instead of a {@code logback.xml}, which would make each process load an XML parser and about 500
 * classes. A user's own configuration takes precedence: a {@code logback.xml} on the class path, or
 * {@code -Dlogback.configurationFile}.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final Map<String, Level> LEVELS = Map.ofEntries(
            Map.entry(Logger.ROOT_LOGGER_NAME, Level.WARN),
            Map.entry("io.slotkeeper", Level.INFO),
            // Slotkeeper logs departed members itself. Hazelcast would log hundreds of lines for each.
            Map.entry("com.hazelcast", Level.ERROR),
            // Hazelcast logs under the name of this subclass.
            Map.entry("io.slotkeeper.bus.BackoffJoiner", Level.ERROR),
            Map.entry("io.vertx.core.eventbus.impl.clustered", Level.ERROR),
            // Operations that fail when a member dies during a join are retried, and Slotkeeper logs the outcome.
            Map.entry("com.hazelcast.internal.cluster.impl.operations", Level.OFF),
            Map.entry("io.vertx.core.impl.VertxImpl", Level.OFF),
            // "Connection reset" means that a peer died. The code that uses the connection handles that.
            Map.entry("io.vertx.core.net.impl.ConnectionBase", Level.OFF),
            Map.entry("io.vertx.redis.client.impl.RedisConnectionManager", Level.OFF),
            // "Failed to register an accepted channel" means that a client connected while this process was stopping.
            Map.entry("io.netty.bootstrap.ServerBootstrap", Level.ERROR),
            // Jedis logs a stack trace for each pooled connection to a server that a benchmark has killed.
            Map.entry("redis.clients.jedis.ConnectionFactory", Level.ERROR),
            Map.entry("org.apache.ratis.grpc.server", Level.ERROR),
            // Vert.x registers its gauges again for every consumer, backed by the same counter. Micrometer warns about
            // the duplicates.
            Map.entry("io.micrometer.core.instrument.MeterRegistry", Level.ERROR));

    @Override
    public ExecutionStatus configure(LoggerContext logs) {
        if (hasUserConfiguration()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        LogWriter console = new LogWriter(LogLine.encoder(logs), line -> {
            System.err.write(line, 0, line.length);
            System.err.flush();
        });
        console.setContext(logs);
        console.setName("console");
        console.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(console);
        LEVELS.forEach((name, level) -> logs.getLogger(name).setLevel(level));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static boolean hasUserConfiguration() {
        ClassLoader classes = LogConfigurator.class.getClassLoader();
        return System.getProperty("logback.configurationFile") != null
                || Stream.of("logback-test.xml", "logback.xml").anyMatch(file -> classes.getResource(file) != null);
    }
}
