package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.plan.FailureReport;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Serves {@code GET /v1/placement}, which reports how the loss of each zone or host would affect the shards. */
record PlacementEndpoints(CoordinatorOperations operations) {
    List<RestOperation> endpoints() {
        return List.of(RestOperation.get("/v1/placement", this::placement));
    }

    private void placement(RoutingContext ctx) {
        Responses.json(
                ctx,
                operations.overview(),
                overview -> report(operations.state().map(), overview));
    }

    private static JsonNode report(SlotMap map, ClusterOverview overview) {
        Set<NodeId> inSync = idsOf(overview, NodeStatus::isInSync);
        Set<NodeId> standbys = idsOf(overview, status -> status.priority() == 0);
        ObjectNode json = ApiJson.object().put("version", map.version());
        ArrayNode losses = json.putArray("losses");
        FailureReport.of(map, inSync, standbys).losses().forEach(loss -> losses.add(loss(loss)));
        return json;
    }

    private static Set<NodeId> idsOf(ClusterOverview overview, Predicate<NodeStatus> wanted) {
        return overview.nodes().stream()
                .filter(wanted)
                .flatMap(status -> status.node().stream())
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    private static ObjectNode loss(FailureReport.Loss loss) {
        ObjectNode json = ApiJson.object()
                .put("domain", loss.domain().label())
                .put("name", loss.name())
                .put("survived", loss.isSurvived());
        ArrayNode shards = json.putArray("shards");
        for (FailureReport.Impact impact : loss.shards()) {
            ObjectNode shard = shards.addObject()
                    .put("shard", impact.shard())
                    .put("effect", impact.effect().label());
            shard.set("left", addresses(impact.survivors()));
            shard.set("down", addresses(impact.down()));
        }
        return json;
    }

    private static ArrayNode addresses(List<Node> nodes) {
        ArrayNode array = ApiJson.object().arrayNode();
        nodes.forEach(node -> array.add(node.address()));
        return array;
    }
}
