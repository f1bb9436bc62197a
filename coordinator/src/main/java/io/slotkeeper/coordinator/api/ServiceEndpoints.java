package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.coordinator.consensus.SnapshotFile;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.raftlog.ClusterState;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;
import java.util.Optional;

/** Serves the health checks, the metrics and the state backup. */
record ServiceEndpoints(
        CoordinatorOperations operations, SlotMapPublisher publisher, PrometheusMeterRegistry registry) {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    private static final String INDEX = """
            Slotkeeper coordinator

            /v1/status        the cluster at a glance
            /v1/slots         the slot map; /v1/slots/stream streams its changes (WebSocket)
            /v1/shards        shards; POST /v1/shards/{id}/switchover and /failover
            /v1/nodes         nodes and their agents
            /v1/history       history events with their reasons
            /health/live      /health/ready      /metrics
            /openapi.yaml     the complete API specification
            """;

    static void index(RoutingContext ctx) {
        Responses.send(ctx, 200, "text/plain; charset=utf-8", Buffer.buffer(INDEX));
    }

    /**
     * Returns a backup of the coordinator state. The backup is Base64 text, so that it survives any kind of file
     * transfer.
     */
    JsonNode backup(RoutingContext ctx) {
        if (!HttpAccess.isAdmin(ctx)) {
            throw new ApiException(
                    ProblemCode.ADMIN_TOKEN_REQUIRED,
                    "a backup contains the password hashes of managed users, so it requires a token that is marked `admin`");
        }
        ClusterState state = operations.state();
        if (!state.initialized()) {
            throw new ApiException(
                    ProblemCode.NOT_READY,
                    "this coordinator has not received any state from a leader yet, so there is nothing to back up");
        }
        return ApiJson.object()
                .put("cluster", state.clusterId())
                .put("version", state.map().version())
                .put("backup", Base64.getEncoder().encodeToString(SnapshotFile.encode(state)));
    }

    static void live(RoutingContext ctx) {
        Responses.json(ctx, ApiJson.object().put("status", "live"));
    }

    void liveOrServing(RoutingContext ctx) {
        ApiException.requireServed(
                !ctx.queryParams().contains("serving") || publisher.standing().acceptsClients());
        live(ctx);
    }

    Future<JsonNode> ready(RoutingContext ctx) {
        ApiException.requireServed(isServed(publisher.standing(), ctx));
        Optional<String> group = RequestUrl.group(ctx);
        return operations.status().map(all -> {
            ClusterOverview overview = group.map(all::ofGroup).orElse(all);
            if (!overview.ready()) {
                throw new ApiException(ProblemCode.NOT_READY, overview.text());
            }
            return ApiJson.object().put("status", "ready").put("text", overview.text());
        });
    }

    /** Returns whether the group that the request names is served, or else all shards. */
    static boolean isServed(MapStanding standing, RoutingContext ctx) {
        return RequestUrl.group(ctx).map(standing::serves).orElseGet(standing.withheld()::isEmpty);
    }

    void metrics(RoutingContext ctx) {
        ctx.vertx()
                .executeBlocking(registry::scrape, false)
                .onSuccess(text -> Responses.send(ctx, 200, PROMETHEUS, Buffer.buffer(text)))
                .onFailure(ctx::fail);
    }
}
