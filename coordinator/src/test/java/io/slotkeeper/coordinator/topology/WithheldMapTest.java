package io.slotkeeper.coordinator.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.coordinator.api.FakeServers.Condition;
import io.slotkeeper.coordinator.publish.LeaderlessWatch;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.overview.MapStanding;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the topology port and the REST API refuse the parts of the map that a coordinator withholds. */
@Tag("full")
class WithheldMapTest {
    private static final String REFUSED = "-LOADING " + MapStanding.REFUSAL;

    private final GroupPort port = new GroupPort();

    @AfterEach
    void close() {
        port.close();
    }

    private void twoGroups() {
        port.servers.publish("jobs", ShardState.ACTIVE, 7000, 7001);
        port.servers.publish("cache", ShardState.ACTIVE, 7002, 7003);
    }

    private String call(String command) throws IOException {
        try (RawClient client = port.connect()) {
            return client.call(command).toString();
        }
    }

    private List<Integer> statuses(String... paths) {
        return List.of(paths).stream()
                .map(path -> port.api.get(path).statusCode())
                .toList();
    }

    @Test
    void aGroupWithoutEvidenceIsWithheldUntilThereIsALeader() throws IOException {
        twoGroups();
        LeaderlessWatch.start(port.api.vertx, port.api.publisher, port.api.operations::overview);
        try (RawClient subscriber = port.connect()) {
            subscriber.call("PSUBSCRIBE *");
            port.servers.set(7000, Condition.CRASHED);
            port.servers.set(7001, Condition.CRASHED);
            port.api.publisher.setLeaderContact(false);

            assertThatThrownBy(() -> subscriber.eventsUntil("+switch-master")).hasMessageContaining("closed");
        }
        for (String lookup : List.of("GET-MASTER-ADDR-BY-NAME", "MASTER", "REPLICAS", "SLAVES")) {
            assertThat(call("SENTINEL " + lookup + " jobs")).isEqualTo(REFUSED);
            assertThat(call("SENTINEL " + lookup + " cache")).startsWith("*");
        }
        assertThat(call("SENTINEL MASTERS")).contains("cache").doesNotContain("jobs");
        assertThat(call("INFO sentinel")).contains("name=cache").doesNotContain("jobs");
        assertThat(statuses("/v1/shards/jobs", "/health/ready")).containsOnly(503);
        assertThat(statuses("/v1/shards/cache", "/v1/slots", "/health/live?serving"))
                .containsOnly(200);

        port.api.publisher.setLeaderContact(true);

        await().atMost(Duration.ofSeconds(30))
                .until(() -> call("SENTINEL MASTERS").contains("jobs"));
    }

    @Test
    void withNothingToServeEveryHandshakeFails() throws IOException {
        twoGroups();
        port.api.publisher.setStanding(new MapStanding(Set.of(), Set.of("jobs", "cache"), false, false));

        for (String command : List.of("HELLO 3", "AUTH x", "PING", "SUBSCRIBE +switch-master", "SENTINEL MASTERS")) {
            assertThat(call(command)).as(command).isEqualTo(REFUSED);
        }
        assertThat(statuses("/v1/slots", "/v1/shards", "/health/live?serving")).containsOnly(503);
    }

    @Test
    void lettuceFailsOneHandshakeAfterAskingForAnOutdatedGroup() throws IOException {
        twoGroups();
        port.api.publisher.setStanding(new MapStanding(Set.of("jobs"), Set.of(), false, true));
        assertThat(call("SENTINEL GET-MASTER-ADDR-BY-NAME jobs")).isEqualTo(REFUSED);
        assertThat(call("PING")).isEqualTo("+PONG");

        try (RawClient lettuce = port.connect()) {
            lettuce.call("CLIENT SETINFO lib-name Lettuce");
            lettuce.call("SENTINEL GET-MASTER-ADDR-BY-NAME jobs");
        }

        assertThat(call("HELLO 3")).isEqualTo(REFUSED);
        assertThat(call("HELLO 3")).startsWith("%");
    }

    @Test
    void anOutdatedShardWithholdsTheMapOfACluster() throws IOException {
        port.api.operations.form(3);
        port.api.publisher.setLeaderContact(false);
        port.api.publisher.setStanding(new MapStanding(Set.of("s1"), Set.of(), false, false));

        // The key bar is in the first shard, and foo is in the third.
        for (String command : List.of("CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES", "CLUSTER INFO", "GET bar")) {
            assertThat(call(command)).as(command).isEqualTo(REFUSED);
        }
        assertThat(call("GET foo")).startsWith("-MOVED");
        assertThat(statuses("/v1/slots", "/v1/slots/0", "/v1/keys/bar", "/v1/shards", "/v1/shards/s1"))
                .containsOnly(503);
        assertThat(statuses("/v1/keys/foo", "/v1/nodes", "/health/live")).containsOnly(200);
        var status = port.api.get("/v1/status");
        assertThat(status.headers().allValues("Slotkeeper-Leader")).containsExactly("none");
        assertThat(status.body()).contains("\"ready\":false", "may be outdated");
    }

    @Test
    void aCoordinatorCountsAsLeaderlessUntilItHasCaughtUp() {
        twoGroups();
        List<MapStanding> catchingUp = List.of(
                new MapStanding(Set.of("jobs"), Set.of(), false, true),
                new MapStanding(Set.of(), Set.of("jobs"), true, true),
                new MapStanding(Set.of(), Set.of(), false, false));

        for (MapStanding standing : catchingUp) {
            port.api.publisher.setStanding(standing);
            for (String path : List.of("/v1/status", "/v1/slots", "/v1/shards/jobs", "/v1/shards/cache")) {
                assertThat(leaderHeader(path)).as("%s with %s", path, standing).containsExactly("none");
            }
        }

        port.api.publisher.setStanding(MapStanding.SERVED);
        assertThat(leaderHeader("/v1/status")).isEmpty();
    }

    private List<String> leaderHeader(String path) {
        return port.api.get(path).headers().allValues("Slotkeeper-Leader");
    }
}
