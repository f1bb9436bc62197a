package io.slotkeeper.bench.failover;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.cli.stream.SlotMapFollower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.HostAndPort;

/**
 * Subscribes to the WebSocket stream on its own thread, from {@link #start} to {@link #close}. It checks that every
 * frame increases the version by one. Thread-safe.
 */
public final class StreamWatch implements AutoCloseable {
    /** The timeout is long because a coordinator limited to a twentieth of a core may still be warming up. */
    private static final Duration FIRST_FRAME_TIMEOUT = Duration.ofMinutes(1);

    private static final long END_SECONDS = 5;

    private final SlotMapFollower stream;
    private final Thread thread;
    private final List<Frame> frames = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private volatile boolean stopped;

    private record Frame(long arrivedNanos, JsonNode json) {
        boolean replaces(HostAndPort killed) {
            return Json.elements(json.path("shards"))
                    .anyMatch(shard -> !isAt(shard.path("primary"), killed)
                            && Json.elements(shard.path("replicas")).anyMatch(replica -> isAt(replica, killed)));
        }

        private static boolean isAt(JsonNode node, HostAndPort address) {
            return Json.address(node).equals(address.toString());
        }
    }

    private StreamWatch(CoordinatorClient client) {
        stream = new SlotMapFollower(client, -1, this::addFault);
        thread = new Thread(this::follow, "bench-stream");
        thread.setDaemon(true);
    }

    /** Subscribes and waits for the snapshot. */
    public static StreamWatch start(CoordinatorClient client) {
        StreamWatch watch = new StreamWatch(client);
        watch.thread.start();
        Polls.until(
                () -> watch.count() > 0 ? Optional.empty() : Optional.of("waiting for the first frame"),
                "slot stream",
                FIRST_FRAME_TIMEOUT);
        return watch;
    }

    /**
     * Returns the delay until the first change frame that replaces a node as its shard's primary.
     *
     * @param sinceNanos the start of the delay, from {@link System#nanoTime()}
     * @return nanoseconds; empty if no such frame has arrived
     */
    synchronized Optional<Long> changeAfter(long sinceNanos, HostAndPort killed) {
        return frames.stream()
                .filter(frame -> frame.arrivedNanos() - sinceNanos > 0 && frame.replaces(killed))
                .map(frame -> frame.arrivedNanos() - sinceNanos)
                .findFirst();
    }

    /** Returns the number of frames, including the snapshot. */
    public synchronized int count() {
        return frames.size();
    }

    /** Returns the latest version received. */
    public synchronized long version() {
        return frames.isEmpty() ? -1 : versionOf(frames.get(frames.size() - 1));
    }

    /** Returns one sentence for each gap, duplicate, additional snapshot or lost connection. A clean run has none. */
    public synchronized List<String> faults() {
        return List.copyOf(faults);
    }

    @Override
    public void close() {
        stopped = true;
        try {
            TimeUnit.SECONDS.timedJoin(thread, END_SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow() {
        try {
            stream.follow((json, text) -> onFrame(new Frame(System.nanoTime(), json)), () -> stopped);
        } catch (RuntimeException e) {
            addFault("the stream ended: " + e.getMessage());
        }
    }

    private synchronized void onFrame(Frame frame) {
        if (!frames.isEmpty()) {
            check(version(), frame);
        }
        frames.add(frame);
    }

    private void check(long before, Frame frame) {
        String type = Json.text(frame.json().path("type"));
        if (!type.equals("change")) {
            addFault("a " + type + " of version " + versionOf(frame) + " came after version " + before);
        } else if (versionOf(frame) != before + 1) {
            addFault("version " + versionOf(frame) + " came after version " + before);
        }
    }

    private static long versionOf(Frame frame) {
        return frame.json().path("version").asLong(-1);
    }

    private synchronized void addFault(String text) {
        if (!stopped) {
            faults.add(text);
        }
    }
}
