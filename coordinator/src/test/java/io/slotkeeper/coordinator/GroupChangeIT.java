package io.slotkeeper.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs coordinators without nodes in one process. They join a group, change their address, and leave the group. */
class GroupChangeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, Integer> http = new TreeMap<>();
    private final Map<String, Integer> seeds = new TreeMap<>();
    private final Map<String, String> peers = new TreeMap<>();
    private final Map<String, Coordinator> running = new TreeMap<>();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        running.keySet().stream().toList().forEach(this::stop);
    }

    @Test
    void aGroupGrowsToThreeMovesAMemberAndShrinksToOne() throws Exception {
        reserve("c1");

        run(start("c1", "c1"));
        assertThat(change("c1", "POST", "", add("c2", "127.0.0.1:1"))).contains("COORDINATOR_NOT_READY");
        assertThat(change("c1", "DELETE", "/c1", "")).contains("the only coordinator");

        reserve("c2");
        reserve("c3");
        for (String id : List.of("c2", "c3")) {
            Coordinator.Start starting = start(id, "c1", "c2", "c3");
            awaitListed("c1", id, false);
            assertThat(change("c1", "POST", "", add(id, "127.0.0.1:1"))).contains(peers.get(id));
            assertThat(change("c1", "POST", "", add(id, peers.get(id)))).contains(id + " is now a voter");
            run(starting);
        }

        // The coordinator must not form a group of one again, although it is restarted with its original peer list.
        stop("c1");
        run(start("c1", "c1"));
        awaitListed("c1", "c3", true);

        stop("c2");
        peers.put("c2", "127.0.0.1:" + FreePorts.reserve());
        Coordinator.Start moved = start("c2", "c1", "c2", "c3");
        awaitListed("c3", "c2", false);
        assertThat(change("c1", "POST", "", add("c2", peers.get("c2")))).contains("c2 is now a voter");
        run(moved);

        for (String removedId : List.of("c1", "c3")) {
            assertThat(change("c2", "DELETE", "/" + removedId, ""))
                    .contains(removedId + " was removed from the group and is shutting down");
            Coordinator removed = running.get(removedId);
            Awaitility.await().atMost(TIMEOUT).until(() -> removed.removed().succeeded());
            stop(removedId);
        }
        assertThat(change("c2", "GET", "", "")).contains("\"leads\":true").doesNotContain("c1", "c3");
        assertThat(start("c3", "c1", "c2", "c3").future())
                .satisfies(refused -> Awaitility.await().atMost(TIMEOUT).until(refused::failed))
                .satisfies(refused -> assertThat(refused.cause()).hasMessageContaining("was removed from its group"));
    }

    private void reserve(String id) {
        http.put(id, FreePorts.reserve());
        seeds.put(id, FreePorts.reserve());
        peers.put(id, "127.0.0.1:" + FreePorts.reserve());
    }

    private Coordinator.Start start(String id, String... group) {
        Map<String, String> configuredPeers = new TreeMap<>();
        List.of(group).forEach(peer -> configuredPeers.put(peer, peers.get(peer)));
        return Coordinator.starting(new CoordinatorOptions(
                id,
                "127.0.0.1",
                http.get(id),
                seeds.get(id),
                configuredPeers.keySet().stream()
                        .map(peer -> "127.0.0.1:" + seeds.get(peer))
                        .toList(),
                configuredPeers,
                directory.resolve(id),
                0,
                0,
                "",
                Replacement.NEVER,
                DrillPermission.NONE,
                AccessOptions.OPEN,
                Optional.empty(),
                TopologyOptions.forPort(0),
                NotifyOptions.NONE,
                ControlOptions.of(new ClusterSettings(1, 0)).withWarmUpRounds(3),
                Optional.empty()));
    }

    private void run(Coordinator.Start starting) throws Exception {
        Coordinator started =
                starting.future().toCompletionStage().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        http.forEach((id, port) -> {
            if (port == started.httpPort()) {
                running.put(id, started);
            }
        });
    }

    /**
     * Stops a coordinator and waits until the others have detected that. Unlike a separate process, a coordinator in
     * this JVM can restart before they do, and Hazelcast does not always recover from that.
     */
    private void stop(String id) {
        running.remove(id).stop().toCompletionStage().toCompletableFuture().join();
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> Hazelcast.getAllHazelcastInstances().stream()
                        .flatMap(other -> other.getCluster().getMembers().stream())
                        .noneMatch(member -> member.getAddress().getPort() == seeds.get(id)));
    }

    private static String add(String id, String address) {
        return new JsonObject().put("id", id).put("address", address).encode();
    }

    private void awaitListed(String at, String id, boolean votes) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> new JsonObject(change(at, "GET", "", ""))
                        .getJsonArray("coordinators").stream()
                                .map(JsonObject.class::cast)
                                .anyMatch(one -> one.getString("id").equals(id) && one.getBoolean("votes") == votes));
    }

    /** Sends a request, and returns the response body regardless of the status. */
    private String change(String at, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + http.get(at) + "/v1/coordinators" + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            throw new AssertionError(at + " did not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
