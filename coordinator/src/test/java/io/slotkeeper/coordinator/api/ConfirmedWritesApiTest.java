package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.Safeguards;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What clients need to confirm writes: {@code acks}, the in-sync set, and a way to tell that their map is current. */
class ConfirmedWritesApiTest {
    private final RunningApi api = new RunningApi();
    private final WebSocketClient sockets = api.vertx.createWebSocketClient();
    private final OpenApiDocument openApi = new OpenApiDocument();
    private final AtomicBoolean current = new AtomicBoolean();
    private final AtomicInteger checks = new AtomicInteger();
    private Shard shard;
    private NodeId member;

    @BeforeEach
    void form() {
        api.operations.form(2, 2);
        shard = api.operations.state().map().shard("s1").orElseThrow();
        member = shard.replicas().get(0).id();
        api.publisher.checkCurrencyWith(() -> {
            boolean answer = current.get();
            checks.incrementAndGet();
            return Future.succeededFuture(answer);
        });
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void everyViewOfAShardHasItsInSyncSet() {
        takeCheckpoint();

        for (String path : List.of("/v1/slots", "/v1/shards", "/v1/status")) {
            JsonNode shards = get(path, path).path("shards");
            assertProtected(shards.get(0), 1);
            assertThat(shards.get(1).has("acks") || shards.get(1).has("inSync")).isFalse();
        }
        assertProtected(get("/v1/slots/{slot}", "/v1/slots/0"), 1);
        assertThat(get("/v1/nodes", "/v1/nodes").findValuesAsText("inSync")).containsExactly("true", "false");
    }

    @Test
    void eachChangeHasTheAcksOfItsVersion() {
        StreamClient stream = connect();
        takeCheckpoint();
        Election election = new Election(
                "s1", 2, ElectionKind.FAILOVER, member, shard.primary().id(), "PRIMARY_CRASHED", 0, 0);
        api.operations.apply(new PrimaryElected(election, 1, "The primary has crashed."));
        api.operations.apply(new InSyncSetEnded("s1", "IN_SYNC_SET_ENDED", "It has ended.", 0));

        await().until(() -> stream.frames.size() == 4);
        assertProtected(stream.frames.get(1).at("/shards/0"), 1);
        assertProtected(stream.frames.get(2).at("/shards/0"), 2);
        assertThat(stream.frames.get(3).at("/shards/0").has("acks")).isFalse();
    }

    @Test
    void restAndTheEventBusRefuseAMapThatMayBeStale() {
        RunningApi.await(new EventBusApi(api.vertx, true, api.operations, api.publisher).start());
        JsonObject question = JsonObject.of("current", true);

        openApi.check("get", "/v1/slots", api.get("/v1/slots?current=true", "If-None-Match", "*"), 503);
        assertThatThrownBy(() -> ask(question)).cause().hasMessageContaining("NOT_READY");
        assertThatThrownBy(() -> ask(JsonObject.of("current", "true"))).cause().hasMessageContaining("INVALID_REQUEST");
        assertThat(api.get("/v1/slots?current=yes").statusCode()).isEqualTo(400);
        assertThat(api.get("/v1/slots").statusCode()).isEqualTo(200);

        current.set(true);
        assertThat(ask(question).encode())
                .isEqualTo(api.get("/v1/slots?current=true").body());
    }

    @Test
    void theStreamAnswersOnlyQuestionsAndOnlyWhileItIsCurrent() {
        StreamClient stream = connect();
        RunningApi.await(stream.socket().writePing(Buffer.buffer("current 1")));
        await().until(() -> checks.get() == 1);
        current.set(true);
        long version = api.operations.change();
        RunningApi.await(stream.socket().writePing(Buffer.buffer()));
        RunningApi.await(stream.socket().writePing(Buffer.buffer("current x")));
        RunningApi.await(stream.socket().writePing(Buffer.buffer("current 2")));

        await().until(() -> stream.frames.size() == 3);
        assertThat(stream.frames.get(2)).hasToString("{\"type\":\"current\",\"version\":" + version + ",\"ping\":2}");
        assertThat(checks).hasValue(2);
    }

    private void takeCheckpoint() {
        api.operations.apply(new CheckpointTaken(
                "s1", 1, new Checkpoint("run", "history", 0, 1, List.of(member), List.of(), 0, Safeguards.NONE), 0));
    }

    private void assertProtected(JsonNode json, int acks) {
        assertThat(json.path("acks").asInt()).isEqualTo(acks);
        assertThat(json.path("inSync")).map(JsonNode::asText).containsExactly(member.hex());
    }

    private JsonNode get(String documented, String path) {
        HttpResponse<String> response = api.get(path);
        openApi.check("get", documented, response, 200);
        return OpenApiDocument.parse(response.body());
    }

    private JsonObject ask(JsonObject body) {
        return RunningApi.await(api.vertx.eventBus().<JsonObject>request(EventBusApi.SLOTS_GET, body))
                .body();
    }

    private StreamClient connect() {
        StreamClient stream = StreamClient.connect(sockets, api.http.port(), Optional.empty());
        await().until(() -> stream.frames.size() == 1);
        return stream;
    }
}
