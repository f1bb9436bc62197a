package io.slotkeeper.agent.health;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** The agent's meters. Thread-safe. */
public final class AgentMetrics {
    /** Uses few fixed buckets, because every node has an agent and each command type has its own series. */
    private static final Duration[] BUCKETS = LongStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Counter heartbeats;
    private final Counter connections;
    private final Timer probes;

    /**
     * Registers the meters.
     *
     * @param nodeUp returns whether the node responds and is usable; called for every scrape, on the scraping thread
     */
    public AgentMetrics(MeterRegistry registry, BooleanSupplier nodeUp) {
        this.registry = registry;
        heartbeats = Counter.builder("slotkeeper.agent.heartbeats")
                .description("Heartbeats sent to the coordinators")
                .register(registry);
        connections = Counter.builder("slotkeeper.agent.connections")
                .description("Connections made to the node; all but the first are reconnects")
                .register(registry);
        probes = Timer.builder("slotkeeper.agent.probe")
                .description("Time the node takes to answer a probe")
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        Gauge.builder("slotkeeper.agent.node.up", () -> nodeUp.getAsBoolean() ? 1 : 0)
                .description("1 while the node answers and can be used")
                .register(registry);
    }

    /** Exports the number of saved lost writes that the operator has neither applied nor discarded. */
    public void trackLostWrites(LongSupplier unreviewed) {
        Gauge.builder("slotkeeper.agent.lost.writes", unreviewed::getAsLong)
                .description("Saved writes that a failover has lost, until they are applied or discarded")
                .register(registry);
    }

    /** Counts a heartbeat. */
    public void recordHeartbeat() {
        heartbeats.increment();
    }

    /** Counts a new connection to the node. */
    public void recordConnection() {
        connections.increment();
    }

    /** Records the round-trip time of a probe. */
    public void recordProbe(long nanos) {
        probes.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records the result and duration of a command. */
    public void recordCommand(CommandType type, CommandReply.Result result, long micros) {
        Timer.builder("slotkeeper.agent.commands")
                .description("Commands from the leader, by type and result")
                .serviceLevelObjectives(BUCKETS)
                .tag("order", type.name().toLowerCase(Locale.ROOT))
                .tag("result", result.name().toLowerCase(Locale.ROOT))
                .register(registry)
                .record(micros, TimeUnit.MICROSECONDS);
    }
}
