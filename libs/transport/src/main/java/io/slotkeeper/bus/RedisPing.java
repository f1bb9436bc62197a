package io.slotkeeper.bus;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Probes which server, if any, responds at a node's address. Use an instance on one event loop only.
 *
 * <p>Any reply is informative, even an authentication error. So the probe needs no password or certificate, and does
 * not need to know whether the node uses TLS.
 */
public final class RedisPing {
    private static final int TIMEOUT_MILLIS = 400;
    private static final Buffer CLUSTER_MYID = Buffer.buffer("CLUSTER MYID\r\n");
    private static final String NODE_ID_PREFIX = "$40\r\n";
    private static final int NODE_ID_LENGTH = 40;
    /** An empty TLS ClientHello. A TLS server responds to it with an alert. */
    private static final Buffer EMPTY_CLIENT_HELLO = Buffer.buffer(new byte[] {22, 3, 1, 0, 4, 1, 0, 0, 0});

    private static final int TLS_ALERT = 21;
    private static final int TLS_HANDSHAKE = 22;

    private static final int MAX_INFO_BYTES = 8192;
    private static final Pattern RUN_ID = Pattern.compile("\nrun_id:([0-9a-f]{40})\r");

    private final Vertx vertx;
    private final NetClient client;
    private final int connectMillis;

    public RedisPing(Vertx vertx) {
        this(vertx, vertx.createNetClient(), TIMEOUT_MILLIS);
    }

    private RedisPing(Vertx vertx, NetClient client, int connectMillis) {
        this.vertx = vertx;
        this.client = client;
        this.connectMillis = connectMillis;
    }

    /** Returns a probe with another connect timeout, if one is given. The timeout for the reply stays the same. */
    public RedisPing withConnectTimeout(Optional<Integer> millis) {
        return millis.map(other -> new RedisPing(vertx, client, other)).orElse(this);
    }

    /** Returns what responds at the address of the expected node. The future fails if nothing responds in time. */
    public Future<Presence> probe(String host, int port, NodeId expected) {
        return probeWith(host, port, received -> plainResult(received, expected));
    }

    /**
     * Returns what responds at the address of a server without cluster mode. Such a server has no ID, so the best result
     * is {@link Presence#UNIDENTIFIED}. The future fails if nothing responds in time.
     */
    public Future<Presence> probeStandalone(String host, int port) {
        return probeWith(host, port, RedisPing::standaloneResult);
    }

    /**
     * Reads a server's run ID with {@code INFO server}. Without credentials, this works only for a server without a password and without TLS.
     * The result is empty for other servers, and the future never fails.
     */
    public Future<String> runId(String host, int port) {
        return exchange(Buffer.buffer("INFO server\r\n"), host, port, RedisPing::runIdResult)
                .otherwise("");
    }

    private static Optional<String> runIdResult(Buffer received) {
        Matcher found = RUN_ID.matcher(received.toString(StandardCharsets.ISO_8859_1));
        if (found.find()) {
            return Optional.of(found.group(1));
        }
        return received.getByte(0) != '$' || received.length() > MAX_INFO_BYTES ? Optional.of("") : Optional.empty();
    }

    /** Only a server in cluster mode replies to {@code CLUSTER MYID} with anything but an error. */
    private static Optional<Presence> standaloneResult(Buffer received) {
        return Optional.of(
                isTls(received) || received.getByte(0) == '-' ? Presence.UNIDENTIFIED : Presence.OTHER_SERVER);
    }

    private Future<Presence> probeWith(String host, int port, Function<Buffer, Optional<Presence>> parser) {
        Future<Presence> plainResult = exchange(CLUSTER_MYID, host, port, parser);
        Future<Presence> tlsResult = exchange(EMPTY_CLIENT_HELLO, host, port, RedisPing::tlsResult);
        return Future.any(plainResult, tlsResult)
                .map(any -> plainResult.succeeded() ? plainResult.result() : tlsResult.result());
    }

    /** Interprets the reply to {@code CLUSTER MYID}. Returns empty while the reply is incomplete. */
    private static Optional<Presence> plainResult(Buffer received, NodeId expected) {
        if (isTls(received)) {
            return Optional.of(Presence.UNIDENTIFIED);
        }
        String text = received.toString(StandardCharsets.ISO_8859_1);
        if (!text.startsWith("$")) {
            return Optional.of(Presence.ofError(text));
        }
        int begin = NODE_ID_PREFIX.length();
        return text.length() < begin + NODE_ID_LENGTH
                ? Optional.empty()
                : Optional.of(Presence.of(expected, text.substring(begin, begin + NODE_ID_LENGTH)));
    }

    /** Interprets the reply to the ClientHello. A reply that is not TLS is ignored. */
    private static Optional<Presence> tlsResult(Buffer received) {
        return isTls(received) ? Optional.of(Presence.UNIDENTIFIED) : Optional.empty();
    }

    private static boolean isTls(Buffer received) {
        int first = received.getByte(0);
        return first == TLS_ALERT || first == TLS_HANDSHAKE;
    }

    private <T> Future<T> exchange(Buffer request, String host, int port, Function<Buffer, Optional<T>> parser) {
        return HostNames.SYSTEM
                .resolve(vertx, SocketAddress.inetSocketAddress(port, host))
                .compose(remote -> client.connect(
                        new ConnectOptions().setRemoteAddress(remote).setTimeout(connectMillis)))
                .compose(socket -> readReply(socket, request, parser));
    }

    private static <T> Future<T> readReply(NetSocket socket, Buffer request, Function<Buffer, Optional<T>> parser) {
        Promise<T> answered = Promise.promise();
        Buffer received = Buffer.buffer();
        socket.handler(bytes -> {
            received.appendBuffer(bytes);
            parser.apply(received).ifPresent(answered::tryComplete);
        });
        socket.closeHandler(closed -> answered.tryFail("the server closed the connection"));
        // A TLS server may reset a plain-text connection, and vice versa.
        socket.exceptionHandler(answered::tryFail);
        return socket.write(request)
                .compose(written -> answered.future().timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                .onComplete(result -> socket.close());
    }
}
