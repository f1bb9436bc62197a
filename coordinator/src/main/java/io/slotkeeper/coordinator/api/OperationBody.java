package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationRequest.Action;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Parses the bodies of requests that start or control an operation. Stateless and thread-safe. */
final class OperationBody {
    private static final Set<String> START_FIELDS = Set.of(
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
            "dryRun");
    private static final OperationKind[] KINDS = Arrays.stream(OperationKind.values())
            .filter(OperationKind::isRequestable)
            .filter(kind -> kind != OperationKind.REBALANCE_BY_MEMORY)
            .toArray(OperationKind[]::new);
    private static final Set<String> CONTROL_FIELDS = Set.of("id", "action", "keysPerSecond");
    private static final Set<String> THROTTLE_FIELDS = Set.of("keysPerSecond");
    private static final String START_EXAMPLE = "{\"kind\":\"move\",\"slots\":\"0-99\",\"shard\":\"s2\"}";

    private OperationBody() {}

    /**
     * Parses a REST request that starts an operation.
     *
     * @throws ApiException if the body is invalid
     */
    static OperationRequest.Start start(byte[] body) {
        return start(JsonBody.read(body, START_FIELDS));
    }

    /**
     * Parses an event-bus request. The request controls an operation if it has an {@code action} field, and starts one
     * otherwise. Returns empty if the body has no fields.
     *
     * @throws ApiException if the body is invalid
     */
    static Optional<OperationRequest> ofBus(byte[] body) {
        Set<String> all = new TreeSet<>(START_FIELDS);
        all.addAll(CONTROL_FIELDS);
        JsonNode json = JsonBody.read(body, all);
        if (json.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(json.has("action") ? control(JsonBody.read(body, CONTROL_FIELDS)) : start(body));
    }

    private static OperationRequest.Start start(JsonNode json) {
        OperationKind kind = choice(json, "kind", KINDS, OperationKind::label)
                .orElseThrow(() -> new ApiException(
                        ProblemCode.INVALID_REQUEST, "field kind is missing; send e.g. " + START_EXAMPLE));
        Optional<String> shard = JsonBody.text(json, "shard");
        Optional<String> slots = JsonBody.text(json, "slots");
        boolean needsShard =
                kind == OperationKind.MOVE || kind == OperationKind.DRAIN_SHARD || kind == OperationKind.REMOVE_SHARD;
        require(
                "shard",
                shard.isPresent(),
                needsShard || (kind == OperationKind.ADD_REPLICA && shard.isPresent()),
                kind);
        require("slots", slots.isPresent(), kind == OperationKind.MOVE, kind);
        try {
            return new OperationRequest.Start(
                    withMeasure(kind, json),
                    SlotSet.parse(slots.orElse("")),
                    shard.orElse(""),
                    choice(json, "placement", Placement.values(), Placement::label)
                            .orElse(Placement.BALANCED),
                    weights(json.path("weights")),
                    nodes(json.path("nodes"), kind),
                    settings(json),
                    JsonBody.flag(json, "dryRun"));
        } catch (IllegalArgumentException e) {
            throw new ApiException(ProblemCode.INVALID_REQUEST, e.getMessage());
        }
    }

    /** Applies the field {@code by}, which selects what a rebalance evens out. */
    private static OperationKind withMeasure(OperationKind kind, JsonNode json) {
        Optional<String> by = choice(json, "by", new String[] {"slots", "memory"}, Function.identity());
        require("by", by.isPresent(), by.isPresent() && kind == OperationKind.REBALANCE, kind);
        if (!by.equals(Optional.of("memory"))) {
            return kind;
        }
        if (!JsonBody.text(json, "placement").orElse("balanced").equals("balanced")) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "a rebalance by memory does not use the field placement; omit it");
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
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "field nodes is not an array of names; send e.g. [\"a7\",\"a8\"]");
        }
        return nodes;
    }

    private static void require(String field, boolean given, boolean required, OperationKind kind) {
        if (given != required) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "field " + field + " is " + (given ? "given" : "missing") + ", but kind " + kind.label()
                            + (required ? " needs it" : " does not use it; omit it"));
        }
    }

    private static MoveSettings settings(JsonNode json) {
        return new MoveSettings(
                JsonBody.number(json, "keysPerSecond", "1 or more, or 0 for no throttle")
                        .orElse(MoveSettings.DEFAULTS.keysPerSecond()),
                JsonBody.number(json, "bigKeyBytes", "1024 or more").orElse(MoveSettings.DEFAULTS.bigKeyBytes()),
                choice(json, "bigKeys", BigKeyPolicy.values(), BigKeyPolicy::label)
                        .orElse(MoveSettings.DEFAULTS.bigKeys()));
    }

    private static Map<String, Double> weights(JsonNode json) {
        Map<String, Double> weights = new TreeMap<>();
        if (json.isMissingNode() || json.isNull()) {
            return weights;
        }
        if (!json.isObject()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "field weights is not an object of numbers; send e.g. {\"s1\":2,\"s2\":1}");
        }
        json.properties().forEach(field -> {
            if (!field.getValue().isNumber()) {
                throw new ApiException(
                        ProblemCode.INVALID_REQUEST,
                        "the weight of shard '" + field.getKey() + "' is not a number; it must be 0 or more");
            }
            weights.put(field.getKey(), field.getValue().doubleValue());
        });
        return weights;
    }

    private static OperationRequest.Control control(JsonNode json) {
        long id = JsonBody.number(json, "id", "the ID of an operation")
                .orElseThrow(() -> new ApiException(
                        ProblemCode.INVALID_REQUEST, "field id is missing; specify an ID from the list of operations"));
        Action action = choice(json, "action", Action.values(), a -> a.name().toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new ApiException(
                        ProblemCode.INVALID_REQUEST,
                        "field action is missing; specify pause, resume, throttle or abort"));
        return control(id, action, json);
    }

    /**
     * Parses a REST request that pauses, resumes, throttles or aborts an operation.
     *
     * @throws ApiException if the body is invalid
     */
    static OperationRequest.Control control(long id, Action action, byte[] body) {
        return control(id, action, JsonBody.read(body, action == Action.THROTTLE ? THROTTLE_FIELDS : Set.of()));
    }

    private static OperationRequest.Control control(long id, Action action, JsonNode json) {
        var keys = JsonBody.number(json, "keysPerSecond", "1 or more, or 0 for no throttle");
        if (keys.isPresent() != (action == Action.THROTTLE)) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "field keysPerSecond is required for the action throttle and not allowed for other actions; it is "
                            + (keys.isPresent() ? "given" : "missing"));
        }
        try {
            return new OperationRequest.Control(id, action, keys.orElse(0));
        } catch (IllegalArgumentException e) {
            throw new ApiException(ProblemCode.INVALID_REQUEST, e.getMessage());
        }
    }

    private static <T> Optional<T> choice(JsonNode json, String field, T[] values, Function<T, String> label) {
        Optional<String> given = JsonBody.text(json, field);
        Optional<T> chosen = given.flatMap(text ->
                Arrays.stream(values).filter(v -> label.apply(v).equals(text)).findFirst());
        if (given.isPresent() && chosen.isEmpty()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST,
                    "field " + field + " is '" + given.get() + "'; it must be one of "
                            + Arrays.stream(values).map(label).collect(Collectors.joining(", ")));
        }
        return chosen;
    }
}
