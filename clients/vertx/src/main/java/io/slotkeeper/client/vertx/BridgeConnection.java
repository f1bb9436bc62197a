package io.slotkeeper.client.vertx;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One connection to a coordinator's TCP bridge. All methods must be called on the context that opened the socket.
 *
 * <p>The bridge rejects a frame with an error that does not identify the frame, and it does not acknowledge an accepted
 * one. It does process frames in order, so a ping follows each frame: an error before the matching pong belongs to that
 * frame.
 */
final class BridgeConnection {
    private static final long PROBE_INTERVAL_MILLIS = 1000;
    private static final int MAX_UNANSWERED_PROBES = 5;
    /** Longer than any request takes, so that the caller's own send timeout decides. */
    private static final long REQUEST_TIMEOUT_MILLIS = 600_000;

    private final Vertx vertx;
    private final NetSocket socket;
    private final BiConsumer<String, Object> publications;
    private final long probeTimer;
    private final Promise<String> closed = Promise.promise();
    /** The frames whose pong has not arrived, oldest first. */
    private final Queue<Unconfirmed> unconfirmed = new ArrayDeque<>();
    /** The requests without a reply, by reply address. */
    private final Map<String, Promise<Object>> pending = new HashMap<>();

    private long requestCount;
    private int unansweredProbes;

    private record Unconfirmed(Promise<Void> accepted, ReplyException ifRejected) {}

    /** Takes over a socket. {@code publications} receives the address and body of each published message. */
    BridgeConnection(Vertx vertx, NetSocket socket, BiConsumer<String, Object> publications) {
        this.vertx = vertx;
        this.socket = socket;
        this.publications = publications;
        this.probeTimer = vertx.setPeriodic(PROBE_INTERVAL_MILLIS, tick -> probe());
        socket.handler(new BridgeFraming(this::onFrame, () -> close("the port is not a TCP bridge")));
        socket.exceptionHandler(e -> close(e.toString()));
        socket.closeHandler(v -> close("the coordinator closed the connection"));
    }

    /** Returns a future that completes with the reason when the connection has closed. */
    Future<String> closed() {
        return closed.future();
    }

    /** Closes the connection if the coordinator has lost contact with the leader. The future then fails. */
    Future<Void> checkLeader() {
        // A rejected ping has no pong, so later errors could no longer be matched with their frames.
        return write(BridgeFraming.encode(ping().put("requireLeader", true)), BridgeRefusals.noLeader())
                .onFailure(e -> close(e.getMessage()));
    }

    Future<Void> register(String address, Optional<String> token) {
        return send(frame("register", address, headers(token)), BridgeRefusals.tokenRequired());
    }

    /** Sends a request once. The future fails only with a {@link ReplyException}. */
    Future<Object> request(String address, JsonObject body, Optional<String> token, ReplyException ifRejected) {
        if (closed().isComplete()) {
            return Future.failedFuture(BridgeRefusals.notSent(closed().result()));
        }
        String replyAddress = "reply-" + ++requestCount;
        Promise<Object> reply = Promise.promise();
        pending.put(replyAddress, reply);
        // Without localOnly, the bridge could pass the request to a coordinator that has just died.
        JsonObject headers =
                headers(token).put("timeout", REQUEST_TIMEOUT_MILLIS).put("localOnly", true);
        send(frame("send", address, headers).put("replyAddress", replyAddress).put("body", body), ifRejected)
                .onFailure(reply::tryFail);
        return reply.future().andThen(done -> pending.remove(replyAddress));
    }

    /** Closes the connection, and fails the unanswered requests with an unknown outcome. */
    void close(String reason) {
        if (!closed.tryComplete(reason)) {
            return;
        }
        vertx.cancelTimer(probeTimer);
        socket.close();
        List.copyOf(pending.values()).forEach(reply -> reply.tryFail(BridgeRefusals.outcomeUnknown(reason)));
        List.copyOf(unconfirmed).forEach(frame -> frame.accepted().tryFail(reason));
        unconfirmed.clear();
    }

    /** Counts probes instead of time, so that a pause of this process is not blamed on the coordinator. */
    private void probe() {
        if (++unansweredProbes > MAX_UNANSWERED_PROBES) {
            close("the coordinator does not respond");
        } else {
            checkLeader();
        }
    }

    private Future<Void> send(JsonObject frame, ReplyException ifRejected) {
        return write(BridgeFraming.encode(frame).appendBuffer(BridgeFraming.encode(ping())), ifRejected);
    }

    /** Writes frames of which the last is a ping. */
    private Future<Void> write(Buffer frames, ReplyException ifRejected) {
        if (closed().isComplete()) {
            return Future.failedFuture(closed().result());
        }
        Promise<Void> accepted = Promise.promise();
        unconfirmed.add(new Unconfirmed(accepted, ifRejected));
        socket.write(frames);
        return accepted.future();
    }

    private void onFrame(JsonObject frame) {
        unansweredProbes = 0;
        String address = frame.getString("address", "");
        Promise<Object> reply = pending.get(address);
        switch (frame.getString("type", "")) {
            case "pong" ->
                Optional.ofNullable(unconfirmed.poll())
                        .ifPresent(oldest -> oldest.accepted().tryComplete());
            case "err" -> {
                if (reply != null) {
                    reply.tryFail(BridgeRefusals.of(frame));
                } else if (address.isEmpty()) {
                    Optional.ofNullable(unconfirmed.peek())
                            .ifPresent(oldest -> oldest.accepted().tryFail(oldest.ifRejected()));
                }
            }
            case "message" -> {
                if (reply != null) {
                    reply.tryComplete(frame.getValue("body"));
                } else {
                    publications.accept(address, frame.getValue("body"));
                }
            }
            default -> {
                // A newer coordinator may send other frame types.
            }
        }
    }

    private static JsonObject ping() {
        return new JsonObject().put("type", "ping");
    }

    private static JsonObject frame(String type, String address, JsonObject headers) {
        return new JsonObject().put("type", type).put("address", address).put("headers", headers);
    }

    private static JsonObject headers(Optional<String> token) {
        JsonObject headers = new JsonObject();
        token.ifPresent(secret -> headers.put("authorization", "Bearer " + secret));
        return headers;
    }

    /** Encodes and decodes the frames of the TCP bridge: a four-byte big-endian length, followed by a JSON object. */
    static final class BridgeFraming implements Handler<Buffer> {
        /** Far above the largest slot map, and below the length that the first bytes of an HTTP or TLS reply spell. */
        private static final int MAX_FRAME_BYTES = 64 << 20;

        private final RecordParser parser = RecordParser.newFixed(Integer.BYTES);
        private final Consumer<JsonObject> frames;
        private final Runnable onGarbage;
        private boolean expectsLength = true;

        BridgeFraming(Consumer<JsonObject> frames, Runnable onGarbage) {
            this.frames = frames;
            this.onGarbage = onGarbage;
            parser.handler(this::onRecord);
        }

        static Buffer encode(JsonObject frame) {
            Buffer json = frame.toBuffer();
            return Buffer.buffer().appendInt(json.length()).appendBuffer(json);
        }

        @Override
        public void handle(Buffer received) {
            parser.handle(received);
        }

        private void onRecord(Buffer bytes) {
            try {
                if (expectsLength) {
                    parser.fixedSizeMode(length(bytes));
                } else {
                    parser.fixedSizeMode(Integer.BYTES);
                    frames.accept(new JsonObject(bytes));
                }
                expectsLength = !expectsLength;
            } catch (DecodeException | ClassCastException e) {
                // Everything after an invalid frame is discarded, because the next frame boundary is unknown.
                parser.handler(discarded -> {});
                onGarbage.run();
            }
        }

        private static int length(Buffer header) {
            int length = header.getInt(0);
            if (length < 1 || length > MAX_FRAME_BYTES) {
                throw new DecodeException("invalid frame length " + length);
            }
            return length;
        }
    }

    /** Creates failures in the coordinators' format: the code is an HTTP status, and the message is "CODE: sentence". */
    static final class BridgeRefusals {
        private BridgeRefusals() {}

        static ReplyException tokenRequired() {
            return refusal(
                    401, "TOKEN_REQUIRED: the API token is missing or unknown; use BridgeEndpoints.withTokenFile");
        }

        static ReplyException adminTokenRequired() {
            return refusal(403, "ADMIN_TOKEN_REQUIRED: this request needs a valid API token with the admin role");
        }

        static ReplyException noLeader() {
            return refusal(503, "NOT_READY: the coordinator has no leader");
        }

        static ReplyException notSent(String reason) {
            return refusal(503, "NOT_READY: the request was not sent (" + reason + "); retry later");
        }

        static ReplyException outcomeUnknown(String reason) {
            return refusal(
                    504,
                    "OUTCOME_UNKNOWN: the request may have taken effect (" + reason
                            + "); read the slot map before retrying");
        }

        /** Converts the error frame that answers a request. */
        static ReplyException of(JsonObject frame) {
            String message = frame.getString("message", "");
            return switch (frame.getString("failureType", "")) {
                case "RECIPIENT_FAILURE" -> refusal(frame.getInteger("failureCode"), message);
                case "NO_HANDLERS" -> notSent("the coordinator is starting or stopping");
                default -> outcomeUnknown(message);
            };
        }

        private static ReplyException refusal(int status, String message) {
            return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, status, message);
        }
    }
}
