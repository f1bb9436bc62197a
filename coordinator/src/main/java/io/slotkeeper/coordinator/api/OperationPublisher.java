package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.overview.LiveProgress;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the progress of operations on the event bus: every second while an operation is running, and once more when
 * it has ended. Publishes only if this coordinator is the leader or has its own event bus. All messages are sent from
 * one context, so that no progress message can follow the final one.
 */
final class OperationPublisher {
    private static final long INTERVAL_MILLIS = 1000;
    private static final Logger LOG = LoggerFactory.getLogger(OperationPublisher.class);

    private final Vertx vertx;
    private final Context context;
    private final boolean busShared;
    private final CoordinatorOperations operations;

    OperationPublisher(Vertx vertx, boolean busShared, CoordinatorOperations operations) {
        this.busShared = busShared;
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.operations = operations;
    }

    void start() {
        operations.onOperationEnded(ended -> context.runOnContext(v -> publish(ended, Optional.empty())));
        vertx.setPeriodic(INTERVAL_MILLIS, tick -> context.runOnContext(v -> publishProgress()));
    }

    private void publishProgress() {
        if (current().isEmpty() || (busShared && !operations.leader().equals(Optional.of(operations.id())))) {
            return;
        }
        // The operation may end while its progress is being fetched.
        operations
                .liveProgress()
                .onSuccess(live -> current().ifPresent(operation -> publish(operation, live)))
                .onFailure(e -> LOG.debug("Cannot fetch the progress of the running operation", e));
    }

    private Optional<Operation> current() {
        return operations.state().operations().current();
    }

    private void publish(Operation operation, Optional<LiveProgress> live) {
        vertx.eventBus()
                .publish(
                        EventBusApi.OPERATION_PROGRESS,
                        new JsonObject(Responses.bytes(
                                OperationJson.operation(operations.state().operations(), operation, live))));
    }
}
