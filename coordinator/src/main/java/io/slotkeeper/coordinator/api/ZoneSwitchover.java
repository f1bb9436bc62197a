package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Switches all shards over to a zone, one after another. A refused shard does not stop the others, and the request is
 * safe to repeat. An instance serves one request.
 */
final class ZoneSwitchover {
    private final CoordinatorOperations operations;
    private final Caller caller;
    private final Iterator<PromotionRequest> requests;
    private final ObjectNode reply = ApiJson.object();
    private final ArrayNode outcomes;
    private final Promise<JsonNode> done = Promise.promise();

    private ZoneSwitchover(CoordinatorOperations operations, Caller caller, List<PromotionRequest> requests) {
        this.caller = caller;
        this.operations = operations;
        this.requests = requests.iterator();
        this.outcomes = reply.put("zone", requests.get(0).zone().orElseThrow())
                .put("complete", true)
                .putArray("shards");
    }

    /**
     * Returns the outcome for each shard. The future fails if there is no leader.
     *
     * @throws ApiException if the body is invalid, or there are no shards
     */
    static Future<JsonNode> run(CoordinatorOperations operations, Caller caller, byte[] body) {
        if (!caller.mayChange(Optional.empty())) {
            throw caller.forbid("a switchover of all groups");
        }
        List<PromotionRequest> requests =
                PromotionBody.ofAllShards(operations.state().map().shards(), body);
        if (requests.isEmpty()) {
            throw new ApiException(
                    RefusalCode.CLUSTER_NOT_FORMED, "there are no shards yet; wait until the cluster is formed");
        }
        ZoneSwitchover switchover = new ZoneSwitchover(operations, caller, requests);
        switchover.next();
        return switchover.done.future();
    }

    private void next() {
        if (!requests.hasNext()) {
            done.complete(reply);
            return;
        }
        PromotionRequest request = requests.next();
        caller.submit(operations, request)
                .map(result -> outcomes.add(outcome(request.shard(), result)))
                .onComplete(added -> next(), done::fail);
    }

    private ObjectNode outcome(String shard, PromotionResult result) {
        ObjectNode json = ApiJson.object().put("shard", shard);
        if (!(result instanceof Result.Refused refused)) {
            return json.put("outcome", "switched").set("result", PromotionEndpoints.reply(result));
        }
        if (refused.code() == RefusalCode.ALREADY_PRIMARY) {
            return json.put("outcome", "already");
        }
        if (refused.code() == RefusalCode.NOT_LEADER) {
            throw new ApiException(refused);
        }
        reply.put("complete", false);
        return json.put("outcome", "refused").put("code", refused.code().name()).put("detail", refused.text());
    }
}
