package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.publish.FrameEncoder;
import io.slotkeeper.coordinator.publish.MapFrame;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.publish.SubscriberGroup;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the slot map and its stream, and locates slots and keys. */
record SlotEndpoints(CoordinatorOperations operations, SlotMapPublisher publisher) {
    /** The only supported subprotocol. A client that offers no subprotocol gets the same frames. */
    static final String SUBPROTOCOL = "slotkeeper.v1.json";

    private static final Logger LOG = LoggerFactory.getLogger(SlotEndpoints.class);

    void slots(RoutingContext ctx) {
        // Read from the publisher, not from the state: a client resumes the stream at this version, so the stream must
        // not be behind it.
        snapshot(publisher, RequestUrl.flag(ctx, "current"))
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

    /** Upgrades the request to a WebSocket and passes it to the publisher. */
    void stream(RoutingContext ctx, SubscriberGroup group) {
        HttpServerRequest request = ctx.request();
        OptionalLong since = RequestUrl.number(ctx, "since", 0, Long.MAX_VALUE);
        if (!"websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE))) {
            ctx.response().putHeader(HttpHeaders.UPGRADE, "websocket");
            throw new ApiException(
                    ProblemCode.UPGRADE_REQUIRED,
                    "this endpoint is a WebSocket; connect with ws://, or read the map once at /v1/slots");
        }
        checkSubprotocol(request.headers().getAll("Sec-WebSocket-Protocol"));
        // A client without a map still gets the last one, if the agents confirm it.
        if (since.isPresent() && !group.hasLeaderContact()) {
            throw new ApiException(
                    ProblemCode.NOT_READY,
                    "this coordinator has no leader and cannot stream changes; connect to another coordinator");
        }
        ApiException.requireServed(publisher.standing().servesMap());
        request.toWebSocket()
                .onSuccess(socket -> group.add(socket, since))
                .onFailure(e -> LOG.debug("{} failed to open a stream: {}", request.remoteAddress(), e.toString()));
    }

    private static void checkSubprotocol(List<String> offered) {
        boolean known = offered.isEmpty()
                || offered.stream()
                        .flatMap(line -> Arrays.stream(line.split(",")))
                        .anyMatch(name -> name.trim().equals(SUBPROTOCOL));
        if (!known) {
            throw new ApiException(
                    ProblemCode.UNSUPPORTED_SUBPROTOCOL,
                    "none of the offered subprotocols is known; offer " + SUBPROTOCOL + ", or none");
        }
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

    JsonNode slot(RoutingContext ctx) {
        requireSlots();
        return location(slotOf(ctx));
    }

    /**
     * Returns the number and size of the keys in a slot. A replica does the scan if there is one, so that clients of
     * the primary are not delayed.
     */
    Future<JsonNode> content(RoutingContext ctx) {
        requireSlots();
        int slot = slotOf(ctx);
        String shard = owner(slot, operations.state().map()).id();
        SlotSet one = SlotSet.of(List.of(SlotRange.of(slot)));
        return operations.submit(OperationRequest.Start.sizeQuery(one)).map(result -> {
            Optional<ScanStats> estimate = ApiException.unlessRefused(result) instanceof OperationResult.Planned planned
                    ? planned.weights().stream().flatMap(Optional::stream).findFirst()
                    : Optional.empty();
            return OperationJson.addSizeEstimate(
                    ApiJson.object().put("slot", slot).put("shard", shard), estimate);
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

    JsonNode key(RoutingContext ctx) {
        requireSlots();
        return location(KeySlot.of(RequestUrl.decode(ctx.request().path().substring("/v1/keys/".length()))));
    }

    private ObjectNode location(int slot) {
        SlotMap map = operations.state().map();
        MapStanding standing = publisher.standing();
        ApiException.requireServed(
                map.ownerOf(slot).map(shard -> standing.serves(shard.id())).orElse(standing.servesMap()));
        Shard shard = owner(slot, map);
        ObjectNode json = ApiJson.object().put("slot", slot).put("shard", shard.id());
        json.put("version", map.version()).set("primary", FrameEncoder.node(shard.primary(), map));
        ArrayNode replicas = json.putArray("replicas");
        shard.replicas().forEach(replica -> replicas.add(FrameEncoder.node(replica, map)));
        return FrameEncoder.withInSyncSet(json, shard, map);
    }

    private static Shard owner(int slot, SlotMap map) {
        return map.ownerOf(slot)
                .orElseThrow(() -> new ApiException(
                        ProblemCode.SLOT_NOT_ASSIGNED,
                        "slot " + slot + " is not assigned to a shard at version " + map.version()
                                + "; wait until the cluster is formed, see /v1/status"));
    }
}
