package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.RequestFailedException;
import io.slotkeeper.coordinator.JsonMessage;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.reshard.OperationRequests;
import io.vertx.core.Future;
import java.util.function.Function;

/** Forwards requests from a follower to the leader, and returns the leader's responses. */
record LeaderForwarder(MessageTransport transport, AppliedPosition progress) {
    private static final long MARGIN_MILLIS = 5000;
    private static final long DEFAULT_TIMEOUT_MILLIS = 5000;
    private static final String PROGRESS = "progress";

    /** Returns the address at which a coordinator accepts one kind of request. */
    static String address(String coordinator, String name) {
        return "slotkeeper.internal.coordinator." + coordinator + "." + name;
    }

    /** Starts accepting requests that other coordinators forward to this coordinator. */
    void serve(String self, Function<Request<?>, Future<? extends Result>> answer) {
        for (RequestCodec codec : RequestCodec.values()) {
            for (String name : codec.addresses()) {
                transport.handleRequests(
                        address(self, name),
                        bytes -> answer.apply(codec.readRequest(JsonMessage.decode(bytes)))
                                .map(result ->
                                        JsonMessage.encode(codec.write(result).put(PROGRESS, progress.now()))));
            }
        }
    }

    /**
     * Forwards a request to the leader. A missing response is converted to a refusal.
     *
     * <p>A response can arrive before the records that it refers to. It is held back until those records are applied
     * here, so that the client's next read sees the change.
     */
    Future<Result> forward(String leader, Request<?> request) {
        RequestCodec codec = RequestCodec.of(request);
        byte[] bytes = JsonMessage.encode(codec.write(request));
        return transport
                .request(address(leader, codec.address()), bytes, timeoutMillis(request) + MARGIN_MILLIS)
                .map(JsonMessage::decode)
                .compose(reply -> progress.await(reply.getLong(PROGRESS, 0L)).map(reached -> codec.readResult(reply)))
                .otherwise(failure -> RequestFailedException.isUndelivered(failure)
                        ? new Result.Refused(
                                RefusalCode.NOT_LEADER, "the leader " + leader + " cannot be reached; try again")
                        : new Result.Refused(
                                RefusalCode.OUTCOME_UNKNOWN,
                                "the leader " + leader
                                        + " did not answer; check the status before repeating the request"));
    }

    /** Returns how long the leader may take to process the request. */
    private static long timeoutMillis(Request<?> request) {
        if (request instanceof PromotionRequest promotion) {
            return promotion.timeoutMillis();
        }
        if (request instanceof MaintenanceRequest.Declare) {
            return DEFAULT_TIMEOUT_MILLIS;
        }
        if (request instanceof MaintenanceRequest.ExclusiveDrain drain) {
            return drain.timeoutMillis();
        }
        if (request instanceof MaintenanceRequest) {
            return request instanceof MaintenanceRequest.Drain drain ? drain.timeoutMillis() : 0;
        }
        if (request instanceof OperationRequest.Start start) {
            return (start.kind() == OperationKind.REBALANCE_BY_MEMORY
                            ? ShardMeasurement.TIMEOUT_MILLIS
                            : OperationRequests.SPARE_WAIT_MILLIS)
                    + (start.dryRun() ? PlanEstimator.TIMEOUT_MILLIS : 0);
        }
        return request instanceof OperationRequest ? 0 : DEFAULT_TIMEOUT_MILLIS;
    }
}
