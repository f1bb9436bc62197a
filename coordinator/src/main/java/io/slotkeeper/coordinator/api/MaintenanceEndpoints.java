package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Executes the requests that the leader answers with one sentence: pauses, drains, reassignments, backup reports,
 * changes of the management mode, and drills. Methods throw {@link ApiException} for an invalid body.
 */
record MaintenanceEndpoints(CoordinatorOperations operations) {
    Future<JsonNode> pause(Caller caller, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "shard", "forMillis", "reason");
        return submit(
                caller,
                () -> new MaintenanceRequest.Pause(
                        body.text("shard").orElse(Maintenance.CLUSTER),
                        body.millis("forMillis", MaintenanceRequest.Pause.DEFAULT_MILLIS, "1000 to 86400000"),
                        body.text("reason").orElse("")));
    }

    Future<JsonNode> resume(Caller caller, byte[] bytes) {
        String shard = JsonBody.read(bytes, "shard").text("shard").orElse(Maintenance.CLUSTER);
        return submit(caller, () -> new MaintenanceRequest.Resume(shard));
    }

    Future<JsonNode> drain(Caller caller, String node, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "undo", "timeoutMillis", "dryRun", "exclusive");
        return submit(caller, () -> drainRequest(node, body));
    }

    /** Executes a drain request from the event bus, where the body names the node. */
    Future<JsonNode> drainOnBus(Caller caller, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "node", "undo", "timeoutMillis", "dryRun", "exclusive");
        String node = body.required("node", "specify a node ID or an agent name, e.g. {\"node\":\"a1\"}");
        return submit(caller, () -> drainRequest(node, body));
    }

    private static MaintenanceRequest drainRequest(String node, JsonBody body) {
        if (body.flag("undo")) {
            return new MaintenanceRequest.Undrain(node);
        }
        return body.flag("exclusive")
                ? new MaintenanceRequest.ExclusiveDrain(node, PromotionEndpoints.timeout(body), body.flag("dryRun"))
                : new MaintenanceRequest.Drain(node, PromotionEndpoints.timeout(body), body.flag("dryRun"));
    }

    Future<JsonNode> reassign(Caller caller, String shard, byte[] bytes) {
        boolean dryRun = JsonBody.read(bytes, "dryRun").flag("dryRun");
        return submit(caller, () -> new MaintenanceRequest.Reassign(shard, dryRun));
    }

    Future<JsonNode> reportBackup(Caller caller, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "group", "outcome", "ageMillis", "text");
        String label = body.text("outcome").orElse("");
        MaintenanceRequest.ReportBackup.Outcome outcome = Stream.of(MaintenanceRequest.ReportBackup.Outcome.values())
                .filter(each -> each.name().equalsIgnoreCase(label))
                .findFirst()
                .orElseThrow(() -> ApiException.invalid("field outcome must be good, suspect or failed"));
        return submit(
                caller,
                () -> new MaintenanceRequest.ReportBackup(
                        body.text("group").orElse(Maintenance.CLUSTER),
                        outcome,
                        body.millis("ageMillis", 0, "0 or more"),
                        body.text("text").orElse("")));
    }

    Future<JsonNode> submit(Caller caller, Supplier<MaintenanceRequest> request) {
        return caller.perform(operations, JsonBody.checked(request))
                .map(MaintenanceResult.Done.class::cast)
                .map(done -> ApiJson.object()
                        .put("shard", ApiJson.scope(done.shard()))
                        .put("node", done.node().map(NodeId::hex).orElse(null))
                        .put("leftMillis", done.leftMillis())
                        .put("text", done.text()));
    }

    /** Changes the management mode of the cluster or of a group. */
    Future<JsonNode> manage(Caller caller, ManagementAction action, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "dryRun", "group");
        ManagementRequest request = new ManagementRequest(action, body.flag("dryRun"), body.group());
        return caller.perform(operations, request)
                .map(result -> ApiJson.object()
                        .put("wish", action.label())
                        .put("dryRun", request.dryRun())
                        .put("text", ((ManagementResult.Accepted) result).text()));
    }

    /** Injects a fault on purpose. */
    Future<JsonNode> drill(Caller caller, byte[] bytes) {
        JsonBody body = JsonBody.read(bytes, "fault", "node", "shard", "forMillis", "dryRun");
        DrillFault fault = JsonBody.choose("fault", body.text("fault").orElse(""), DrillFault.values(), ApiJson::label);
        Optional<String> node = body.text("node");
        Optional<String> shard = body.text("shard");
        Optional<String> superfluous = switch (fault.target()) {
            case NODE -> shard.map(_ -> "a node: omit the field shard");
            case SHARD -> node.map(_ -> "a shard: omit the field node");
            case LEADER -> node.or(() -> shard).map(_ -> "the leader: omit the fields node and shard");
        };
        if (superfluous.isPresent()) {
            throw ApiException.invalid("the drill " + ApiJson.label(fault) + " targets " + superfluous.get());
        }
        DrillRequest request = JsonBody.checked(() -> new DrillRequest(
                fault,
                node.or(() -> shard).orElse(""),
                body.millis("forMillis", DrillRequest.DEFAULT_FOR_MILLIS, "100 to 60000"),
                body.flag("dryRun")));
        return caller.perform(operations, request)
                .map(DrillResult.Started.class::cast)
                .map(begun -> ApiJson.object()
                        .put("fault", ApiJson.label(begun.fault()))
                        .put("text", begun.text())
                        .put("dryRun", begun.dryRun()));
    }
}
