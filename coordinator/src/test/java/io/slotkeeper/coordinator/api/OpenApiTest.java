package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.RefusalCode;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that the OpenAPI document matches the running API. */
class OpenApiTest {

    private final RunningApi api = RunningApi.formed();
    private final OpenApiDocument openApi = new OpenApiDocument();
    private final JsonNode document = openApi.root();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void documentsExactlyTheRoutedOperations() {
        Set<String> documented = new TreeSet<>();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(operation -> documented.add(operation.getKey() + " " + path.getKey())));
        var services = new ApiServices(
                api.operations,
                api.publisher,
                api.registry,
                api.access,
                api.group,
                new FakeGroup(),
                api.memberStates,
                new SingleSite(),
                Optional.empty());
        Set<String> routed = HttpRoutes.endpoints(services, null).stream()
                .map(e -> e.method().name().toLowerCase(Locale.ROOT) + " " + e.path())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(documented).isEqualTo(routed);
        assertThat(document.path("openapi").asText()).isEqualTo("3.1.0");
    }

    @Test
    void allReferencesResolve() {
        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .allSatisfy(ref -> assertThat(document.at(ref.substring(1)).isMissingNode())
                        .as(ref)
                        .isFalse());
    }

    /** A client that validates responses against this document must keep working when a later release adds a field. */
    @Test
    void responsesAllowAdditionalProperties() {
        Set<String> visited = new TreeSet<>();
        Set<String> closed = new TreeSet<>();
        document.findValues("responses")
                .forEach(responses -> openApi.findClosed(responses, "responses", visited, closed));
        // The WebSocket frames are no response of any operation, so check every schema that is not a request body.
        Set<String> requests = new TreeSet<>();
        document.findValues("requestBody")
                .forEach(body -> openApi.findClosed(body, "request", requests, new TreeSet<>()));
        document.at("/components/schemas").properties().forEach(schema -> {
            String ref = "#/components/schemas/" + schema.getKey();
            if (!requests.contains(ref)) {
                openApi.findClosed(schema.getValue(), ref, visited, closed);
            }
        });

        assertThat(visited).contains("#/components/schemas/Operation", "#/components/schemas/Problem");
        assertThat(closed).as("response schemas that forbid new fields").isEmpty();
    }

    @Test
    void theseTestsRejectUndocumentedResponseFields() {
        JsonNode schema = OpenApiDocument.parse("{\"$ref\":\"#/components/schemas/Shards\"}");
        JsonNode response = OpenApiDocument.parse(api.get("/v1/shards").body());
        openApi.assertMatchesSchema("shards", schema, response);

        ((ObjectNode) response.at("/shards/0/primary")).put("addedLater", 1);

        assertThatThrownBy(() -> openApi.assertMatchesSchema("shards", schema, response))
                .hasMessageContaining("undocumented fields in shards")
                .hasMessageContaining("addedLater");
    }

    @Test
    void everyRequestBodyRejectsUnknownFields() {
        document.path("paths").properties().forEach(path -> {
            if (path.getValue().path("post").has("requestBody")) {
                HttpResponse<String> response = post(path.getKey().replace("{id}", "1"), "{\"addedLater\":1}");
                openApi.check("post", path.getKey(), response, 400);
                assertThat(response.body()).as(path.getKey()).contains("addedLater");
            }
        });
    }

    @Test
    void listsAllCodes() {
        Set<String> codes = Stream.concat(Arrays.stream(ProblemCode.values()), Arrays.stream(RefusalCode.values()))
                .map(Enum::name)
                .collect(Collectors.toSet());
        assertThat(document.at("/components/schemas/Code/enum"))
                .map(JsonNode::asText)
                .hasSameElementsAs(codes);
    }

    @Test
    void examplesMatchTheirSchemas() {
        document.at("/components/schemas").properties().forEach(schema -> {
            if (schema.getValue().has("example")) {
                openApi.assertMatchesSchema(
                        schema.getKey(), schema.getValue(), schema.getValue().path("example"));
            }
        });
        JsonNode problem = document.at("/components/responses/Problem/content/application~1problem+json");
        openApi.assertMatchesSchema("Problem", problem.path("schema"), problem.path("example"));
        document.at("/components/requestBodies").properties().forEach(body -> {
            JsonNode json = body.getValue().at("/content/application~1json");
            openApi.assertMatchesSchema(body.getKey(), json.path("schema"), json.path("example"));
        });
    }

    @Test
    void readResponsesMatchTheDocument() {
        for (String path : new String[] {
            "/v1/slots",
            "/v1/shards",
            "/v1/nodes",
            "/v1/history",
            "/v1/operations",
            "/v1/placement",
            "/v1/coordinators",
            "/v1/backup",
            "/v1/declared",
            "/v1/status",
            "/v1/trends",
            "/health/live",
            "/health/ready",
            "/metrics",
            "/openapi.yaml",
            "/"
        }) {
            openApi.check("get", path, api.get(path), 200);
            openApi.check(
                    "get",
                    path,
                    api.send(HttpRequest.newBuilder(api.uri(path)).method("PUT", BodyPublishers.noBody())),
                    405);
            openApi.check("get", path, api.get(path, "Origin", "http://elsewhere"), 403);
        }
        openApi.check("get", "/v1/slots", api.get("/v1/slots", "If-None-Match", "*"), 304);
        openApi.check("get", "/v1/slots/{slot}", api.get("/v1/slots/0"), 200);
        openApi.check("get", "/v1/slots/{slot}", api.get("/v1/slots/99999"), 404);
        openApi.check("get", "/v1/slots/{slot}/content", api.get("/v1/slots/0/content"), 200);
        openApi.check("get", "/v1/keys/{key}", api.get("/v1/keys/foo"), 200);
        openApi.check("get", "/v1/shards/{id}", api.get("/v1/shards/s1"), 200);
        openApi.check("get", "/v1/shards/{id}", api.get("/v1/shards/s9"), 404);
        openApi.check("get", "/v1/nodes/{id}", api.get("/v1/nodes/a2"), 200);
        openApi.check("get", "/v1/nodes/{id}", api.get("/v1/nodes/zz"), 404);
        openApi.check("get", "/v1/history", api.get("/v1/history?limit=x"), 400);
        openApi.check("get", "/v1/slots/stream", api.get("/v1/slots/stream"), 426);
        openApi.check("get", "/v1/slots/stream", api.get("/v1/slots/stream?since=-1"), 400);
    }

    @Test
    void maintenanceResponsesMatchTheDocument() {
        openApi.check("post", "/v1/pause", post("/v1/pause", "{}"), 200);
        openApi.check(
                "post", "/v1/pause", post("/v1/pause", "{\"shard\":\"s1\",\"forMillis\":5000,\"reason\":\"x\"}"), 200);
        openApi.check("post", "/v1/pause", post("/v1/pause", "{\"forMillis\":1}"), 400);
        openApi.check("post", "/v1/resume", post("/v1/resume", "{\"shard\":\"s1\"}"), 200);
        openApi.check("post", "/v1/resume", post("/v1/resume", "{\"shard\":7}"), 400);
        openApi.check("post", "/v1/nodes/{id}/drain", post("/v1/nodes/a1/drain", "{\"undo\":true}"), 200);
        openApi.check("post", "/v1/nodes/{id}/drain", post("/v1/nodes/a1/drain", "{\"undo\":1}"), 400);
        openApi.check("post", "/v1/nodes/{id}/drain", post("/v1/nodes/zz/drain", ""), 404);
        openApi.check("get", "/v1/status", api.get("/v1/status"), 200);
        assertThat(api.operations.maintenanceRequests)
                .containsExactly(
                        new MaintenanceRequest.Pause("", 600_000, ""),
                        new MaintenanceRequest.Pause("s1", 5000, "x"),
                        new MaintenanceRequest.Resume("s1"),
                        new MaintenanceRequest.Undrain("a1"),
                        new MaintenanceRequest.Drain("zz", 2000, false));
    }

    @Test
    void declarationResponsesMatchTheDocument() {
        String path = "/v1/declared";
        openApi.check("post", path, post(path, "{\"user\":\"app\",\"rules\":\"+@all\",\"keepPasswords\":true}"), 200);
        openApi.check("post", path, post(path, "{\"setting\":\"save\",\"value\":\"\"}"), 200);
        openApi.check("post", path, post(path, "{\"setting\":\"save\",\"remove\":true}"), 200);
        openApi.check("post", path, post(path, "{\"function\":\"f\",\"code\":\"#!lua name=f\"}"), 200);
        openApi.check(
                "post",
                path + "/check",
                post(path + "/check", "{\"setting\":\"a\",\"value\":\"1\",\"force\":true}"),
                200);
        for (String wrong : List.of(
                "{}",
                "{\"user\":\"a\",\"setting\":\"b\",\"value\":\"\"}",
                "{\"user\":\"a\"}",
                "{\"user\":\"a\",\"rules\":\"x\",\"remove\":true}")) {
            openApi.check("post", path, post(path, wrong), 400);
        }
        openApi.check("post", path, post(path, " ".repeat(70_000)), 413);
        openApi.check("post", path, api.post(path, "{}"), 415);
        assertThat(api.operations.maintenanceRequests)
                .containsExactly(
                        new MaintenanceRequest.Declare("user:app", Optional.of("+@all"), true, false, false),
                        new MaintenanceRequest.Declare("setting:save", Optional.of(""), false, false, false),
                        new MaintenanceRequest.Declare("setting:save", Optional.empty(), false, false, false),
                        new MaintenanceRequest.Declare("function:f", Optional.of("#!lua name=f"), false, false, false),
                        new MaintenanceRequest.Declare("setting:a", Optional.of("1"), false, true, true));
    }

    @Test
    void promotionResponsesMatchTheDocument() {
        for (String kind : new String[] {"switchover", "failover"}) {
            String template = "/v1/shards/{id}/" + kind;
            String path = "/v1/shards/s1/" + kind;
            openApi.check("post", template, post(path, "{}"), 200);
            openApi.check("post", template, post(path, "{"), 400);
            openApi.check("post", template, post(path, "{\"x\":1}"), 400);
            openApi.check("post", template, post("/v1/shards/s9/" + kind, "{}"), 404);
            openApi.check("post", template, api.get(path), 405);
            openApi.check("post", template, post(path, "{\"to\":\"" + primaryOfFirst() + "\"}"), 409);
            openApi.check("post", template, post(path, " ".repeat(70_000)), 413);
            openApi.check("post", template, api.post(path, "{}"), 415);
        }
    }

    @Test
    void drillResponsesMatchTheDocument() {
        String path = "/v1/drills";
        openApi.check("post", path, post(path, "{\"fault\":\"crash\",\"node\":\"a1\"}"), 200);
        openApi.check("post", path, post(path, "{\"fault\":\"hand-over\",\"dryRun\":true}"), 200);
        openApi.check("post", path, post(path, "{\"fault\":\"crash\",\"node\":\"zz\"}"), 404);
        openApi.check("post", path, post(path, ""), 400);
        openApi.check("post", path, api.get(path), 405);
        openApi.check("post", path, post(path, " ".repeat(70_000)), 413);
        openApi.check("post", path, api.post(path, "{}"), 415);
    }

    @Test
    void operationResponsesMatchTheDocument() {
        String all = "/v1/operations";
        String one = all + "/{id}";
        String move = "{\"kind\":\"move\",\"slots\":\"0-99\",\"shard\":\"s2\"";
        openApi.check("post", all, post(all, move + ",\"dryRun\":true}"), 200);
        openApi.check("post", all, post(all, move + "}"), 200);
        openApi.check("post", all, post(all, "{\"kind\":\"fly\"}"), 400);
        openApi.check("post", all, post(all, " ".repeat(70_000)), 413);
        openApi.check("post", all, api.post(all, "{}"), 415);
        openApi.check("get", all, api.get(all), 200);
        openApi.check("get", one, api.get(all + "/1"), 200);
        openApi.check("get", one, api.get(all + "/99"), 404);
        openApi.check("get", one, api.get(all + "/x"), 404);
        openApi.check("post", one + "/throttle", post(all + "/1/throttle", "{\"keysPerSecond\":5}"), 200);
        openApi.check("post", one + "/throttle", post(all + "/1/throttle", "{}"), 400);
        openApi.check("post", one + "/pause", post(all + "/1/pause", "{}"), 200);
        openApi.check("post", one + "/pause", post(all + "/1/pause", "{}"), 409);
        openApi.check("post", one + "/resume", post(all + "/1/resume", ""), 200);
        openApi.check(
                "delete",
                one,
                api.send(HttpRequest.newBuilder(api.uri(all + "/1")).DELETE()),
                200);
        openApi.check(
                "delete",
                one,
                api.send(HttpRequest.newBuilder(api.uri(all + "/99")).DELETE()),
                404);
    }

    @Test
    void managementResponsesMatchTheDocument() {
        for (String action : new String[] {"observe", "adopt", "release"}) {
            String path = "/v1/" + action;
            openApi.check("post", path, post(path, "{\"dryRun\":true}"), action.equals("release") ? 200 : 409);
            openApi.check("post", path, post(path, "{\"force\":true}"), 400);
            openApi.check("post", path, api.get(path), 405);
            openApi.check("post", path, post(path, " ".repeat(70_000)), 413);
            openApi.check("post", path, api.post(path, "{}"), 415);
        }
    }

    @Test
    void groupChangeResponsesMatchTheDocument() {
        String all = "/v1/coordinators";
        String one = all + "/{id}";
        openApi.check("post", all, post(all, "{\"id\":\"c2\",\"address\":\"10.0.0.2:6701\"}"), 200);
        openApi.check("post", all, post(all, "{\"id\":\"c3\",\"address\":\"10.0.0.3:6701\"}"), 409);
        openApi.check("post", all, post(all, "{\"id\":\"c3\",\"address\":\"10.0.0.3\"}"), 400);
        openApi.check("post", all, post(all, "{\"id\":\"c3\"}"), 400);
        openApi.check("post", all, post(all, " ".repeat(70_000)), 413);
        openApi.check("post", all, api.post(all, "{}"), 415);
        openApi.check(
                "delete",
                one,
                api.send(HttpRequest.newBuilder(api.uri(all + "/c2")).DELETE()),
                200);
        openApi.check(
                "delete",
                one,
                api.send(HttpRequest.newBuilder(api.uri(all + "/c9")).DELETE()),
                404);
    }

    @Test
    void errorResponsesMatchTheDocument() {
        api.operations.failWith(new IllegalStateException("broken"));
        for (String path : new String[] {"/v1/shards", "/v1/nodes", "/v1/status", "/health/ready"}) {
            openApi.check("get", path, api.get(path), 500);
        }
        openApi.check("post", "/v1/shards/{id}/failover", post("/v1/shards/s1/failover", "{}"), 500);
        try (RunningApi empty = new RunningApi()) {
            openApi.check("get", "/health/ready", empty.get("/health/ready"), 503);
            openApi.check("get", "/v1/slots", empty.get("/v1/slots"), 200);
            openApi.check("get", "/v1/keys/{key}", empty.get("/v1/keys/foo"), 404);
        }
    }

    private String primaryOfFirst() {
        return api.operations.state().map().shard("s1").orElseThrow().primary().agent();
    }

    private HttpResponse<String> post(String path, String body) {
        return api.send(HttpRequest.newBuilder(api.uri(path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)));
    }
}
