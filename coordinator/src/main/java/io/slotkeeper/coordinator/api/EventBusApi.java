package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles requests on the event bus. A refusal is sent as a reply failure. Its failure code is the HTTP status of the
 * same refusal, and its message is {@code "CODE: sentence"}.
 */
public final class EventBusApi {
    /** Request address: fails a shard over. */
    public static final String FAILOVER = "slotkeeper.failover";
    /** Request address: switches a shard over, or all shards to a zone. */
    public static final String SWITCHOVER = "slotkeeper.switchover";
    /** Request address: starts a maintenance pause. */
    public static final String PAUSE = "slotkeeper.pause";
    /** Request address: ends a maintenance pause. */
    public static final String RESUME = "slotkeeper.resume";
    /** Request address: drains a node, so that it is safe to stop. */
    public static final String DRAIN = "slotkeeper.drain";
    /** Request address: lists all operations, starts one (with {@code kind}), or controls one (with {@code action}). */
    public static final String OPERATIONS = "slotkeeper.operations";
    /** Request address: observes a running cluster without changing it. */
    public static final String OBSERVE = "slotkeeper.observe";
    /** Request address: adopts a running cluster. */
    public static final String ADOPT = "slotkeeper.adopt";
    /** Request address: releases the cluster from management. */
    public static final String RELEASE = "slotkeeper.release";
    /**
     * Publish address: the leader publishes the running operation every second, and once more when the operation has
     * ended.
     */
    public static final String OPERATION_PROGRESS = "slotkeeper.operations.progress";
    /** Request address: returns a snapshot frame of the slot map. */
    public static final String SLOTS_GET = "slotkeeper.slots.get";

    /** All request addresses. */
    static final List<String> REQUESTS =
            List.of(FAILOVER, SWITCHOVER, PAUSE, RESUME, DRAIN, OPERATIONS, OBSERVE, ADOPT, RELEASE, SLOTS_GET);

    private static final Logger LOG = LoggerFactory.getLogger(EventBusApi.class);

    private final Vertx vertx;
    private final CoordinatorOperations operations;
    private final SlotMapPublisher publisher;
    private final OperationPublisher progress;
    private final List<MessageConsumer<?>> consumers = new ArrayList<>();

    /**
     * Creates the API without registering its consumers.
     *
     * @param busShared whether all coordinators share one event bus; if not, each coordinator publishes operation
     *     progress on its own bus
     */
    public EventBusApi(Vertx vertx, boolean busShared, CoordinatorOperations operations, SlotMapPublisher publisher) {
        this.vertx = vertx;
        this.operations = operations;
        this.publisher = publisher;
        this.progress = new OperationPublisher(vertx, busShared, operations);
    }

    /** Returns whether a request changes the cluster, judged by its {@code address} and {@code body}. */
    static boolean isMutating(JsonObject request) {
        String address = request.getString("address", "");
        Object body = request.getValue("body");
        boolean lists =
                address.equals(OPERATIONS) && (body == null || (body instanceof JsonObject json && json.isEmpty()));
        return !lists && !address.equals(SLOTS_GET);
    }

    /** Registers the consumers. The future completes when every member of the cluster can reach them. */
    public Future<Void> start() {
        answer(FAILOVER, (caller, body) -> promote(caller, ElectionKind.FAILOVER, body));
        answer(SWITCHOVER, this::switchOver);
        answer(PAUSE, (caller, body) -> maintain(caller, MaintenanceBody.pause(body)));
        answer(RESUME, (caller, body) -> maintain(caller, MaintenanceBody.resume(body)));
        answer(DRAIN, (caller, body) -> maintain(caller, MaintenanceBody.drain(body)));
        answer(OPERATIONS, this::operate);
        answer(OBSERVE, (caller, body) -> manage(caller, ManagementAction.OBSERVE, body));
        answer(ADOPT, (caller, body) -> manage(caller, ManagementAction.ADOPT, body));
        answer(RELEASE, (caller, body) -> manage(caller, ManagementAction.RELEASE, body));
        consume(SLOTS_GET, this::sendSnapshot);
        progress.start();
        return Future.all(consumers.stream().map(MessageConsumer::completion).toList())
                .mapEmpty();
    }

    /** Any body is valid here, because earlier releases ignored it. */
    private void sendSnapshot(Message<Object> message) {
        Object current = message.body() instanceof JsonObject json ? json.getValue("current") : null;
        if (current != null && !(current instanceof Boolean)) {
            fail(message, new ApiException(ProblemCode.INVALID_REQUEST, "field current is neither true nor false"));
            return;
        }
        SlotEndpoints.snapshot(publisher, Boolean.TRUE.equals(current))
                .onSuccess(snapshot -> message.reply(snapshot.toJson()))
                .onFailure(e -> fail(message, e));
    }

    private void consume(String address, Handler<Message<Object>> handler) {
        consumers.add(vertx.eventBus().<Object>consumer(address, handler));
    }

    /** Registers a request handler. Any failure while parsing, executing or encoding becomes a reply failure. */
    private void answer(String address, BiFunction<Caller, byte[], Future<JsonNode>> answer) {
        consume(
                address,
                message -> Future.succeededFuture()
                        .compose(start -> answer.apply(Caller.ofHeaders(message.headers()), bytes(message.body())))
                        .map(json -> new JsonObject(Responses.bytes(json)))
                        .onSuccess(message::reply)
                        .onFailure(e -> fail(message, e)));
    }

    private Future<JsonNode> switchOver(Caller caller, byte[] body) {
        return PromotionBody.isForAllShards(body)
                ? ZoneSwitchover.run(operations, caller, body)
                : promote(caller, ElectionKind.SWITCHOVER, body);
    }

    private Future<JsonNode> promote(Caller caller, ElectionKind kind, byte[] body) {
        return caller.submit(operations, PromotionBody.ofBus(kind, body)).map(PromotionEndpoints::reply);
    }

    private Future<JsonNode> maintain(Caller caller, MaintenanceRequest request) {
        return caller.submit(operations, request).map(MaintenanceEndpoints::reply);
    }

    private Future<JsonNode> manage(Caller caller, ManagementAction action, byte[] body) {
        ManagementRequest request = ManagementEndpoints.read(action, body);
        return caller.submit(operations, request).map(result -> ManagementEndpoints.reply(request, result));
    }

    private Future<JsonNode> operate(Caller caller, byte[] body) {
        return OperationBody.ofBus(body)
                .map(request -> caller.submit(operations, request)
                        .map(result -> OperationJson.reply(operations.state().operations(), result)))
                .orElseGet(() -> operations
                        .liveProgress()
                        .map(live -> OperationJson.list(operations.state().operations(), live)));
    }

    private static byte[] bytes(Object body) {
        if (body instanceof JsonObject json) {
            return json.encode().getBytes(StandardCharsets.UTF_8);
        }
        throw new ApiException(
                ProblemCode.INVALID_REQUEST, "the body is not a JSON object; send e.g. {\"shard\":\"s1\"}");
    }

    private static void fail(Message<Object> message, Throwable cause) {
        if (cause instanceof ApiException refused) {
            message.fail(refused.status(), refused.code() + ": " + refused.getMessage());
            return;
        }
        LOG.error("Event-bus request to {} failed", message.address(), cause);
        message.fail(
                ProblemCode.INTERNAL_ERROR.httpStatus(),
                ProblemCode.INTERNAL_ERROR
                        + ": the coordinator failed to process the request; see its log for details");
    }
}
