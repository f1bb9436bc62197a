package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.PromotionResult.Planned;
import io.slotkeeper.core.request.PromotionResult.Promoted;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result.Refused;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** Serves {@code POST /v1/shards/{id}/failover}, {@code /v1/shards/{id}/switchover} and {@code /v1/switchover}. */
record PromotionEndpoints(CoordinatorOperations operations) {
    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.post("/v1/shards/{id}/failover", ctx -> promote(ctx, ElectionKind.FAILOVER)),
                RestOperation.post("/v1/shards/{id}/switchover", ctx -> promote(ctx, ElectionKind.SWITCHOVER)),
                RestOperation.post("/v1/switchover", this::switchAllOver));
    }

    private void switchAllOver(RoutingContext ctx) {
        Responses.json(
                ctx, ZoneSwitchover.run(operations, HttpAccess.caller(ctx), JsonBody.bytesOf(ctx)), answer -> answer);
    }

    private void promote(RoutingContext ctx, ElectionKind kind) {
        var request = PromotionBody.ofRest(kind, ctx.pathParam("id"), JsonBody.bytesOf(ctx));
        Optional<Long> epoch = operations.state().map().shard(request.shard()).map(Shard::epoch);
        PromotionBody.epochOf(JsonBody.bytesOf(ctx)).ifPresent(previewed -> {
            if (epoch.filter(current -> current != previewed).isPresent()) {
                throw new ApiException(
                        RefusalCode.WRONG_STATE,
                        request.shard()
                                + " has had another promotion since the preview, so nothing was changed; preview it again");
            }
        });
        Responses.json(
                ctx,
                operations
                        .overview()
                        .compose(before -> HttpAccess.caller(ctx)
                                .submit(operations, request)
                                .map(result -> ApiJson.withWarnings(
                                        result instanceof Planned planned
                                                ? ApiJson.planned(planned).put("epoch", epoch.orElse(0L))
                                                : reply(result),
                                        before))),
                answer -> answer);
    }

    /** Converts a result to the response body, or throws {@link ApiException} for a refusal. */
    static JsonNode reply(PromotionResult result) {
        if (result instanceof Promoted promoted) {
            return ApiJson.promoted(promoted);
        }
        if (result instanceof Planned planned) {
            return ApiJson.planned(planned);
        }
        throw new ApiException((Refused) result);
    }
}
