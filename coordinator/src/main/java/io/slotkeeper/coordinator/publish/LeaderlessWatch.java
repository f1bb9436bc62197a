package io.slotkeeper.coordinator.publish;

import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.MapEvidence;
import io.slotkeeper.core.overview.MapStanding;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link MapEvidence} while this coordinator has no leader, and passes the result to the publisher, where every
 * interface reads it. Confined to the event loop of its timer.
 */
public final class LeaderlessWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderlessWatch.class);
    private static final long INTERVAL_MILLIS = 250;

    /** A coordinator that has found a leader has not caught up yet. It trusts its map again after this time at most. */
    private static final long CATCH_UP_MILLIS = 5000;

    private final SlotMapPublisher publisher;
    private final Supplier<Future<ClusterOverview>> overviews;
    private Optional<MapEvidence> evidence = Optional.empty();
    private Future<?> running = Future.succeededFuture();
    private long leaderlessMillis;

    private LeaderlessWatch(SlotMapPublisher publisher, Supplier<Future<ClusterOverview>> overviews) {
        this.publisher = publisher;
        this.overviews = overviews;
    }

    /**
     * Starts the watch.
     *
     * @param overviews builds the status from this coordinator's own heartbeats
     * @return an action that stops the watch
     */
    public static Runnable start(Vertx vertx, SlotMapPublisher publisher, Supplier<Future<ClusterOverview>> overviews) {
        LeaderlessWatch watch = new LeaderlessWatch(publisher, overviews);
        long timer = vertx.setPeriodic(1, INTERVAL_MILLIS, tick -> watch.check());
        return () -> vertx.cancelTimer(timer);
    }

    private void check() {
        if (!running.isComplete()) {
            return;
        }
        if (!publisher.hasLeaderContact()) {
            leaderlessMillis = millis();
            evidence = evidence.or(() -> Optional.of(new MapEvidence()));
        } else if (publisher.standing().withheld().isEmpty() || millis() - leaderlessMillis > CATCH_UP_MILLIS) {
            evidence = Optional.empty();
            publisher.setStanding(MapStanding.SERVED);
        }
        evidence.ifPresent(judge -> running = overviews
                .get()
                .map(overview -> judge.judge(publisher.current(), overview.nodes(), millis()))
                .onSuccess(publisher::setStanding)
                .onFailure(e -> LOG.warn("Cannot compare the slot map with the agents' heartbeats", e)));
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
