package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.request.ManagementRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the REST API for groups. Every response is also compared with the OpenAPI document. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GroupApiTest {
    private static final String DOTTED = "Jobs.EU-1_a";

    private final RunningApi api = new RunningApi();
    private final OpenApiDocument document = new OpenApiDocument();

    @BeforeAll
    void publishGroups() {
        api.operations.servers().publish("mymaster", ShardState.OBSERVED, 7000, 7001);
        api.operations.servers().publish(DOTTED, ShardState.ACTIVE, 7002, 7003);
    }

    @AfterAll
    void close() {
        api.close();
    }

    private HttpResponse<String> post(String path, String body) {
        return api.post(path, body, "Content-Type", "application/json");
    }

    private JsonNode checked(String method, String route, HttpResponse<String> response, int status) {
        document.check(method, route, response, status);
        return OpenApiDocument.parse(response.body());
    }

    @Test
    void theStatusShowsGroupsAndTheirSentinels() {
        JsonNode status = checked("get", "/v1/status", api.get("/v1/status"), 200);

        assertThat(status.path("mode").asText()).isEqualTo("standalone");
        assertThat(status.path("shards").findValuesAsText("state")).containsExactlyInAnyOrder("observed", "active");
        assertThat(status.path("shards").findValuesAsText("slotCount")).containsExactly("0", "0");
        JsonNode node = checked("get", "/v1/nodes/{id}", api.get("/v1/nodes/a7001"), 200);
        assertThat(node.path("group").asText()).isEqualTo("mymaster");
        assertThat(node.path("sentinels")).extracting(JsonNode::asText).containsExactly(FakeServers.SENTINEL);
    }

    @Test
    void framesHaveTheModeAndNoSlots() {
        assertThat(checked("get", "/v1/slots", api.get("/v1/slots"), 200).path("shards"))
                .hasSize(2)
                .allSatisfy(group -> {
                    assertThat(group.path("mode").asText()).isEqualTo("standalone");
                    assertThat(group.path("slots")).hasToString("[]");
                });
    }

    @Test
    void routesAcceptDotsAndCapitals() {
        String path = "/v1/shards/" + DOTTED;
        checked("post", "/v1/shards/{id}/switchover", post(path + "/switchover", "{\"to\":\"a7003\"}"), 200);

        JsonNode group = checked("get", "/v1/shards/{id}", api.get(path), 200);
        assertThat(group.at("/primary/port").asInt()).isEqualTo(7003);
        assertThat(api.get("/v1/shards/MyMaster").body()).contains("there is no group 'MyMaster'");
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/slots/{slot}, /v1/slots/7",
        "/v1/slots/{slot}/content, /v1/slots/7/content",
        "/v1/keys/{key}, /v1/keys/greeting"
    })
    void slotLookupsAreRefused(String route, String path) {
        JsonNode problem = checked("get", route, api.get(path), 409);

        assertThat(problem.path("code").asText()).isEqualTo("NO_SLOTS");
        assertThat(problem.path("detail").asText()).contains("without cluster mode");
    }

    @Test
    void aReleaseNamesItsGroup() {
        checked("post", "/v1/release", post("/v1/release", "{\"group\":\"" + DOTTED + "\"}"), 200);
        checked("post", "/v1/release", post("/v1/release", "{\"group\":\"no spaces\"}"), 400);

        assertThat(api.operations.managementRequests)
                .extracting(ManagementRequest::group)
                .containsExactly(Optional.of(DOTTED));
    }
}
