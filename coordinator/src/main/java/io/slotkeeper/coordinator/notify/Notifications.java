package io.slotkeeper.coordinator.notify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.coordinator.api.ApiJson;
import io.slotkeeper.coordinator.json.JsonText;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
    private static final long POLL_MILLIS = 500;
    private static final long OVERLAP_MILLIS = 15_000;
    private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PROGRAM_TIMEOUT = Duration.ofSeconds(30);
    /** The usual backoff before each retry. */
    public static final List<Long> BACKOFF_MILLIS = List.of(1_000L, 5_000L, 15_000L, 60_000L);

    private final NotifyOptions options;
    private final Supplier<ClusterState> state;
    private final BooleanSupplier isLeader;
    private final MeterRegistry registry;
    private final List<Long> backoffMillis;
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /** A destination for notifications. Calls block. */
    interface Delivery {
        /**
         * Makes one attempt to deliver a notification.
         *
         * @throws IOException if the delivery failed; the message contains no secret
         */
        void deliver(String json) throws IOException, InterruptedException;
    }

    /**
     * Creates the sender without starting it.
     *
     * @param state supplies the last applied state
     * @param backoffMillis the backoff before each retry
     */
    public Notifications(
            NotifyOptions options,
            Supplier<ClusterState> state,
            BooleanSupplier isLeader,
            MeterRegistry registry,
            List<Long> backoffMillis) {
        this.options = options;
        this.state = state;
        this.isLeader = isLeader;
        this.registry = registry;
        this.backoffMillis = backoffMillis;
        options.webhook().ifPresent(file -> deliveries.add(new Webhook(file, WEBHOOK_TIMEOUT)));
        options.command().ifPresent(file -> deliveries.add(new ProgramDelivery(file, PROGRAM_TIMEOUT)));
    }

    /** Starts one thread for each configured destination. */
    public void start() {
        for (Delivery delivery : deliveries) {
            // Register the counter now: an alert on its increase would miss the first loss otherwise.
            counter("lost");
            threads.add(Thread.ofPlatform().daemon().name("notifications").start(() -> run(delivery)));
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }

    private void run(Delivery delivery) {
        OptionalLong lastSequence = OptionalLong.empty();
        try {
            while (true) {
                // Each poll sends all events that were added since the previous poll.
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                if (isLeader.getAsBoolean()) {
                    lastSequence = OptionalLong.of(sendNewEvents(delivery, lastSequence));
                } else if (lastSequence.isPresent()) {
                    // Send the backlog after losing the leadership: events that waited for a slow destination may be
                    // too old for the next leader.
                    sendNewEvents(delivery, lastSequence);
                    lastSequence = OptionalLong.empty();
                }
            }
        } catch (InterruptedException e) {
            // The coordinator is shutting down.
        }
    }

    /**
     * Sends the events that were added since the last call.
     *
     * @param lastSequence the sequence number of the last processed event; empty if this coordinator has just become the leader
     * @return the sequence number of the newest event
     */
    private long sendNewEvents(Delivery delivery, OptionalLong lastSequence) throws InterruptedException {
        ClusterState now = state.get();
        long since = System.currentTimeMillis() - OVERLAP_MILLIS;
        long newest = lastSequence.orElse(0);
        for (HistoryEntry entry : now.history()) {
            boolean isNew = lastSequence.isEmpty() ? entry.atMillis() >= since : entry.sequence() > newest;
            if (isNew && options.codes().contains(entry.code())) {
                byte[] json = JsonText.write(describe(entry, now));
                deliver(delivery, entry, new String(json, StandardCharsets.UTF_8));
            }
            newest = Math.max(newest, entry.sequence());
        }
        return newest;
    }

    private static ObjectNode describe(HistoryEntry entry, ClusterState state) {
        ObjectNode json = ApiJson.historyEntry(entry).put("cluster", state.clusterId());
        return ApiJson.hasGroups(state) && !entry.shard().isEmpty() ? json.put("group", entry.shard()) : json;
    }

    private void deliver(Delivery delivery, HistoryEntry entry, String json) throws InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                delivery.deliver(json);
                counter("delivered").increment();
                return;
            } catch (IOException | IllegalArgumentException e) {
                if (attempt == backoffMillis.size()) {
                    LOG.warn(
                            "Dropped notification {} after {} attempts: {}", entry.code(), attempt + 1, e.getMessage());
                    counter("lost").increment();
                    return;
                }
                LOG.info("Could not deliver notification {}, and will retry: {}", entry.code(), e.getMessage());
                // Back off, so that the receiver has time to recover.
                TimeUnit.MILLISECONDS.sleep(backoffMillis.get(attempt));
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
