package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Parses the bodies of failover and switchover requests. Stateless and thread-safe. */
final class PromotionBody {
    private static final Set<String> REST_FIELDS = Set.of("to", "epoch", "timeoutMillis", "dryRun", "zone", "force");
    private static final Set<String> BUS_FIELDS = Set.of("shard", "to", "timeoutMillis", "dryRun", "zone", "force");
    private static final Set<String> ALL_SHARDS_FIELDS = Set.of("zone", "timeoutMillis", "dryRun");

    private PromotionBody() {}

    /**
     * Parses the body of a REST request, which may be empty.
     *
     * @throws ApiException if the body is invalid
     */
    static PromotionRequest ofRest(ElectionKind kind, String shard, byte[] body) {
        return request(kind, shard, JsonBody.read(body, REST_FIELDS));
    }

    /** Returns the shard epoch that the sender of a REST request has seen in a dry run. */
    static OptionalLong epochOf(byte[] body) {
        return JsonBody.number(JsonBody.read(body, REST_FIELDS), "epoch", "the epoch from a dry run");
    }

    /**
     * Parses an event-bus request.
     *
     * @throws ApiException if the body is invalid
     */
    static PromotionRequest ofBus(ElectionKind kind, byte[] body) {
        JsonNode json = JsonBody.read(body, BUS_FIELDS);
        String shard = JsonBody.text(json, "shard")
                .orElseThrow(() -> new ApiException(
                        ProblemCode.INVALID_REQUEST,
                        "field shard is missing; name the shard, e.g. {\"shard\":\"s1\"}"));
        return request(kind, shard, json);
    }

    /** Returns whether an event-bus request names a zone, but no shard. */
    static boolean isForAllShards(byte[] body) {
        JsonNode json = JsonBody.read(body, BUS_FIELDS);
        return !json.has("shard") && json.has("zone");
    }

    /**
     * Parses a request to switch all shards over, and returns one request per shard.
     *
     * @throws ApiException if the body is invalid
     */
    static List<PromotionRequest> ofAllShards(Collection<Shard> shards, byte[] body) {
        JsonNode json = JsonBody.read(body, ALL_SHARDS_FIELDS);
        if (JsonBody.text(json, "zone").isEmpty()) {
            throw new ApiException(
                    ProblemCode.INVALID_REQUEST, "field zone is missing; name the zone, e.g. {\"zone\":\"a\"}");
        }
        return shards.stream()
                .map(shard -> request(ElectionKind.SWITCHOVER, shard.id(), json))
                .toList();
    }

    private static PromotionRequest request(ElectionKind kind, String shard, JsonNode json) {
        try {
            return new PromotionRequest(
                    kind,
                    shard,
                    JsonBody.text(json, "to"),
                    timeout(json),
                    JsonBody.flag(json, "dryRun"),
                    JsonBody.text(json, "zone"),
                    JsonBody.flag(json, "force"));
        } catch (IllegalArgumentException e) {
            throw new ApiException(ProblemCode.INVALID_REQUEST, e.getMessage());
        }
    }

    /** Returns the maximum time that writes may stay paused, in milliseconds. */
    static long timeout(JsonNode json) {
        return JsonBody.millis(json, "timeoutMillis", PromotionRequest.DEFAULT_TIMEOUT_MILLIS, "100 to 60000");
    }
}
