package io.slotkeeper.coordinator.publish;

import io.vertx.core.Context;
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
    private static final int SLICE = 128;
    /**
     * How long a subscriber may stay ahead. A follower can receive a change slightly later than the leader's
     * subscribers do.
     */
    private static final long CATCH_UP_MILLIS = 1_000;

    private final Context context;
    private final FrameSource source;
    private final CoordinatorMetrics metrics;
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private final Queue<Publication> waiting = new ArrayDeque<>();
    private final long pingTimer;
    private boolean passRunning;

    SubscriberGroup(Context context, FrameSource source, CoordinatorMetrics metrics, long pingMillis) {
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
        metrics.subscribed();
        socket.closeHandler(closed -> {
            subscribers.remove(subscriber);
            metrics.unsubscribed();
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

    /** Sends new changes to all subscribers. May be called from any thread. */
    void wake(Publication publication) {
        context.runOnContext(woken -> {
            waiting.add(publication);
            if (!passRunning) {
                pass();
            }
        });
    }

    private void pass() {
        passRunning = true;
        List<Publication> publications = List.copyOf(waiting);
        waiting.clear();
        slice(new ArrayList<>(subscribers), 0, publications);
    }

    private void slice(List<Subscriber> all, int from, List<Publication> publications) {
        int end = Math.min(all.size(), from + SLICE);
        all.subList(from, end).forEach(Subscriber::advance);
        if (end < all.size()) {
            context.runOnContext(later -> slice(all, end, publications));
            return;
        }
        publications.forEach(Publication::groupServed);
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
