package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.publish.MapFrame;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Serves {@code /v1/slots} and {@code /v1/keys}, which locate slots and keys. */
record SlotEndpoints(CoordinatorOperations operations, SlotMapPublisher publisher) {
    private static final String KEYS = "/v1/keys/";

    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get("/v1/slots", this::slots),
                RestOperation.get("/v1/slots/{slot}", this::slot),
                RestOperation.get("/v1/slots/{slot}/content", this::content),
                RestOperation.get(KEYS + "{key}", this::key));
    }

    private void slots(RoutingContext ctx) {
        // Read from the publisher, not from the state: a client resumes the stream at this version, so the stream must
        // not be behind it.
        snapshot(publisher, QueryParameter.flag(ctx, "current"))
                .onSuccess(snapshot -> send(ctx, snapshot))
                .onFailure(ctx::fail);
    }

    /** Returns the newest snapshot. The future fails if the map is withheld, or must be current and is not provably so. */
    static Future<MapFrame> snapshot(SlotMapPublisher publisher, boolean mustBeCurrent) {
        if (!mustBeCurrent) {
            return Future.succeededFuture(publisher.standing()).map(standing -> {
                ApiException.requireServed(standing.servesMap());
                return publisher.snapshot();
            });
        }
        return publisher.isCurrent().map(current -> {
            if (!current) {
                throw new ApiException(
                        ProblemCode.NOT_READY,
                        "this coordinator is behind or cannot reach a quorum, so its map may be stale; ask another one");
            }
            return publisher.snapshot();
        });
    }

    private static void send(RoutingContext ctx, MapFrame snapshot) {
        String tag = "\"" + snapshot.version() + "\"";
        ctx.response().putHeader(HttpHeaders.ETAG, tag).putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
        if (matches(ctx.request().getHeader(HttpHeaders.IF_NONE_MATCH), tag)) {
            ctx.response().setStatusCode(304).end();
        } else {
            Responses.send(ctx, 200, Responses.JSON, snapshot.bytes());
        }
    }

    /** Compares entity tags with the weak comparison of RFC 9110, section 13.1.2. */
    private static boolean matches(String ifNoneMatch, String tag) {
        return ifNoneMatch != null
                && Arrays.stream(ifNoneMatch.split(","))
                        .map(String::trim)
                        .anyMatch(t -> t.equals("*") || t.equals(tag) || t.equals("W/" + tag));
    }

    private void slot(RoutingContext ctx) {
        requireSlots();
        Responses.json(ctx, location(slotOf(ctx)));
    }

    /**
     * Returns the number and size of the keys in a slot. A replica does the scan if there is one, so that clients of
     * the primary are not delayed.
     */
    private void content(RoutingContext ctx) {
        requireSlots();
        int slot = slotOf(ctx);
        String shard = owner(slot, operations.state().map()).id();
        SlotSet one = SlotSet.of(List.of(SlotRange.of(slot)));
        Responses.json(ctx, operations.submit(OperationRequest.Start.sizeQuery(one)), result -> {
            if (result instanceof Result.Refused refused) {
                throw new ApiException(refused);
            }
            Optional<ScanStats> estimate = result instanceof OperationResult.Planned planned
                    ? planned.weights().stream().flatMap(Optional::stream).findFirst()
                    : Optional.empty();
            return ApiJson.object()
                    .put("slot", slot)
                    .put("shard", shard)
                    .put("keys", estimate.map(ScanStats::keys).orElse(null))
                    .put("bytes", estimate.map(ScanStats::bytes).orElse(null))
                    .put(
                            "biggestKeyBytes",
                            estimate.map(ScanStats::biggestBytes).orElse(null));
        });
    }

    private void requireSlots() {
        if (ApiJson.hasGroups(operations.state())) {
            throw new ApiException(
                    RefusalCode.NO_SLOTS,
                    "these servers run without cluster mode, so there are no slots, and each group has its own keys;"
                            + " see `slotkeeper status` or /v1/shards for the primary of each group");
        }
    }

    private static int slotOf(RoutingContext ctx) {
        String given = ctx.pathParam("slot");
        if (!given.matches("[0-9]{1,5}") || Integer.parseInt(given) >= KeySlot.SLOTS) {
            throw new ApiException(
                    ProblemCode.UNKNOWN_SLOT, "slot '" + given + "' does not exist; slots are 0 to 16383");
        }
        return Integer.parseInt(given);
    }

    private void key(RoutingContext ctx) {
        requireSlots();
        byte[] key = PercentEncoding.decode(ctx.request().path().substring(KEYS.length()));
        Responses.json(ctx, location(KeySlot.of(key)));
    }

    private ObjectNode location(int slot) {
        SlotMap map = operations.state().map();
        MapStanding standing = publisher.standing();
        ApiException.requireServed(
                map.ownerOf(slot).map(shard -> standing.serves(shard.id())).orElse(standing.servesMap()));
        return ApiJson.slot(slot, owner(slot, map), map);
    }

    private static Shard owner(int slot, SlotMap map) {
        return map.ownerOf(slot)
                .orElseThrow(() -> new ApiException(
                        ProblemCode.SLOT_NOT_ASSIGNED,
                        "slot " + slot + " is not assigned to a shard at version " + map.version()
                                + "; wait until the cluster is formed, see /v1/status"));
    }
}
