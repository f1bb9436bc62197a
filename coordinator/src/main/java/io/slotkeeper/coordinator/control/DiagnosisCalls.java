package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.ShardStatus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Lets a follower report the leader's diagnosis of the cluster. Only the leader probes nodes and knows why it does not fail a shard
 * over, so a follower's own diagnosis can call a dead primary ready.
 */
record DiagnosisCalls(MessageTransport transport) {
    private static final long TIMEOUT_MILLIS = 500;
    private static final String REQUEST = "diagnosis";

    void serve(String self, Supplier<Future<ClusterOverview>> overview) {
        transport.handleRequests(
                PeerMessages.address(self, REQUEST),
                question -> overview.get().map(DiagnosisCalls::write).map(PeerMessages::encode));
    }

    /** Returns a follower's overview with the leader's diagnosis. The future fails if the leader does not answer. */
    Future<ClusterOverview> ask(String leader, ClusterOverview own) {
        return transport
                .request(PeerMessages.address(leader, REQUEST), new byte[0], TIMEOUT_MILLIS)
                .map(PeerMessages::decode)
                .map(json -> merge(own, json));
    }

    static JsonObject write(ClusterOverview overview) {
        JsonObject shards = new JsonObject();
        overview.shards()
                .forEach(status -> shards.put(
                        status.shard().id(),
                        new JsonObject()
                                .put("epoch", status.shard().epoch())
                                .put("state", status.shard().state().name())
                                .put("findings", write(status.findings()))
                                .put("refusal", status.refusal().orElse(null))));
        return new JsonObject()
                .put("ready", overview.ready())
                .put("phase", overview.phase())
                .put("text", overview.text())
                .put("warnings", write(overview.warnings()))
                .put("shards", shards);
    }

    private static JsonArray write(List<ShardStatus.Finding> findings) {
        return new JsonArray(findings.stream().map(RecordJson::write).toList());
    }

    /** Keeps the follower's overview while it has other shards, because it would not be ready with the map that it serves. */
    static ClusterOverview merge(ClusterOverview own, JsonObject leader) {
        JsonObject shards = leader.getJsonObject("shards");
        if (shards.size() != own.shards().size()
                || !own.shards().stream().allMatch(status -> isSame(status.shard(), shards))) {
            return own;
        }
        return new ClusterOverview(
                leader.getBoolean("ready"),
                leader.getString("phase"),
                leader.getString("text"),
                own.nodes(),
                own.shards().stream()
                        .map(status -> merge(
                                status, shards.getJsonObject(status.shard().id())))
                        .toList(),
                own.pauses(),
                own.operation(),
                read(leader.getJsonArray("warnings")));
    }

    private static boolean isSame(Shard shard, JsonObject shards) {
        JsonObject other = shards.getJsonObject(shard.id());
        return other != null
                && other.getLong("epoch") == shard.epoch()
                && other.getString("state").equals(shard.state().name());
    }

    private static ShardStatus merge(ShardStatus own, JsonObject leader) {
        return new ShardStatus(
                own.shard(),
                read(leader.getJsonArray("findings")),
                Optional.ofNullable(leader.getString("refusal")),
                own.maxLagBytes(),
                own.leaseMillis(),
                own.failoverDelayMillis(),
                own.syncsEveryWrite());
    }

    private static List<ShardStatus.Finding> read(JsonArray findings) {
        return IntStream.range(0, findings.size())
                .mapToObj(findings::getJsonObject)
                .map(finding -> RecordJson.read(finding, ShardStatus.Finding.class))
                .toList();
    }
}
