package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Parses the bodies of pause, resume, drain and reassign requests, and of backup reports. Stateless and thread-safe. */
final class MaintenanceBody {
    private static final Set<String> PAUSE_FIELDS = Set.of("shard", "forMillis", "reason");
    private static final Set<String> RESUME_FIELDS = Set.of("shard");
    private static final Set<String> DRAIN_FIELDS = Set.of("undo", "timeoutMillis", "dryRun", "exclusive");
    private static final Set<String> REASSIGN_FIELDS = Set.of("dryRun");
    private static final Set<String> BUS_DRAIN_FIELDS = Set.of("node", "undo", "timeoutMillis", "dryRun", "exclusive");

    private MaintenanceBody() {}

    static MaintenanceRequest pause(byte[] body) {
        JsonNode json = JsonBody.read(body, PAUSE_FIELDS);
        return checked(() -> new MaintenanceRequest.Pause(
                shard(json),
                JsonBody.millis(json, "forMillis", MaintenanceRequest.Pause.DEFAULT_MILLIS, "1000 to 86400000"),
                JsonBody.text(json, "reason").orElse("")));
    }

    static MaintenanceRequest resume(byte[] body) {
        return new MaintenanceRequest.Resume(shard(JsonBody.read(body, RESUME_FIELDS)));
    }

    static MaintenanceRequest drain(String node, byte[] body) {
        return drain(node, JsonBody.read(body, DRAIN_FIELDS));
    }

    /** Parses a drain request from the event bus, where the body names the node. */
    static MaintenanceRequest drain(byte[] body) {
        JsonNode json = JsonBody.read(body, BUS_DRAIN_FIELDS);
        String node = JsonBody.text(json, "node")
                .orElseThrow(() -> new ApiException(
                        ProblemCode.INVALID_REQUEST,
                        "field node is missing; specify a node ID or an agent name, e.g. {\"node\":\"a1\"}"));
        return drain(node, json);
    }

    private static MaintenanceRequest drain(String node, JsonNode json) {
        if (JsonBody.flag(json, "undo")) {
            return new MaintenanceRequest.Undrain(node);
        }
        return checked(() -> JsonBody.flag(json, "exclusive")
                ? new MaintenanceRequest.ExclusiveDrain(
                        node, PromotionBody.timeout(json), JsonBody.flag(json, "dryRun"))
                : new MaintenanceRequest.Drain(node, PromotionBody.timeout(json), JsonBody.flag(json, "dryRun")));
    }

    static MaintenanceRequest reassign(String shard, byte[] body) {
        return new MaintenanceRequest.Reassign(shard, JsonBody.flag(JsonBody.read(body, REASSIGN_FIELDS), "dryRun"));
    }

    static MaintenanceRequest backup(byte[] body) {
        JsonNode json = JsonBody.read(body, Set.of("group", "outcome", "ageMillis", "text"));
        String label = JsonBody.text(json, "outcome").orElse("");
        MaintenanceRequest.ReportBackup.Outcome outcome = Stream.of(MaintenanceRequest.ReportBackup.Outcome.values())
                .filter(each -> each.name().equalsIgnoreCase(label))
                .findFirst()
                .orElseThrow(() ->
                        new ApiException(ProblemCode.INVALID_REQUEST, "field outcome must be good, suspect or failed"));
        return checked(() -> new MaintenanceRequest.ReportBackup(
                JsonBody.text(json, "group").orElse(Maintenance.CLUSTER),
                outcome,
                JsonBody.millis(json, "ageMillis", 0, "0 or more"),
                JsonBody.text(json, "text").orElse("")));
    }

    private static String shard(JsonNode json) {
        return JsonBody.text(json, "shard").orElse(Maintenance.CLUSTER);
    }

    private static MaintenanceRequest checked(Supplier<MaintenanceRequest> request) {
        try {
            return request.get();
        } catch (IllegalArgumentException e) {
            throw new ApiException(ProblemCode.INVALID_REQUEST, e.getMessage());
        }
    }
}
