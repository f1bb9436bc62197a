package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationRequest.Action;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists, starts and controls operations, for REST and the event bus. Methods throw {@link ApiException} for invalid input. */
record OperationEndpoints(CoordinatorOperations operations) {
    private static final String[] START_FIELDS = {
        "kind",
        "by",
        "slots",
        "shard",
        "nodes",
        "placement",
        "weights",
        "keysPerSecond",
        "bigKeyBytes",
        "bigKeys",
        "dryRun"
    };
    private static final String[] CONTROL_FIELDS = {"id", "action", "keysPerSecond"};
    private static final String[] BUS_FIELDS =
            Stream.of(START_FIELDS, CONTROL_FIELDS).flatMap(Stream::of).toArray(String[]::new);
    private static final OperationKind[] KINDS = Arrays.stream(OperationKind.values())
            .filter(OperationKind::isRequestable)
            .filter(kind -> kind != OperationKind.REBALANCE_BY_MEMORY)
            .toArray(OperationKind[]::new);

    private static final String START_EXAMPLE = "{\"kind\":\"move\",\"slots\":\"0-99\",\"shard\":\"s2\"}";

    Future<JsonNode> list() {
        return operations
                .liveProgress()
                .map(live -> OperationJson.list(operations.state().operations(), live));
    }

    Future<JsonNode> show(RoutingContext ctx) {
        long id = id(ctx);
        return operations.liveProgress().map(live -> {
            Operations all = operations.state().operations();
            return all.find(id)
                    .map(operation -> OperationJson.operation(all, operation, live))
                    .orElseThrow(() -> new ApiException(
                            RefusalCode.UNKNOWN_OPERATION, "there is no operation " + id + "; see /v1/operations"));
        });
    }

    Future<JsonNode> start(Caller caller, byte[] body) {
        OperationRequest request = startRequest(body);
        return ApiJson.withWarnings(operations, () -> submit(caller, request));
    }

    Future<ObjectNode> control(RoutingContext ctx, Action action) {
        byte[] bytes = JsonBody.bytesOf(ctx);
        long id = id(ctx);
        JsonBody body = action == Action.THROTTLE ? JsonBody.read(bytes, "keysPerSecond") : JsonBody.read(bytes);
        return submit(HttpAccess.caller(ctx), controlRequest(id, action, body));
    }

    Future<? extends JsonNode> onBus(Caller caller, byte[] body) {
        Optional<OperationRequest> request = busRequest(body);
        return request.isPresent() ? submit(caller, request.get()) : list();
    }

    private Future<ObjectNode> submit(Caller caller, OperationRequest request) {
        return caller.perform(operations, request)
                .map(result -> result instanceof OperationResult.Accepted accepted
                        ? OperationJson.operation(
                                operations.state().operations(), accepted.operation(), Optional.empty())
                        : OperationJson.plan((OperationResult.Planned) result));
    }

    private static long id(RoutingContext ctx) {
        String given = ctx.pathParam("id");
        if (!given.matches("[0-9]{1,18}")) {
            throw new ApiException(
                    RefusalCode.UNKNOWN_OPERATION, "'" + given + "' is not an operation ID; see /v1/operations");
        }
        return Long.parseLong(given);
    }

    /**
     * Parses an event-bus request. The request controls an operation if it has an {@code action} field, and starts one
     * otherwise. Returns empty if the body has no fields.
     */
    static Optional<OperationRequest> busRequest(byte[] bytes) {
        JsonNode json = JsonBody.read(bytes, BUS_FIELDS).json();
        if (!json.has("action")) {
            return json.isEmpty() ? Optional.empty() : Optional.of(startRequest(bytes));
        }
        JsonBody body = JsonBody.read(bytes, CONTROL_FIELDS);
        long id = body.number("id", "the ID of an operation")
                .orElseThrow(() -> ApiException.missing("id", "specify an ID from the list of operations"));
        Action action = body.choice("action", Action.values(), ApiJson::label)
                .orElseThrow(() -> ApiException.missing("action", "specify pause, resume, throttle or abort"));
        return Optional.of(controlRequest(id, action, body));
    }

    static OperationRequest.Start startRequest(byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, START_FIELDS);
        OperationKind kind = body.choice("kind", KINDS, OperationKind::label)
                .orElseThrow(() -> ApiException.missing("kind", "send e.g. " + START_EXAMPLE));
        Optional<String> shard = body.text("shard");
        Optional<String> slots = body.text("slots");
        boolean needsShard =
                kind == OperationKind.MOVE || kind == OperationKind.DRAIN_SHARD || kind == OperationKind.REMOVE_SHARD;
        require(
                "shard",
                shard.isPresent(),
                needsShard || (kind == OperationKind.ADD_REPLICA && shard.isPresent()),
                kind);
        require("slots", slots.isPresent(), kind == OperationKind.MOVE, kind);
        return JsonBody.checked(() -> new OperationRequest.Start(
                withMeasure(kind, body),
                SlotSet.parse(slots.orElse("")),
                shard.orElse(""),
                body.choice("placement", Placement.values(), Placement::label).orElse(Placement.BALANCED),
                weights(body),
                nodes(body.json().path("nodes"), kind),
                settings(body),
                body.flag("dryRun")));
    }

    /** Applies the field {@code by}, which selects what a rebalance evens out. */
    private static OperationKind withMeasure(OperationKind kind, JsonBody body) {
        Optional<String> by = body.choice("by", new String[] {"slots", "memory"}, Function.identity());
        require("by", by.isPresent(), by.isPresent() && kind == OperationKind.REBALANCE, kind);
        if (!by.equals(Optional.of("memory"))) {
            return kind;
        }
        if (!body.text("placement").orElse("balanced").equals("balanced")) {
            throw ApiException.invalid("a rebalance by memory does not use the field placement; omit it");
        }
        return OperationKind.REBALANCE_BY_MEMORY;
    }

    private static List<String> nodes(JsonNode json, OperationKind kind) {
        List<String> nodes = new ArrayList<>();
        boolean needed = kind == OperationKind.REMOVE_REPLICA || kind == OperationKind.FORGET_NODE;
        if (json.isMissingNode() || json.isNull() || (json.isEmpty() && json.isArray())) {
            require("nodes", false, needed, kind);
            return nodes;
        }
        require("nodes", true, needed || kind == OperationKind.ADD_SHARD || kind == OperationKind.ADD_REPLICA, kind);
        json.forEach(name -> nodes.add(name.isTextual() ? name.textValue() : ""));
        if (!json.isArray() || nodes.contains("")) {
            throw ApiException.invalid("field nodes is not an array of names; send e.g. [\"a7\",\"a8\"]");
        }
        return nodes;
    }

    private static void require(String field, boolean given, boolean required, OperationKind kind) {
        if (given != required) {
            throw ApiException.invalid("field " + field + " is " + (given ? "given" : "missing") + ", but kind "
                    + kind.label() + (required ? " needs it" : " does not use it; omit it"));
        }
    }

    private static MoveSettings settings(JsonBody body) {
        return new MoveSettings(
                body.number("keysPerSecond", "1 or more, or 0 for no throttle")
                        .orElse(MoveSettings.DEFAULTS.keysPerSecond()),
                body.number("bigKeyBytes", "1024 or more").orElse(MoveSettings.DEFAULTS.bigKeyBytes()),
                body.choice("bigKeys", BigKeyPolicy.values(), BigKeyPolicy::label)
                        .orElse(MoveSettings.DEFAULTS.bigKeys()));
    }

    private static Map<String, Double> weights(JsonBody body) {
        Map<String, Double> weights = new TreeMap<>();
        body.value("weights", JsonNode::isObject, "is not an object of numbers; send e.g. {\"s1\":2,\"s2\":1}")
                .ifPresent(json -> json.forEachEntry((shard, weight) -> {
                    if (!weight.isNumber()) {
                        throw ApiException.invalid(
                                "the weight of shard '" + shard + "' is not a number; it must be 0 or more");
                    }
                    weights.put(shard, weight.doubleValue());
                }));
        return weights;
    }

    private static OperationRequest controlRequest(long id, Action action, JsonBody body) {
        Optional<Long> keys = body.number("keysPerSecond", "1 or more, or 0 for no throttle");
        if (keys.isPresent() != (action == Action.THROTTLE)) {
            throw ApiException.invalid(
                    "field keysPerSecond is required for the action throttle and not allowed for other actions; it is "
                            + (keys.isPresent() ? "given" : "missing"));
        }
        return JsonBody.checked(() -> new OperationRequest.Control(id, action, keys.orElse(0L)));
    }
}
