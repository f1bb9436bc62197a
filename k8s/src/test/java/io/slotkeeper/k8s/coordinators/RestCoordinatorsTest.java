package io.slotkeeper.k8s.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.k8s.RestServer;
import io.slotkeeper.k8s.api.MigrationSpec;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestCoordinatorsTest {
    /** A shortened status response in the format of {@code /openapi.yaml}. */
    private static final String STATUS = """
            {"id":"demo-coordinator-0","leader":"demo-coordinator-0","clusterId":"x","version":42,"ready":false,
             "phase":"degraded","text":"Shard s1 has lost a replica.",
             "nodes":[
              {"agent":"demo-shard-0-0","shard":"s1","role":"primary","process":"up","agentAlive":true,"linkUp":null},
              {"id":"1f","keys":null,"agent":"demo-shard-0-1","shard":"s1","role":"replica","process":"up","agentAlive":true,"linkUp":false},
              {"agent":"demo-shard-1-0","keys":17,"shard":null,"role":"spare","process":"gone","agentAlive":true,"linkUp":null}],
             "shards":[{"id":"s1","state":"active","slotCount":16384,
              "findings":[{"code":"BOOT_GUARD_MISSING","text":"Must not block a rolling update."},
               {"code":"REPLICA_DOWN","text":"demo-shard-0-1 is down."}]}]}""";

    private static final String OPERATIONS = """
            {"operations":[{"id":3,"kind":"add-shard","state":"running","code":"RUNNING","text":"form shard s4",
            "reason":"","shard":"s4","startedAt":"2026-11-25T10:00:00Z","endedAt":null,
            "progress":{"slots":4096,"slotsDone":64,"slotsOpen":0,"slotsWaiting":4032,"slotsSkipped":0,"keys":1,"bytes":9},
            "nodes":[],"moves":[]}]}""";

    private final RestServer server;
    private final CoordinatorApi coordinators;

    RestCoordinatorsTest() throws IOException {
        server = new RestServer();
        coordinators = clientThatFirstTries(URI.create("http://127.0.0.1:9"));
    }

    private CoordinatorApi clientThatFirstTries(URI other) {
        Map<String, URI> addresses = new LinkedHashMap<>(Map.of("demo-coordinator-1", other));
        addresses.put("demo-coordinator-0", server.address());
        return new RestCoordinators(
                addresses,
                new ApiAccess(new ClientAccess(Optional.of("the-token"), Optional.empty()), Optional.empty()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void readsTheStatusOfTheFirstCoordinatorThatResponds() {
        server.answer("GET /v1/status", 200, STATUS);
        server.answer("GET /v1/operations", 200, OPERATIONS);
        CoordinatorsView view = coordinators.view();
        assertThat(server.authorizations()).containsExactly("Bearer the-token");
        assertThat(view.leader()).contains("demo-coordinator-0");
        assertThat(view.version()).isEqualTo(42);
        assertThat(view.ready()).isFalse();
        assertThat(view.shards())
                .containsExactly(new CoordinatorsView.Shard(
                        "s1", "active", 16384, List.of(new ShardFinding("REPLICA_DOWN", "demo-shard-0-1 is down."))));
        assertThat(view.nodesOf("s1"))
                .extracting(
                        CoordinatorsView.Node::agent, CoordinatorsView.Node::primary, CoordinatorsView.Node::isHealthy)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("demo-shard-0-0", true, true),
                        org.assertj.core.groups.Tuple.tuple("demo-shard-0-1", false, false));
        assertThat(view.nodesOf("s1"))
                .extracting(CoordinatorsView.Node::keys)
                .containsExactly(0L, CoordinatorsView.Node.UNKNOWN_KEY_COUNT);
        assertThat(view.node("demo-shard-1-0"))
                .hasValue(new CoordinatorsView.Node(
                        "demo-shard-1-0", Optional.empty(), false, false, false, 17, Optional.empty()));
        assertThat(view.operations())
                .containsExactly(new CoordinatorsView.Operation(
                        3,
                        "add-shard",
                        "running",
                        "RUNNING",
                        "form shard s4",
                        "",
                        Optional.empty(),
                        new CoordinatorsView.Progress(4096, 64)));
    }

    @Test
    void onlyTheLeadersOwnStatusProvesLeadership() throws IOException {
        server.answer("GET /v1/status", 200, STATUS);
        server.answer("GET /v1/operations", 200, OPERATIONS);
        try (RestServer follower = new RestServer()) {
            follower.answer("GET /v1/status", 200, """
                    {"id":"demo-coordinator-1","leader":"demo-coordinator-0","version":3}""");
            follower.answer("GET /v1/operations", 200, "{}");
            CoordinatorApi group = clientThatFirstTries(follower.address());
            assertThat(group.view().version()).isEqualTo(42);

            server.close();

            assertThat(group.view().version()).isEqualTo(3);
            assertThat(group.view().leader()).isEmpty();
        }
    }

    @Test
    void aCoordinatorOfAnotherClusterIsRejected() {
        server.answer("GET /v1/status", 200, STATUS.replace("demo-", "other-"));
        server.answer("GET /v1/operations", 200, OPERATIONS);

        assertThatThrownBy(coordinators::view).isInstanceOf(CoordinatorsException.class);
    }

    @Test
    void aDrainIsUndoneByTheNameOfTheAgent() {
        server.answer("POST /v1/nodes/demo-shard-0-1/drain", 200, "{}");
        coordinators.undrain("demo-shard-0-1");
        assertThat(server.bodies()).containsExactly("{\"undo\":true}");
    }

    @Test
    void aRefusedSwitchoverHasItsCodeAndText() {
        server.answer(
                "POST /v1/shards/s1/switchover",
                409,
                RestServer.problem("REPLICA_NOT_IN_SYNC", "the replica has not finished its initial sync"));
        assertThatThrownBy(() -> coordinators.switchover("s1"))
                .isInstanceOfSatisfying(
                        CoordinatorsException.class, e -> assertThat(e.code()).isEqualTo("REPLICA_NOT_IN_SYNC"))
                .hasMessageContaining("has not finished its initial sync");
    }

    @Test
    void aRefusedOperationHasItsCode() {
        server.answer("POST /v1/operations", 409, RestServer.problem("NOT_ENOUGH_NODES", "a shard needs 2 nodes"));
        assertThatThrownBy(() -> coordinators.startOperation(
                        "add-shard", "", List.of("demo-shard-3-0"), new MigrationSpec(null, null, null)))
                .isInstanceOfSatisfying(
                        CoordinatorsException.class, e -> assertThat(e.code()).isEqualTo("NOT_ENOUGH_NODES"));
    }

    @Test
    void aRefusedSettingKeepsItsCode() {
        assertThatThrownBy(() -> coordinators.declareSetting("maxmemory", "1gb"))
                .isInstanceOfSatisfying(
                        CoordinatorsException.class, e -> assertThat(e.code()).isEqualTo("UNKNOWN_PATH"));
        server.answer("POST /v1/declared", 200, "{}");
        coordinators.declareSetting("maxmemory", "1gb");
        coordinators.resetSetting("maxmemory");
    }

    @Test
    void unreachableCoordinatorsHaveTheirOwnCode() {
        server.close();
        assertThatThrownBy(coordinators::view)
                .isInstanceOfSatisfying(
                        CoordinatorsException.class,
                        e -> assertThat(e.code()).isEqualTo(CoordinatorsException.UNREACHABLE));
    }
}
