package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.line.LineException;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.coordinator.JsonMessage;
import io.slotkeeper.core.migrate.PlanWeighing;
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
record LeaderCalls(Lines lines, AppliedPosition progress) {
    private static final long MARGIN_MILLIS = 5000;
    private static final long LASTS_MILLIS = 5000;
    private static final String PROGRESS = "progress";

    /** Returns the address at which a coordinator accepts one kind of request. */
    static String address(String coordinator, String name) {
        return "slotkeeper.internal.coordinator." + coordinator + "." + name;
    }

    /** Starts accepting requests that other coordinators forward to this coordinator. */
    void serve(String self, Function<Request<?>, Future<? extends Result>> answer) {
        for (RequestForm form : RequestForm.values()) {
            lines.answer(
                    address(self, form.address()), bytes -> answer.apply(form.readRequest(JsonMessage.decode(bytes)))
                            .map(result -> JsonMessage.encode(form.write(result).put(PROGRESS, progress.now()))));
        }
    }

    /**
     * Forwards a request to the leader. A missing response is converted to a refusal.
     *
     * <p>A response can arrive before the records that it refers to. It is held back until those records are applied
     * here, so that the client's next read sees the change.
     */
    Future<Result> forward(String leader, Request<?> request) {
        RequestForm form = RequestForm.of(request);
        byte[] bytes = JsonMessage.encode(form.write(request));
        return lines.ask(address(leader, form.address()), bytes, lastsMillis(request) + MARGIN_MILLIS)
                .map(JsonMessage::decode)
                .compose(reply -> progress.await(reply.getLong(PROGRESS, 0L)).map(reached -> form.readResult(reply)))
                .otherwise(failure -> LineException.isUndelivered(failure)
                        ? new Result.Refused(
                                RefusalCode.NOT_LEADER, "the leader " + leader + " cannot be reached; try again")
                        : new Result.Refused(
                                RefusalCode.OUTCOME_UNKNOWN,
                                "the leader " + leader
                                        + " did not answer; check the status before repeating the request"));
    }

    /** Returns how long the leader may take to process the request. */
    private static long lastsMillis(Request<?> request) {
        if (request instanceof PromotionRequest promotion) {
            return promotion.timeoutMillis();
        }
        if (request instanceof MaintenanceRequest.Declare) {
            return LASTS_MILLIS;
        }
        if (request instanceof MaintenanceRequest) {
            return request instanceof MaintenanceRequest.Drain drain ? drain.timeoutMillis() : 0;
        }
        if (request instanceof OperationRequest.Start start) {
            return OperationRequests.SPARES_MILLIS + (start.dryRun() ? PlanWeighing.LASTS_MILLIS : 0);
        }
        return request instanceof OperationRequest ? 0 : LASTS_MILLIS;
    }
}
