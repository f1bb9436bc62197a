package io.slotkeeper.coordinator.control;

import static io.slotkeeper.coordinator.PeerMessages.address;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.RequestFailedException;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.reshard.OperationRequests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Forwards requests from a follower to the leader, and returns the leader's responses.
 *
 * @param applied supplies how far this coordinator has applied the log: the sequence number of the next history event, which is the same
 *     on all coordinators
 */
record LeaderForwarder(Vertx vertx, MessageTransport transport, LongSupplier applied) {
    private static final long MARGIN_MILLIS = 5000;
    private static final long DEFAULT_TIMEOUT_MILLIS = 5000;
    private static final long PROGRESS_TIMEOUT_MILLIS = 500;
    private static final long RETRY_MILLIS = 50;
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final String PROGRESS = "progress";

    /** Starts accepting requests that other coordinators forward to this coordinator. */
    void serve(String self, Function<Request<?>, Future<? extends Result>> answer) {
        for (RequestCodec codec : RequestCodec.values()) {
            for (String name : codec.addresses()) {
                transport.handleRequests(
                        address(self, name),
                        bytes -> answer.apply(codec.readRequest(PeerMessages.decode(bytes)))
                                .map(result ->
                                        PeerMessages.encode(codec.write(result).put(PROGRESS, applied.getAsLong()))));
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
        byte[] bytes = PeerMessages.encode(codec.write(request));
        return transport
                .request(address(leader, codec.address()), bytes, timeoutMillis(request) + MARGIN_MILLIS)
                .map(PeerMessages::decode)
                .compose(reply -> awaitApplied(reply.getLong(PROGRESS, 0L)).map(reached -> codec.readResult(reply)))
                .otherwise(failure -> RequestFailedException.isUndelivered(failure)
                        ? new Result.Refused(
                                RefusalCode.NOT_LEADER, "the leader " + leader + " cannot be reached; try again")
                        : new Result.Refused(
                                RefusalCode.OUTCOME_UNKNOWN,
                                "the leader " + leader
                                        + " did not answer; check the status before repeating the request"));
    }

    private Future<Long> awaitApplied(long position) {
        return retry(() -> Future.succeededFuture(applied.getAsLong()), reached -> reached < position);
    }

    /**
     * Repeats an attempt until its result is not retryable, for about as long as a leader election takes.
     *
     * @param retryable identifies the results after which another attempt is useful and safe
     */
    <T> Future<T> retry(Supplier<Future<T>> attempt, Predicate<T> retryable) {
        return retry(attempt, retryable, System.nanoTime() + ELECTION_NANOS);
    }

    private <T> Future<T> retry(Supplier<Future<T>> attempt, Predicate<T> retryable, long deadline) {
        return attempt.get()
                .compose(result -> retryable.test(result) && System.nanoTime() - deadline < 0
                        ? vertx.timer(RETRY_MILLIS).compose(_ -> retry(attempt, retryable, deadline))
                        : Future.succeededFuture(result));
    }

    /** Returns how long the leader may take to process the request. */
    private static long timeoutMillis(Request<?> request) {
        return switch (request) {
            case PromotionRequest promotion -> promotion.timeoutMillis();
            case MaintenanceRequest.Declare _ -> DEFAULT_TIMEOUT_MILLIS;
            case MaintenanceRequest.ExclusiveDrain drain -> drain.timeoutMillis();
            case MaintenanceRequest.Drain drain -> drain.timeoutMillis();
            case OperationRequest.Start start ->
                (start.kind() == OperationKind.REBALANCE_BY_MEMORY
                                ? ShardMeasurement.TIMEOUT_MILLIS
                                : OperationRequests.SPARE_WAIT_MILLIS)
                        + (start.dryRun() ? PlanEstimator.TIMEOUT_MILLIS : 0);
            case MaintenanceRequest _, OperationRequest _ -> 0;
            default -> DEFAULT_TIMEOUT_MILLIS;
        };
    }

    /** Starts answering progress requests from other coordinators. */
    void serveProgress(String self, Supplier<Future<Optional<LiveProgress>>> answer) {
        transport.handleRequests(
                address(self, PROGRESS),
                _ -> answer.get()
                        .map(live ->
                                PeerMessages.encode(live.map(RecordJson::write).orElseGet(JsonObject::new))));
    }

    /**
     * Returns the leader's progress, or empty if no operation is running. Does not wait for the log to catch up: the numbers are only
     * displayed, and being slightly ahead of the log is harmless.
     */
    Future<Optional<LiveProgress>> askProgress(String leader) {
        return transport
                .request(address(leader, PROGRESS), new byte[0], PROGRESS_TIMEOUT_MILLIS)
                .map(PeerMessages::decode)
                .map(json ->
                        json.isEmpty() ? Optional.empty() : Optional.of(RecordJson.read(json, LiveProgress.class)));
    }
}
