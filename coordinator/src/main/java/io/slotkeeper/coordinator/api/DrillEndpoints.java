package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.Result;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Serves {@code POST /v1/drills}, which injects a fault on purpose. */
record DrillEndpoints(CoordinatorOperations operations) {
    private static final Set<String> FIELDS = Set.of("fault", "node", "shard", "forMillis", "dryRun");

    List<RestOperation> endpoints() {
        return List.of(RestOperation.post("/v1/drills", this::drill));
    }

    private void drill(RoutingContext ctx) {
        DrillRequest request = request(JsonBody.read(JsonBody.bytesOf(ctx), FIELDS));
        Responses.json(ctx, HttpAccess.caller(ctx).submit(operations, request), DrillEndpoints::reply);
    }

    private static DrillRequest request(JsonNode json) {
        DrillFault fault = fault(json);
        Optional<String> node = JsonBody.text(json, "node");
        Optional<String> shard = JsonBody.text(json, "shard");
        boolean superfluous = switch (fault.target()) {
            case NODE -> shard.isPresent();
            case SHARD -> node.isPresent();
            case LEADER -> node.isPresent() || shard.isPresent();
        };
        if (superfluous) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "the drill " + name(fault) + " targets "
                            + switch (fault.target()) {
                                case NODE -> "a node: omit the field shard";
                                case SHARD -> "a shard: omit the field node";
                                case LEADER -> "the leader: omit the fields node and shard";
                            });
        }
        try {
            return new DrillRequest(
                    fault,
                    node.or(() -> shard).orElse(""),
                    JsonBody.millis(json, "forMillis", DrillRequest.DEFAULT_FOR_MILLIS, "100 to 60000"),
                    JsonBody.flag(json, "dryRun"));
        } catch (IllegalArgumentException e) {
            throw new ApiException(ProblemCode.INVALID_REQUEST, e.getMessage());
        }
    }

    private static DrillFault fault(JsonNode json) {
        String given = JsonBody.text(json, "fault").orElse("");
        return Arrays.stream(DrillFault.values())
                .filter(fault -> name(fault).equals(given))
                .findFirst()
                .orElseThrow(() -> new ApiException(
                        ProblemCode.INVALID_REQUEST,
                        "field fault is '" + given + "'; it must be one of "
                                + Arrays.stream(DrillFault.values())
                                        .map(DrillEndpoints::name)
                                        .collect(Collectors.joining(", "))));
    }

    static String name(DrillFault fault) {
        return fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static JsonNode reply(DrillResult result) {
        if (result instanceof DrillResult.Started begun) {
            return ApiJson.object()
                    .put("fault", name(begun.fault()))
                    .put("text", begun.text())
                    .put("dryRun", begun.dryRun());
        }
        throw new ApiException((Result.Refused) result);
    }
}
