package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.List;

/** Serves what {@code slotkeeper backup} needs: {@code GET /v1/data-sets} and {@code POST /v1/backups}. */
record BackupEndpoints(CoordinatorOperations operations) {
    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get("/v1/data-sets", ctx -> Responses.json(ctx, dataSets(operations.state()))),
                RestOperation.post(
                        "/v1/backups",
                        ctx -> Responses.json(
                                ctx,
                                HttpAccess.caller(ctx)
                                        .submit(operations, MaintenanceBody.backup(JsonBody.bytesOf(ctx))),
                                MaintenanceEndpoints::reply)));
    }

    private static JsonNode dataSets(ClusterState state) {
        ObjectNode json = ApiJson.object().put("clusterId", state.clusterId());
        ObjectNode streams = json.putObject("streams");
        state.dataSets().forEach((shard, dataSet) -> dataSet.streams().forEach(streams.putArray(shard)::add));
        return json;
    }
}
