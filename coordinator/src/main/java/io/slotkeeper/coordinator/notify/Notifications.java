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
 * Sends notifications for history events, in order, while this coordinator is the leader. Each destination has its own
 * thread, so a destination that is down does not delay the others. The history serves as the queue, and nothing else is
 * stored.
 *
 * <p>A new leader also sends the events of the last few seconds before its term, because the previous leader may have
 * died before sending them. An event can therefore be delivered twice. Duplicates have the same cluster and sequence
 * number.
 */
public final class Notifications implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifications.class);
    private static final long LOOK_MILLIS = 500;
    private static final long OVERLAP_MILLIS = 15_000;
    /** The backoff before each retry. */
    private static final List<Long> PAUSES_MILLIS = List.of(1_000L, 5_000L, 15_000L, 60_000L);

    private final NotifyOptions options;
    private final Supplier<ClusterState> state;
    private final BooleanSupplier leads;
    private final MeterRegistry registry;
    private final List<Long> pauses;
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
     * Creates the sender without starting it.
     *
     * @param state supplies the last applied state
     * @param leads whether this coordinator is the leader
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

    /** Starts one thread for each configured destination. */
    public void start() {
        for (Delivery delivery : deliveries) {
            // Register the counter now: an alert on its increase would miss the first loss otherwise.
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
                // Each poll sends all events that were added since the previous poll.
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                if (leads.getAsBoolean()) {
                    told = OptionalLong.of(tellNews(delivery, told));
                } else if (told.isPresent()) {
                    // Send the backlog after losing the leadership: events that waited for a slow destination may be
                    // too old for the next leader.
                    tellNews(delivery, told);
                    told = OptionalLong.empty();
                }
            }
        } catch (InterruptedException e) {
            // The coordinator is shutting down.
        }
    }

    /**
     * Sends the events that were added since the last call.
     *
     * @param told the sequence number of the last processed event; empty if this coordinator has just become the leader
     * @return the sequence number of the newest event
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
                    LOG.warn("Dropped notification {} after {} attempts: {}", entry.code(), attempt + 1, e.getMessage());
                    counter("lost").increment();
                    return;
                }
                LOG.info("Could not deliver notification {}, and will retry: {}", entry.code(), e.getMessage());
                // Back off, so that the receiver has time to recover.
                TimeUnit.MILLISECONDS.sleep(pauses.get(attempt));
            }
        }
    }

    private Counter counter(String outcome) {
        return Counter.builder("slotkeeper.notifications")
                .description("notifications of history events for the webhook or the command, by outcome")
                .tag("outcome", outcome)
                .register(registry);
    }
}
