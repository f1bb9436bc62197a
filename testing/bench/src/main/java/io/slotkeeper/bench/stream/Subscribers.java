package io.slotkeeper.bench.stream;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.Disposable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Many WebSocket clients of the slot stream. Each must receive every version once and in order; anything else is a
 * fault. Thread-safe.
 */
public final class Subscribers implements Disposable {
    private static final int EVENT_LOOPS = 2;
    private static final long JOIN_SECONDS = 120;
    private static final long CLOSE_SECONDS = 20;
    private static final int FAULTS_KEPT = 5;

    private final int size;
    private final Vertx vertx;
    private final Map<Long, VersionArrivals> arrivals = new ConcurrentHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final AtomicInteger connected = new AtomicInteger();
    private int faultCount;
    private volatile boolean closing;

    private Subscribers(int size) {
        this.size = size;
        this.vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(EVENT_LOOPS));
    }

    /**
     * Connects all subscribers and waits for their first frames.
     *
     * @param since the version that they already have; if empty, each receives a snapshot
     * @throws BenchFailure if a subscriber cannot connect
     */
    public static Subscribers connect(List<URI> coordinators, OptionalLong since, int size) {
        Subscribers subscribers = new Subscribers(size);
        AtomicInteger places = new AtomicInteger();
        try {
            subscribers
                    .vertx
                    .deployVerticle(
                            () -> new SubscriberVerticle(
                                    subscribers, coordinators, since, share(size, places.getAndIncrement())),
                            new DeploymentOptions().setInstances(EVENT_LOOPS))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(JOIN_SECONDS, TimeUnit.SECONDS);
            return subscribers;
        } catch (ExecutionException | TimeoutException e) {
            subscribers.close();
            throw new BenchFailure("Not all of " + size + " subscribers could connect: " + e + ".", e);
        } catch (InterruptedException e) {
            subscribers.close();
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        }
    }

    private static int share(int size, int place) {
        return size / EVENT_LOOPS + (place < size % EVENT_LOOPS ? 1 : 0);
    }

    /** Returns the index of the next subscriber to connect, from 0. */
    int nextIndex() {
        return connected.getAndIncrement();
    }

    /** Records that a subscriber has received a version. */
    void onArrival(long version, long nanos) {
        arrivals.computeIfAbsent(version, v -> new VersionArrivals(size)).add(nanos);
    }

    /** Records a fault. */
    synchronized void addFault(String text) {
        if (!closing) {
            faultCount++;
            if (faults.size() < FAULTS_KEPT) {
                faults.add(text);
            }
        }
    }

    /** Returns the first few faults, one sentence each. */
    synchronized List<String> faults() {
        return List.copyOf(faults);
    }

    /** Returns the total number of faults. */
    public synchronized int faultCount() {
        return faultCount;
    }

    /**
     * Waits until all subscribers have received a version.
     *
     * @return the arrival times, which this object then discards
     * @throws BenchFailure on timeout
     */
    VersionArrivals await(long version, long timeoutMillis) {
        VersionArrivals wanted = arrivals.computeIfAbsent(version, v -> new VersionArrivals(size));
        try {
            if (!wanted.awaitAll(timeoutMillis)) {
                throw new BenchFailure(wanted.missing() + " of " + size + " subscribers do not have version " + version
                        + " after " + timeoutMillis + " ms. " + String.join(" ", faults()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        }
        arrivals.remove(version);
        return wanted;
    }

    /**
     * Waits until all subscribers have received a version, and returns the {@link System#nanoTime()} of the last
     * arrival.
     */
    public long awaitLast(long version, Duration timeout) {
        return await(version, timeout.toMillis()).sorted().get(size - 1);
    }

    public int size() {
        return size;
    }

    @Override
    public void close() {
        closing = true;
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The process is about to exit, which closes its sockets.
            return;
        }
    }
}
