package io.slotkeeper.coordinator.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.bus.access.Grant;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ZoneSwitchoverTest {
    private static final byte[] TO_B = "{\"zone\":\"b\"}".getBytes(UTF_8);

    private final RunningApi api = RunningApi.formed();
    private final OpenApiDocument openApi = new OpenApiDocument();
    private final Map<String, RefusalCode> refusals = new HashMap<>();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void restAndTheEventBusSwitchEveryShardOver() {
        var response = api.post("/v1/switchover", "{\"zone\":\"b\"}", "Content-Type", "application/json");
        openApi.check("post", "/v1/switchover", response, 200);
        assertThat(api.operations.state().map().shards())
                .allMatch(shard -> shard.primary().zone().equals("b"));

        RunningApi.await(new EventBusApi(api.vertx, true, api.operations, api.publisher).start());
        JsonObject reply = RunningApi.await(
                        api.vertx.eventBus().<JsonObject>request(EventBusApi.SWITCHOVER, JsonObject.of("zone", "a")))
                .body();
        assertThat(reply.getBoolean("complete")).isTrue();
        assertThat(reply.getJsonArray("shards")).hasSize(3);
    }

    @Test
    void aRefusedShardDoesNotStopTheOthers() {
        refusals.put("s1", RefusalCode.ALREADY_PRIMARY);
        assertThat(run().result().path("complete").asBoolean()).isTrue();

        refusals.put("s2", RefusalCode.NO_ELIGIBLE_REPLICA);
        JsonNode reply = run().result();
        assertThat(reply.findValuesAsText("outcome")).containsExactly("already", "refused", "switched");
        assertThat(reply.path("complete").asBoolean()).isFalse();

        refusals.put("s2", RefusalCode.NOT_LEADER);
        assertThat(run().cause()).isInstanceOf(ApiException.class);
    }

    @Test
    void contradictoryFieldsAreRefused() {
        assertThat(parse(ElectionKind.FAILOVER, "{'zone':'b','force':true}"))
                .matches(request -> request.force() && request.zone().isPresent());
        assertThatThrownBy(() -> parse(ElectionKind.SWITCHOVER, "{'force':true}"))
                .isInstanceOf(ApiException.class);
        assertThatThrownBy(() -> parse(ElectionKind.FAILOVER, "{'zone':'b','to':'a2'}"))
                .isInstanceOf(ApiException.class);
        openApi.check("post", "/v1/switchover", api.post("/v1/switchover", ""), 400);
    }

    private static PromotionRequest parse(ElectionKind kind, String body) {
        return PromotionEndpoints.request(
                kind,
                "s1",
                JsonBody.read(
                        body.replace('\'', '"').getBytes(UTF_8), "to", "zone", "force", "dryRun", "timeoutMillis"));
    }

    private Future<JsonNode> run() {
        FakeOperations refusing = new FakeOperations(api.publisher) {
            @Override
            @SuppressWarnings("unchecked") // a refusal has the result type of every request
            public synchronized <A extends Result> Future<A> submit(Request<A> request) {
                RefusalCode code =
                        request instanceof PromotionRequest promotion ? refusals.get(promotion.shard()) : null;
                return code == null
                        ? super.submit(request)
                        : Future.succeededFuture((A) new Result.Refused(code, "no"));
            }
        };
        refusing.form(3);
        return new PromotionEndpoints(refusing).switchAllOver(new Caller(Grant.ALL, "a test"), TO_B);
    }
}
