package io.slotkeeper.coordinator.publish;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.AtomicLong;

/** The Micrometer metrics of slot map publishing. Thread-safe. */
public final class CoordinatorMetrics {
    final AtomicLong subscribers = new AtomicLong();
    private final AtomicLong bufferedBytes = new AtomicLong();
    final AtomicLong mapVersion = new AtomicLong();
    private final Counter changes;
    private final Counter snapshots;
    final Counter slowReaderSnapshots;
    final Counter channelFailures;
    final Counter channelDrops;
    final Timer publishTime;

    public CoordinatorMetrics(MeterRegistry registry) {
        gauge(registry, "slotkeeper.subscribers", "open slot map streams", subscribers);
        gauge(
                registry,
                "slotkeeper.subscribers.buffered.bytes",
                "bytes of frames that are queued for subscriber sockets",
                bufferedBytes);
        gauge(
                registry,
                "slotkeeper.map.version",
                "version of the slot map that this coordinator has published",
                mapVersion);
        changes = sent(registry, MapFrame.Type.CHANGE);
        snapshots = sent(registry, MapFrame.Type.SNAPSHOT);
        slowReaderSnapshots = Counter.builder("slotkeeper.slow.reader.snapshots")
                .description("snapshots that replaced the backlog of a slow reader")
                .register(registry);
        channelFailures = Counter.builder("slotkeeper.channel.failures")
                .description("failed attempts to publish a change on the Redis Pub/Sub channel")
                .register(registry);
        channelDrops = Counter.builder("slotkeeper.channel.dropped")
                .description("changes that were given up before they reached the Redis Pub/Sub channel")
                .register(registry);
        publishTime = Timer.builder("slotkeeper.publish")
                .description("time from applying a slot map change to writing it to the last subscriber socket")
                .publishPercentileHistogram()
                .register(registry);
    }

    private static void gauge(MeterRegistry registry, String name, String description, AtomicLong value) {
        Gauge.builder(name, value, AtomicLong::get).description(description).register(registry);
    }

    private static Counter sent(MeterRegistry registry, MapFrame.Type type) {
        return Counter.builder("slotkeeper.frames.sent")
                .description("frames written to subscriber sockets, by type")
                .tag("type", type.label())
                .register(registry);
    }

    void sending(MapFrame frame) {
        bufferedBytes.addAndGet(frame.bytes().length());
        (frame.type() == MapFrame.Type.CHANGE ? changes : snapshots).increment();
    }

    void flushed(MapFrame frame) {
        bufferedBytes.addAndGet(-frame.bytes().length());
    }
}
