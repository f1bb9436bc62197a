package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.publish.FrameEncoder;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.PromotionResult.Planned;
import io.slotkeeper.core.request.PromotionResult.Promoted;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Executes failovers and switchovers, for REST and the event bus. Methods throw {@link ApiException} for an invalid body. */
record PromotionEndpoints(CoordinatorOperations operations) {
    private static final String[] REST_FIELDS = {"to", "epoch", "timeoutMillis", "dryRun", "zone", "force"};
    private static final String[] BUS_FIELDS = {"shard", "to", "timeoutMillis", "dryRun", "zone", "force"};

    Future<JsonNode> failOver(Caller caller, String shard, byte[] body) {
        return promote(caller, ElectionKind.FAILOVER, shard, JsonBody.read(body, REST_FIELDS));
    }

    Future<JsonNode> switchOver(Caller caller, String shard, byte[] body) {
        return promote(caller, ElectionKind.SWITCHOVER, shard, JsonBody.read(body, REST_FIELDS));
    }

    private Future<JsonNode> promote(Caller caller, ElectionKind kind, String shard, JsonBody body) {
        PromotionRequest request = request(kind, shard, body);
        Optional<Long> epoch = operations.state().map().shard(shard).map(Shard::epoch);
        Optional<Long> previewed = body.number("epoch", "the epoch from a dry run");
        if (epoch.isPresent() && previewed.isPresent() && !epoch.equals(previewed)) {
            throw new ApiException(
                    RefusalCode.WRONG_STATE,
                    shard + " has had another promotion since the preview, so nothing was changed; preview it again");
        }
        return ApiJson.withWarnings(
                operations,
                () -> caller.perform(operations, request)
                        .map(result -> result instanceof Planned
                                ? reply(result).put("epoch", epoch.orElse(0L))
                                : reply(result)));
    }

    /** Executes an event-bus request. A switchover that names a zone but no shard concerns all shards. */
    Future<JsonNode> onBus(Caller caller, ElectionKind kind, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, BUS_FIELDS);
        if (kind == ElectionKind.SWITCHOVER
                && !body.json().has("shard")
                && body.json().has("zone")) {
            return switchAllOver(caller, bytes);
        }
        String shard = body.required("shard", "name the shard, e.g. {\"shard\":\"s1\"}");
        return caller.perform(operations, request(kind, shard, body)).map(PromotionEndpoints::reply);
    }

    /**
     * Switches all shards over to a zone, one after another, and returns the outcome for each. A refused shard does not
     * stop the others, and the request is safe to repeat. The future fails if there is no leader.
     */
    Future<JsonNode> switchAllOver(Caller caller, byte[] bytes) {
        caller.requireAdmin("a switchover of all groups");
        JsonBody body = JsonBody.read(bytes, "zone", "timeoutMillis", "dryRun");
        ObjectNode reply = ApiJson.object()
                .put("zone", body.required("zone", "name the zone, e.g. {\"zone\":\"a\"}"))
                .put("complete", true);
        List<PromotionRequest> requests = operations.state().map().shards().stream()
                .map(shard -> request(ElectionKind.SWITCHOVER, shard.id(), body))
                .toList();
        if (requests.isEmpty()) {
            throw new ApiException(
                    RefusalCode.CLUSTER_NOT_FORMED, "there are no shards yet; wait until the cluster is formed");
        }
        Promise<JsonNode> done = Promise.promise();
        switchNextOver(caller, requests.iterator(), reply, done);
        return done.future();
    }

    private void switchNextOver(
            Caller caller, Iterator<PromotionRequest> requests, ObjectNode reply, Promise<JsonNode> done) {
        if (!requests.hasNext()) {
            done.complete(reply);
            return;
        }
        PromotionRequest request = requests.next();
        caller.submit(operations, request)
                .map(result -> addOutcome(reply, request.shard(), result))
                .onComplete(_ -> switchNextOver(caller, requests, reply, done), done::fail);
    }

    private static ObjectNode addOutcome(ObjectNode reply, String shard, PromotionResult result) {
        ObjectNode json = reply.withArrayProperty("shards").addObject().put("shard", shard);
        if (!(result instanceof Result.Refused refused)) {
            return json.put("outcome", "switched").set("result", reply(result));
        }
        if (refused.code() == RefusalCode.ALREADY_PRIMARY) {
            return json.put("outcome", "already");
        }
        if (refused.code() == RefusalCode.NOT_LEADER) {
            throw new ApiException(refused.code(), refused.text());
        }
        reply.put("complete", false);
        return json.put("outcome", "refused").put("code", refused.code().name()).put("detail", refused.text());
    }

    static PromotionRequest request(ElectionKind kind, String shard, JsonBody body) {
        return JsonBody.checked(() -> new PromotionRequest(
                kind,
                shard,
                body.text("to"),
                timeout(body),
                body.flag("dryRun"),
                body.text("zone"),
                body.flag("force")));
    }

    /** Returns the maximum time that writes may stay paused, in milliseconds. */
    static long timeout(JsonBody body) {
        return body.millis("timeoutMillis", PromotionRequest.DEFAULT_TIMEOUT_MILLIS, "100 to 60000");
    }

    private static ObjectNode reply(PromotionResult result) {
        ObjectNode json = ApiJson.object();
        if (result instanceof Planned planned) {
            json.put("dryRun", true).put("version", planned.version());
            json.set("primary", FrameEncoder.node(planned.primary(), SlotMap.empty()));
            return json.put("loss", planned.loss());
        }
        Promoted promoted = (Promoted) result;
        json.put("version", promoted.version()).set("primary", FrameEncoder.node(promoted.primary(), SlotMap.empty()));
        return json.put("tookMillis", promoted.tookMicros() / 1000.0)
                .put("blockedMillis", promoted.blockedMicros() / 1000.0)
                .put("loss", promoted.loss());
    }
}
