package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.vertx.core.http.ServerWebSocket;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlotMapSubscriptionTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @Test
    void findsTheNodesOfAKeyAndFollowsChanges() throws Exception {
        try (StreamServer server = new StreamServer();
                SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(server.address()))) {
            assertThat(slots.primaryOf("k")).isEmpty();
            assertThat(slots.replicasOf("k")).isEmpty();
            List<Long> versions = new CopyOnWriteArrayList<>();
            slots.addListener(map -> {
                throw new IllegalStateException("a failing listener must not affect other listeners");
            });
            slots.addListener(map -> versions.add(map.version()));

            ServerWebSocket socket = server.next();
            socket.writeTextMessage(Frames.snapshot("a", 1));
            SlotMap first = slots.awaitMap(SOON);
            assertThat(slots.primaryOf("k")).map(Node::address).contains("127.0.0.1:7000");
            assertThat(slots.replicasOf("k")).extracting(Node::port).containsExactly(7001);

            CompletableFuture<SlotMap> next = slots.after(first);
            assertThat(next).isNotDone();
            socket.writeTextMessage(Frames.change("a", 2, 7001, 7000));
            SlotMap second = next.get(SOON.toSeconds(), TimeUnit.SECONDS);
            assertThat(second.shardOf("k").flatMap(Shard::primary))
                    .map(Node::port)
                    .contains(7001);
            assertThat(slots.after(first)).isCompletedWithValue(second);
            assertThat(versions).startsWith(1L);
        }
    }

    /** Adapters wait again after every rejected command, and the next slot map may be months away. */
    @Test
    void releasesFuturesThatAreNoLongerAwaited() throws Exception {
        try (StreamServer server = new StreamServer();
                SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(server.address()))) {
            WeakReference<CompletableFuture<SlotMap>> waiting = new WeakReference<>(
                    slots.after(slots.map()).completeOnTimeout(slots.map(), 1, TimeUnit.MILLISECONDS));

            long deadline = System.nanoTime() + SOON.toNanos();
            while (!waiting.refersTo(null) && System.nanoTime() - deadline < 0) {
                System.gc();
            }

            assertThat(waiting.refersTo(null)).isTrue();
        }
    }

    /**
     * Unknown fields and frame types are skipped. An unreadable frame closes the connection, but the slot map is kept.
     */
    @Test
    void keepsTheLastMapWhenTheCoordinatorUsesAnotherProtocolVersion() throws Exception {
        try (StreamServer server = new StreamServer();
                SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(server.address()))) {
            ServerWebSocket socket = server.next();
            socket.writeTextMessage(Frames.snapshot("a", 1));
            SlotMap first = slots.awaitMap(SOON);
            assertThat(first.version()).isEqualTo(1);
            server.serving(Frames.snapshot("a", 2));
            socket.writeTextMessage("{\"type\":\"change\",\"version\":{\"major\":2}}");
            server.next().writeTextMessage(Frames.change("a", 2, 7001, 7000));
            assertThat(slots.after(first)
                            .get(SOON.toSeconds(), TimeUnit.SECONDS)
                            .version())
                    .isEqualTo(2);
            assertThat(slots.primaryOf("k")).map(Node::port).contains(7001);
        }
    }

    /**
     * An application knows some nodes of its cluster. A wrongly configured coordinator address must not lead it to
     * another cluster.
     */
    @Test
    void dropsTheMapOfAnUnexpectedCluster() throws Exception {
        try (StreamServer foreign = new StreamServer().serving(Frames.snapshot("b", 9));
                StreamServer own = new StreamServer().serving(Frames.snapshot("a", 3));
                SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(foreign.address(), own.address()))) {
            foreign.next().writeTextMessage(Frames.snapshot("b", 9));
            SlotMap foreignMap = slots.awaitMap(SOON);
            assertThat(foreignMap.version()).isEqualTo(9);
            slots.expect(List.of("a7000"));
            assertThat(slots.live()).isFalse();
            assertThat(slots.primaryOf("k")).isEmpty();
            own.next().writeTextMessage(Frames.snapshot("a", 3));
            assertThat(slots.awaitMap(SOON).version()).isEqualTo(3);
            slots.expect(List.of("a7001"));
            assertThat(slots.live()).isTrue();
        }
    }

    /** A coordinator that has not formed or observed a cluster yet has less information than the nodes. */
    @Test
    void anEmptyMapIsNotLive() throws Exception {
        try (StreamServer server = new StreamServer();
                SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(server.address()))) {
            CompletableFuture<Boolean> live = new CompletableFuture<>();
            slots.addListener(map -> live.complete(slots.live()));

            server.next().writeTextMessage("{\"type\":\"snapshot\",\"version\":0,\"shards\":[]}");

            assertThat(live).succeedsWithin(SOON).isEqualTo(false);
        }
    }

    @Test
    void aClosedSubscriptionIsNotLive() throws Exception {
        try (StreamServer server = new StreamServer()) {
            SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(server.address()));
            try (slots) {
                server.next().writeTextMessage(Frames.snapshot("a", 5));
                slots.awaitMap(SOON);
                assertThat(slots.live()).isTrue();
            }

            assertThat(slots.live()).isFalse();
            assertThat(slots.map().version()).isEqualTo(5);
        }
    }

    @Test
    void worksWithoutAnyCoordinator() throws Exception {
        int port = FreePorts.reserve();
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at("http://127.0.0.1:" + port))) {
            assertThat(slots.awaitMap(Duration.ofMillis(300)).version()).isZero();
            assertThat(slots.map().shards()).isEmpty();
            slots.doubt();
        } finally {
            FreePorts.release(port);
        }
    }

    @Test
    void keepsTheLastMapWhenTheCoordinatorsAreDown() throws Exception {
        StreamServer server = new StreamServer();
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(server.address()))) {
            server.next().writeTextMessage(Frames.snapshot("a", 5));
            assertThat(slots.awaitMap(SOON).version()).isEqualTo(5);
            server.close();
            assertThat(slots.primaryOf("k")).isPresent();
        }
    }
}
