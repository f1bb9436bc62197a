package io.slotkeeper.coordinator.notify;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.coordinator.api.ApiJson;
import io.slotkeeper.coordinator.json.JsonText;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.HistoryEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells of entries of the history while this coordinator leads, in their order. Each delivery has a thread of its own, so one that is down holds up no other. The history is the queue: nothing
 * else is kept. A new leader begins some seconds before its time, since its predecessor may have died with the news; so an entry may be told twice, and has the
 * same cluster and sequence then.
 */
public final class Notifications implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifications.class);
    private static final long LOOK_MILLIS = 500;
    private static final long OVERLAP_MILLIS = 15_000;
    /** Before each further attempt. */
    private static final List<Long> PAUSES_MILLIS = List.of(1_000L, 5_000L, 15_000L, 60_000L);

    private final NotifyOptions options;
    private final Supplier<ClusterState> state;
    private final BooleanSupplier leads;
    private final MeterRegistry registry;
    private final List<Long> pauses;
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
     * Tells nobody yet.
     *
     * @param state as applied last
     * @param leads whether this coordinator leads
     */
    public Notifications(
            NotifyOptions options, Supplier<ClusterState> state, BooleanSupplier leads, MeterRegistry registry) {
        this(options, state, leads, registry, PAUSES_MILLIS);
    }

    Notifications(
            NotifyOptions options,
            Supplier<ClusterState> state,
            BooleanSupplier leads,
            MeterRegistry registry,
            List<Long> pauses) {
        this.options = options;
        this.state = state;
        this.leads = leads;
        this.registry = registry;
        this.pauses = pauses;
        options.webhook().map(Webhook::new).ifPresent(deliveries::add);
        options.command().map(Program::new).ifPresent(deliveries::add);
    }

    /** Begins, if there is anybody to tell. */
    public void start() {
        for (Delivery delivery : deliveries) {
            // An alert on an increase misses the first loss unless the counter was there before.
            counter("lost");
            Thread thread = new Thread(() -> run(delivery), "notifications");
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }

    private void run(Delivery delivery) {
        OptionalLong told = OptionalLong.empty();
        try {
            while (true) {
                // The rhythm of messages: one look tells of all that has come since the last.
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                if (leads.getAsBoolean()) {
                    told = OptionalLong.of(tellNews(delivery, told));
                } else if (told.isPresent()) {
                    // What has waited for a slow delivery may be too old for the next leader.
                    tellNews(delivery, told);
                    told = OptionalLong.empty();
                }
            }
        } catch (InterruptedException e) {
            // The coordinator ends.
        }
    }

    /**
     * Tells what has come since.
     *
     * @param told the newest entry that was looked at; empty when this coordinator has just begun to lead
     * @return the newest one now
     */
    private long tellNews(Delivery delivery, OptionalLong told) throws InterruptedException {
        ClusterState now = state.get();
        long since = System.currentTimeMillis() - OVERLAP_MILLIS;
        long newest = told.orElse(0);
        for (HistoryEntry entry : now.history()) {
            boolean news = told.isEmpty() ? entry.atMillis() >= since : entry.sequence() > newest;
            if (news && options.codes().contains(entry.code())) {
                byte[] json = JsonText.write(ApiJson.historyEntry(entry).put("cluster", now.clusterId()));
                deliver(delivery, entry, new String(json, StandardCharsets.UTF_8));
            }
            newest = Math.max(newest, entry.sequence());
        }
        return newest;
    }

    private void deliver(Delivery delivery, HistoryEntry entry, String json) throws InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                delivery.deliver(json);
                counter("delivered").increment();
                return;
            } catch (IOException | IllegalArgumentException e) {
                if (attempt == pauses.size()) {
                    LOG.warn("{} of the history was told to nobody: {}", entry.code(), e.getMessage());
                    counter("lost").increment();
                    return;
                }
                LOG.info("{} of the history will be told again: {}", entry.code(), e.getMessage());
                // Whoever takes the messages may be back by then.
                TimeUnit.MILLISECONDS.sleep(pauses.get(attempt));
            }
        }
    }

    private Counter counter(String outcome) {
        return Counter.builder("slotkeeper.notifications")
                .description("entries of the history that were told to the webhook or the command")
                .tag("outcome", outcome)
                .register(registry);
    }
}
