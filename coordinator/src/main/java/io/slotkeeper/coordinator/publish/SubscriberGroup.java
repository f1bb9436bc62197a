package io.slotkeeper.coordinator.publish;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.ServerWebSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;

/**
 * Serves the subscribers of one event loop. All methods except {@link #wake} and {@link #onLeaderContactLost} must be called on
 * that loop.
 *
 * <p>A pass over the subscribers is split into slices, so that pings, new connections and requests are handled in
 * between. A change that arrives during a pass is sent right away to the subscribers not yet visited. Another pass
 * follows for the rest.
 */
public final class SubscriberGroup {
    static final long PING_MILLIS = 10_000;

    private static final int SLICE = 128;
    /**
     * How long a subscriber may stay ahead. A follower can receive a change slightly later than the leader's
     * subscribers do.
     */
    private static final long CATCH_UP_MILLIS = 1_000;

    private final Context context;
    private final SlotMapPublisher source;
    private final CoordinatorMetrics metrics;
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private final Queue<Promise<Void>> waiting = new ArrayDeque<>();
    private final long pingTimer;
    private boolean passRunning;

    SubscriberGroup(Context context, SlotMapPublisher source, CoordinatorMetrics metrics, long pingMillis) {
        this.context = context;
        this.source = source;
        this.metrics = metrics;
        pingTimer = context.owner()
                .setPeriodic(pingMillis, timer -> List.copyOf(subscribers).forEach(Subscriber::ping));
    }

    /**
     * Starts serving an accepted WebSocket.
     *
     * @param since the version that the client has; empty if it has none
     */
    public void add(ServerWebSocket socket, OptionalLong since) {
        Subscriber subscriber = new Subscriber(socket, source, metrics);
        subscribers.add(subscriber);
        metrics.subscribers.incrementAndGet();
        socket.closeHandler(closed -> {
            subscribers.remove(subscriber);
            metrics.subscribers.decrementAndGet();
        });
        subscriber.open(since);
        if (!hasLeaderContact()) {
            subscriber.closeWithoutLeader();
        } else if (subscriber.isAhead()) {
            context.owner().setTimer(CATCH_UP_MILLIS, timer -> {
                if (subscribers.contains(subscriber) && subscriber.isAhead()) {
                    subscriber.closeAsAhead();
                }
            });
        }
    }

    /**
     * Returns whether this coordinator is in contact with a leader. If not, a new subscriber gets the known map and is
     * then disconnected.
     */
    public boolean hasLeaderContact() {
        return source.hasLeaderContact();
    }

    /** Closes all streams, so that the clients switch to other coordinators. May be called from any thread. */
    void onLeaderContactLost() {
        context.runOnContext(lost -> List.copyOf(subscribers).forEach(Subscriber::closeWithoutLeader));
    }

    /** Sends new changes to all subscribers. May be called from any thread; the future completes on this event loop. */
    Future<Void> wake() {
        Promise<Void> publication = Promise.promise();
        context.runOnContext(woken -> {
            waiting.add(publication);
            if (!passRunning) {
                pass();
            }
        });
        return publication.future();
    }

    private void pass() {
        passRunning = true;
        List<Promise<Void>> publications = List.copyOf(waiting);
        waiting.clear();
        slice(new ArrayList<>(subscribers), 0, publications);
    }

    private void slice(List<Subscriber> all, int from, List<Promise<Void>> publications) {
        int end = Math.min(all.size(), from + SLICE);
        all.subList(from, end).forEach(Subscriber::advance);
        if (end < all.size()) {
            context.runOnContext(later -> slice(all, end, publications));
            return;
        }
        publications.forEach(Promise::complete);
        passRunning = false;
        if (!waiting.isEmpty()) {
            pass();
        }
    }

    void close() {
        context.owner().cancelTimer(pingTimer);
        List.copyOf(subscribers).forEach(Subscriber::closeOnShutdown);
    }
}
