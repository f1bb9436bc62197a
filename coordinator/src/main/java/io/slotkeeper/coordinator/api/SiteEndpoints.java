package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.site.SiteOperations;
import io.slotkeeper.coordinator.site.SiteOperations.Action;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.SiteReadiness;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves the state of the sites, and the steps that move the coordinators' work between them. No request is forwarded. */
record SiteEndpoints(CoordinatorOperations operations, SiteOperations sites) {
    private static final int MAX_PROBLEMS = 5;

    Future<JsonNode> show(RoutingContext ctx) {
        Optional<String> zone = Optional.ofNullable(ctx.queryParams().get("zone"));
        return operations.overview().map(overview -> details(overview, zone));
    }

    Future<JsonNode> perform(RoutingContext ctx) {
        Caller caller = HttpAccess.caller(ctx);
        JsonBody body = JsonBody.read(JsonBody.bytesOf(ctx), "action", "zone");
        Action action = Stream.of(Action.values())
                .filter(known -> body.text("action").equals(Optional.of(ApiJson.label(known))))
                .findFirst()
                .orElseThrow(() -> ApiException.invalid("action must be declare, retire, activate or follow"));
        String zone = body.text("zone").orElse("");
        if (zone.isEmpty() == (action == Action.DECLARE)) {
            throw ApiException.invalid("the action declare needs a zone, and no other takes one");
        }
        String text = "the site action " + ApiJson.label(action);
        caller.requireAdmin(text);
        return Future.fromCompletionStage(
                        sites.perform(action, zone).toCompletionStage(),
                        ctx.vertx().getOrCreateContext())
                .recover(failure -> Future.failedFuture(
                        failure instanceof SiteOperations.RefusedException
                                ? new ApiException(ProblemCode.SITE_NOT_READY, failure.getMessage())
                                : new ApiException(
                                        RefusalCode.OUTCOME_UNKNOWN, failure.getMessage() + "; repeat the request")))
                .onSuccess(_ -> caller.recordChange(operations, "", text))
                .compose(_ -> operations.overview())
                .map(overview -> details(overview, Optional.empty()));
    }

    /** Adds the readiness of the standby site to a status, if there is such a site. */
    void addTo(ObjectNode status, ClusterOverview overview) {
        SiteReadiness readiness = SiteReadiness.of(overview, operations.state().sites(), Optional.empty());
        if (!readiness.secondSite().isEmpty()) {
            status.set("standby", summary(readiness));
        }
    }

    private ObjectNode summary(SiteReadiness readiness) {
        List<String> problems = Stream.concat(
                        sites.view().problem().stream(),
                        readiness.shards().stream()
                                .flatMap(row -> row.problem().map(problem -> row.shard() + ": " + problem).stream()))
                .toList();
        ObjectNode json = ApiJson.object()
                .put("secondSite", readiness.secondSite())
                .put("ready", problems.isEmpty() && !readiness.secondSite().isEmpty())
                .put("maxLagBytes", readiness.maxLagBytes());
        problems.stream().limit(MAX_PROBLEMS).forEach(json.putArray("problems")::add);
        return json;
    }

    private ObjectNode details(ClusterOverview overview, Optional<String> zone) {
        SiteReadiness readiness = SiteReadiness.of(overview, operations.state().sites(), zone);
        SiteOperations.View view = sites.view();
        ObjectNode json = ApiJson.object()
                .put("id", operations.id())
                .put("site", view.site())
                .put("role", ApiJson.label(view.role()))
                .put("leads", view.leads())
                .put("otherRole", view.other().map(ApiJson::label).orElse(null))
                .put("generation", operations.state().sites().generation())
                .put("twoGroups", operations.state().sites().twoGroups())
                .put("operationInProgress", operations.state().operations().hasLive());
        json.set("standby", summary(readiness));
        ArrayNode shards = json.putArray("shards");
        readiness
                .shards()
                .forEach(row -> shards.addObject()
                        .put("id", row.shard())
                        .put("primary", row.primary().agent())
                        .put("primaryReachable", row.isPrimaryReachable())
                        .put("primaryReportAgeMillis", row.primary().reportAgeMillis())
                        .put("successor", row.successor().map(NodeStatus::agent).orElse(null))
                        .put("lagBytes", row.lagBytes())
                        .put("problem", row.problem().orElse(null)));
        return json;
    }
}
