package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.publish.SubscriberGroup;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /v1/slots/stream}: upgrades the request to a WebSocket and passes it to the publisher. */
record StreamEndpoint(SubscriberGroup group, SlotMapPublisher publisher) {
    /** The only supported subprotocol. A client that offers no subprotocol gets the same frames. */
    static final String SUBPROTOCOL = "slotkeeper.v1.json";

    private static final Logger LOG = LoggerFactory.getLogger(StreamEndpoint.class);

    List<RestOperation> endpoints() {
        return List.of(RestOperation.get("/v1/slots/stream", this::open));
    }

    private void open(RoutingContext ctx) {
        HttpServerRequest request = ctx.request();
        OptionalLong since = QueryParameter.number(ctx, "since", 0, Long.MAX_VALUE);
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
}
