package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.ManagementAction;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    private static final long PROGRESS_INTERVAL_MILLIS = 1000;

    private final Vertx vertx;
    /** All progress is published from this context, so that no message about an operation can follow the final one. */
    private final Context context;

    private final boolean busShared;
    private final CoordinatorOperations operations;
    private final SlotMapPublisher publisher;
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
        this.context = vertx.getOrCreateContext();
        this.busShared = busShared;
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
        PromotionEndpoints promotions = new PromotionEndpoints(operations);
        MaintenanceEndpoints maintenance = new MaintenanceEndpoints(operations);
        answer(FAILOVER, (caller, body) -> promotions.onBus(caller, ElectionKind.FAILOVER, body));
        answer(SWITCHOVER, (caller, body) -> promotions.onBus(caller, ElectionKind.SWITCHOVER, body));
        answer(PAUSE, maintenance::pause);
        answer(RESUME, maintenance::resume);
        answer(DRAIN, maintenance::drainOnBus);
        answer(OPERATIONS, new OperationEndpoints(operations)::onBus);
        answer(OBSERVE, (caller, body) -> maintenance.manage(caller, ManagementAction.OBSERVE, body));
        answer(ADOPT, (caller, body) -> maintenance.manage(caller, ManagementAction.ADOPT, body));
        answer(RELEASE, (caller, body) -> maintenance.manage(caller, ManagementAction.RELEASE, body));
        consume(SLOTS_GET, this::sendSnapshot);
        operations.onOperationEnded(ended -> context.runOnContext(v -> publish(ended, Optional.empty())));
        vertx.setPeriodic(PROGRESS_INTERVAL_MILLIS, tick -> context.runOnContext(v -> publishProgress()));
        return Future.all(consumers.stream().map(MessageConsumer::completion).toList())
                .mapEmpty();
    }

    /** Any body is valid here, because earlier releases ignored it. */
    private void sendSnapshot(Message<Object> message) {
        Object current = message.body() instanceof JsonObject json ? json.getValue("current") : null;
        if (current != null && !(current instanceof Boolean)) {
            fail(message, ApiException.invalid("field current is neither true nor false"));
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
    private void answer(String address, BiFunction<Caller, byte[], Future<? extends JsonNode>> answer) {
        consume(
                address,
                message -> Future.succeededFuture()
                        .compose(start -> answer.apply(Caller.ofHeaders(message.headers()), bytes(message.body())))
                        .map(json -> new JsonObject(Responses.bytes(json)))
                        .onSuccess(message::reply)
                        .onFailure(e -> fail(message, e)));
    }

    private static byte[] bytes(Object body) {
        if (body instanceof JsonObject json) {
            return json.encode().getBytes(StandardCharsets.UTF_8);
        }
        throw ApiException.invalid("the body is not a JSON object; send e.g. {\"shard\":\"s1\"}");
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

    /** Publishes only if this coordinator is the leader or has its own event bus. */
    private void publishProgress() {
        if (currentOperation().isEmpty() || (busShared && !operations.leader().equals(Optional.of(operations.id())))) {
            return;
        }
        // The operation may end while its progress is being fetched.
        operations
                .liveProgress()
                .onSuccess(live -> currentOperation().ifPresent(operation -> publish(operation, live)))
                .onFailure(e -> LOG.debug("Cannot fetch the progress of the running operation", e));
    }

    private Optional<Operation> currentOperation() {
        return operations.state().operations().current();
    }

    private void publish(Operation operation, Optional<LiveProgress> live) {
        vertx.eventBus()
                .publish(
                        OPERATION_PROGRESS,
                        new JsonObject(Responses.bytes(
                                OperationJson.operation(operations.state().operations(), operation, live))));
    }
}
