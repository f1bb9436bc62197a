package io.slotkeeper.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingClient;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Publishes the state of the slot map and the client's retries as Micrometer meters. */
final class SlotkeeperMetrics implements MeterBinder, AutoCloseable {
    private final SlotMapSubscription slots;

    /**
     * Empty if the application has its own connection factory. The factory is not injected, because Lettuce's own
     * metrics make it depend on the registry.
     */
    private final Optional<ConnectionFactoryReplacer> replacer;

    private final AtomicLong primaryChanges = new AtomicLong();
    private final Consumer<SlotMap> mapListener = this::countPrimaryChanges;
    private volatile SlotMap previous;

    SlotkeeperMetrics(SlotMapSubscription slots, Optional<ConnectionFactoryReplacer> replacer) {
        this.slots = slots;
        this.replacer = replacer;
        this.previous = slots.map();
        slots.addListener(mapListener);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("slotkeeper.coordinator.connected", () -> slots.live() ? 1 : 0)
                .description("1 while a coordinator pushes the slot map, otherwise 0")
                .register(registry);
        Gauge.builder("slotkeeper.map.version", () -> slots.map().version())
                .description("The version of the latest slot map")
                .register(registry);
        Gauge.builder("slotkeeper.shards", () -> slots.map().shards().size())
                .description("The number of shards")
                .register(registry);
        Gauge.builder("slotkeeper.nodes.down", this::downNodes)
                .description("The number of nodes that are down")
                .register(registry);
        FunctionCounter.builder("slotkeeper.primary.changes", primaryChanges, AtomicLong::get)
                .description("Failovers and switchovers that this application has seen")
                .register(registry);
        bindClientCounter(
                registry,
                "slotkeeper.commands.retries",
                "Retries after a transient error or a failed connection",
                FollowingClient::retryCount);
        bindClientCounter(
                registry,
                "slotkeeper.commands.outcome.unknown",
                "Commands that failed although they may have run",
                FollowingClient::unknownOutcomeCount);
    }

    private void bindClientCounter(
            MeterRegistry registry, String name, String description, ToDoubleFunction<FollowingClient> count) {
        replacer.ifPresent(source -> FunctionCounter.builder(
                        name,
                        source,
                        current -> current.client().map(count::applyAsDouble).orElse(0.0))
                .description(description)
                .register(registry));
    }

    private int downNodes() {
        return slots.map().shards().stream()
                .mapToInt(shard -> shard.downNodes().size())
                .sum();
    }

    private void countPrimaryChanges(SlotMap map) {
        SlotMap before = previous;
        previous = map;
        primaryChanges.addAndGet(map.shards().stream()
                .filter(shard -> hasNewPrimary(shard, before))
                .count());
    }

    private static boolean hasNewPrimary(Shard shard, SlotMap before) {
        return before.shard(shard.id())
                .flatMap(Shard::primary)
                .flatMap(former ->
                        shard.primary().filter(primary -> !primary.id().equals(former.id())))
                .isPresent();
    }

    @Override
    public void close() {
        slots.removeListener(mapListener);
    }
}
