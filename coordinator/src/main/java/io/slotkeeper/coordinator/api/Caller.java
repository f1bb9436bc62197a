package io.slotkeeper.coordinator.api;

import io.slotkeeper.bus.access.Grant;
import io.slotkeeper.bus.access.Role;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The origin of a request. Every interface submits its changes through this class, which limits a group's token to that group, records
 * the origin of each change in the history, and logs each refusal.
 *
 * @param origin the interface and the client's address, such as {@code REST from 10.0.0.5}
 */
public record Caller(Grant grant, String origin) {
    private static final Logger LOG = LoggerFactory.getLogger(Caller.class);

    /** After these refusals, the request may have changed something. */
    private static final Set<RefusalCode> MAY_HAVE_CHANGED = Set.of(RefusalCode.OUTCOME_UNKNOWN, RefusalCode.TIMED_OUT);

    /** Returns the caller at the other end of a connection. */
    public static Caller of(Grant grant, String protocol, SocketAddress client) {
        return new Caller(grant, protocol + " from " + client.hostAddress());
    }

    /** Submits a request. The future fails with {@link ApiException} if the token belongs to another group. */
    public <A extends Result> Future<A> submit(CoordinatorOperations operations, Request<A> request) {
        RequestSummary summary = RequestSummary.of(request, operations.state());
        if (!mayChange(summary.shard())) {
            return Future.failedFuture(forbid(summary.describe()));
        }
        long before = operations.state().nextSequence();
        return operations.submit(request).compose(result -> {
            if (result instanceof Result.Refused refused && summary.effect() != RequestSummary.Effect.NONE) {
                logRefusal(summary.describe(), refused.code().name());
            }
            if (!hasChanged(summary, result, operations.state().nextSequence() > before)) {
                return Future.succeededFuture(result);
            }
            Future<Void> recorded = recordChange(operations, summary.shard().orElse(""), summary.describe());
            // A drill may be about to kill this coordinator.
            return request instanceof DrillRequest ? Future.succeededFuture(result) : recorded.map(result);
        });
    }

    /** Like {@link #submit}, but a refusal also fails the future with {@link ApiException}. */
    <A extends Result> Future<A> perform(CoordinatorOperations operations, Request<A> request) {
        return submit(operations, request).map(ApiException::unlessRefused);
    }

    /** Throws {@link ApiException} unless the caller may change everything. */
    void requireAdmin(String action) {
        if (!mayChange(Optional.empty())) {
            throw forbid(action);
        }
    }

    private static boolean hasChanged(RequestSummary summary, Result result, boolean historyGrew) {
        if (result instanceof Result.Refused refused && !MAY_HAVE_CHANGED.contains(refused.code())) {
            return false;
        }
        return summary.effect() == RequestSummary.Effect.ALWAYS
                || (summary.effect() == RequestSummary.Effect.IF_IN_HISTORY && historyGrew);
    }

    /** Never fails, because the change has been made. The log has the line even if the leader is lost meanwhile. */
    Future<Void> recordChange(CoordinatorOperations operations, String shard, String action) {
        String text = this + " requested " + action + ".";
        LOG.info("{}", text);
        return operations
                .submit(new MaintenanceRequest.RecordCaller(shard, text))
                .transform(ended -> Future.succeededFuture());
    }

    /** Returns whether the caller may change a shard or group, or everything if none is given. */
    public boolean mayChange(Optional<String> shard) {
        return grant.role() == Role.ADMIN
                && (grant.group().isEmpty() || grant.group().equals(shard));
    }

    /** Logs and returns the refusal of a request that {@link #mayChange} does not allow. */
    ApiException forbid(String action) {
        logRefusal(action, ProblemCode.ADMIN_TOKEN_REQUIRED.name());
        return new ApiException(
                ProblemCode.ADMIN_TOKEN_REQUIRED,
                grant.group()
                        .map(group ->
                                "this token may act only on group " + group + "; name that group or one of its nodes")
                        .orElse("this token is read-only; changes require a token that is marked `admin`"));
    }

    /** Logs a refused attempt. */
    public void logRefusal(String action, String code) {
        LOG.warn("{} was refused {}: {}.", this, action.replaceAll("\\p{Cntrl}", "?"), code);
    }

    /** Returns the headers with which the bridge passes a caller to {@link EventBusApi}. */
    Map<String, String> toHeaders() {
        return Map.of(
                "slotkeeper-origin", origin,
                "slotkeeper-name", grant.name().orElse(""),
                "slotkeeper-group", grant.group().orElse(""));
    }

    /** Reverses {@link #toHeaders}. The clustered event bus authenticates no sender, so every member may change everything. */
    static Caller ofHeaders(MultiMap headers) {
        Function<String, Optional<String>> header = name -> Optional.ofNullable(headers.get("slotkeeper-" + name))
                .filter(value -> value.matches("\\p{Print}{1,128}"));
        return new Caller(
                new Grant(Role.ADMIN, header.apply("name"), header.apply("group")),
                header.apply("origin").orElse("clustered event bus"));
    }

    @Override
    public String toString() {
        return grant.name().orElse("An unnamed caller") + " (" + origin + ")";
    }
}
