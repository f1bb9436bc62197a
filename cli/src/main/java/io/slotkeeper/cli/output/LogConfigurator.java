package io.slotkeeper.cli.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The log of every command: to standard error, warnings of others and what our own parts tell. A file would do as well, but then each process
 * loads an XML parser and some 500 classes to read it. Whoever brings a configuration of his own (a {@code logback.xml} on the class path,
 * {@code -Dlogback.configurationFile}) gets that one.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final Map<String, Level> LEVELS = Map.ofEntries(
            Map.entry(Logger.ROOT_LOGGER_NAME, Level.WARN),
            Map.entry("io.slotkeeper", Level.INFO),
            // A member that leaves is told by our own log; theirs has hundreds of lines about it.
            Map.entry("com.hazelcast", Level.ERROR),
            // Hazelcast writes under the name of this subclass.
            Map.entry("io.slotkeeper.bus.PatientJoiner", Level.ERROR),
            Map.entry("io.vertx.core.eventbus.impl.clustered", Level.ERROR),
            // What fails when a member dies in the middle of a join is tried again; what becomes of it stands in our
            // own log.
            Map.entry("com.hazelcast.internal.cluster.impl.operations", Level.OFF),
            Map.entry("io.vertx.core.impl.VertxImpl", Level.OFF),
            // "Connection reset": a peer died. Whoever used the connection knows what that means.
            Map.entry("io.vertx.core.net.impl.ConnectionBase", Level.OFF),
            Map.entry("io.vertx.redis.client.impl.RedisConnectionManager", Level.OFF),
            // "Failed to register an accepted channel": somebody connected in the moment in which this process stopped.
            Map.entry("io.netty.bootstrap.ServerBootstrap", Level.ERROR),
            Map.entry("org.apache.ratis.grpc.server", Level.ERROR),
            // Vert.x registers its gauges anew with every consumer, around one counter; Micrometer warns of the second
            // time.
            Map.entry("io.micrometer.core.instrument.MeterRegistry", Level.ERROR));

    @Override
    public ExecutionStatus configure(LoggerContext logs) {
        if (hasOther()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(logs);
        console.setName("console");
        console.setTarget("System.err");
        console.setEncoder(LogLine.encoder(logs));
        console.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(console);
        LEVELS.forEach((name, level) -> logs.getLogger(name).setLevel(level));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static boolean hasOther() {
        ClassLoader classes = LogConfigurator.class.getClassLoader();
        return System.getProperty("logback.configurationFile") != null
                || Stream.of("logback-test.xml", "logback.xml").anyMatch(file -> classes.getResource(file) != null);
    }
}
