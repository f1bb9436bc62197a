package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.testkit.RedisProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** Checks that subscribers of the slot map see every version exactly once, however often they reconnect. */
@OnSharedCluster
class StreamIT {
    private static final int PROMOTIONS = 50;
    private static final int FAILOVER_EVERY = 10;

    @Test
    void aReaderThatReconnectsWithSinceSeesEveryVersionOnce(SystemCluster cluster) {
        long first = cluster.version();
        AtomicBoolean stopped = new AtomicBoolean();
        CompletableFuture<List<JsonNode>> reader =
                CompletableFuture.supplyAsync(() -> readWithReconnects(cluster, first, stopped));
        try (FrameRecorder steady = cluster.stream()) {
            for (int i = 0; i < PROMOTIONS; i++) {
                String shard = "s" + (1 + i % 3);
                if (i % FAILOVER_EVERY == 0) {
                    Promote.byFailover(cluster.rest(), shard);
                } else {
                    Promote.bySwitchover(cluster.rest(), shard);
                }
            }
            cluster.awaitHealthy();
            long last = cluster.version();
            steady.await("version " + last, SystemCluster.SOON, f -> FrameRecorder.versionOf(f) == last);
            stopped.set(true);
            List<JsonNode> pieces = reader.join();
            assertThat(last).isGreaterThanOrEqualTo(first + 2 * PROMOTIONS);
            steady.assertGapFree();
            FrameRecorder.assertGapFree(pieces);
            assertThat(FrameRecorder.versionOf(pieces.get(0))).isEqualTo(first + 1);
            assertThat(FrameRecorder.versionOf(pieces.get(pieces.size() - 1))).isEqualTo(last);
            assertThat(pieces)
                    .as("both readers see the same")
                    .isEqualTo(steady.frames().stream()
                            .filter(frame -> FrameRecorder.versionOf(frame) > first)
                            .toList());
        } finally {
            stopped.set(true);
        }
    }

    /**
     * Reads the stream, and reconnects with {@code since} after every few frames. Once stopped, reads on to the current
     * version.
     */
    private static List<JsonNode> readWithReconnects(SystemCluster cluster, long since, AtomicBoolean stopped) {
        List<JsonNode> all = new ArrayList<>();
        long version = since;
        int connections = 0;
        while (!stopped.get() || version < cluster.version()) {
            int wanted = 1 + connections++ % 3;
            try (FrameRecorder piece = FrameRecorder.since(cluster.httpPort(), version)) {
                Await.until(
                        SystemCluster.SOON, () -> "frames", () -> piece.frames().size() >= wanted || stopped.get());
                List<JsonNode> frames = piece.frames();
                all.addAll(frames);
                version = frames.isEmpty() ? version : FrameRecorder.versionOf(frames.get(frames.size() - 1));
            }
        }
        System.out.println("Read " + all.size() + " frames over " + connections + " connections");
        return all;
    }

    @Test
    void anUnchangedMapIsNotSentAgain(SystemCluster cluster) {
        Rest.Response full = cluster.rest().exchange("/v1/slots");
        String tag = full.headers().firstValue("ETag").orElseThrow();
        assertThat(tag).isEqualTo("\"" + full.body().path("version").asLong() + "\"");
        Rest.Response same = cluster.rest().exchange("/v1/slots", "If-None-Match", tag);
        assertThat(same.status()).isEqualTo(304);
        assertThat(same.body()).isNull();

        Promote.bySwitchover(cluster.rest(), "s1");
        Rest.Response changed = cluster.rest().exchange("/v1/slots", "If-None-Match", tag);
        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.body().path("version").asLong())
                .isGreaterThan(full.body().path("version").asLong());
        assertThat(changed.headers().firstValue("ETag"))
                .isPresent()
                .isNotEqualTo(full.headers().firstValue("ETag"));
    }

    /**
     * Changes reach uninvolved nodes too, because the servers propagate PUBLISH. On a node with paused writes PUBLISH
     * blocks, but the agent must still run commands.
     */
    @Test
    void changesAreOnTheChannelOfEveryNode(SystemCluster cluster) throws InterruptedException {
        List<JsonNode> received = new CopyOnWriteArrayList<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
                received.add(Json.parse(message));
            }
        };
        try (FrameRecorder stream = cluster.stream();
                Jedis redis = cluster.jedis(
                        cluster.server(cluster.replicas("s3").get(0)).address())) {
            Thread reader = new Thread(() -> redis.subscribe(listener, "__slotkeeper__:slots"));
            reader.start();
            Await.until(SystemCluster.SOON, () -> "the subscription", listener::isSubscribed);
            long before = cluster.version();
            cluster.server(cluster.primary("s2")).kill9();
            cluster.heal();
            try (RedisProbe publisher = cluster.probe(cluster.primary("s1"))) {
                publisher.command("CLIENT", "PAUSE", "60000", "WRITE");
            }
            Promote.bySwitchover(cluster.rest(), "s2");
            Promote.bySwitchover(cluster.rest(), "s1");
            long last = cluster.version();
            Await.until(
                    SystemCluster.SOON,
                    received::toString,
                    () -> received.stream().anyMatch(frame -> FrameRecorder.versionOf(frame) == last));
            stream.await("version " + last, SystemCluster.SOON, f -> FrameRecorder.versionOf(f) == last);
            assertThat(received)
                    .containsSubsequence(stream.frames().stream()
                            .filter(frame ->
                                    FrameRecorder.versionOf(frame) > before && FrameRecorder.versionOf(frame) <= last)
                            .toList());
            listener.unsubscribe();
            reader.join();
        }
    }
}
