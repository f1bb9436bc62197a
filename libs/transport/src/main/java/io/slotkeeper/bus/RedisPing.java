package io.slotkeeper.bus;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Probes which server, if any, responds at a node's address. Use an instance on one event loop only.
 *
 * <p>Any reply is informative, even an authentication error. So the probe needs no password or certificate, and does
 * not need to know whether the node uses TLS.
 */
public final class RedisPing {
    private static final int TIMEOUT_MILLIS = 400;
    private static final Buffer QUESTION = Buffer.buffer("CLUSTER MYID\r\n");
    private static final String NAME_FOLLOWS = "$40\r\n";
    private static final int NAME_LENGTH = 40;
    /** An empty TLS ClientHello. A TLS server responds to it with an alert. */
    private static final Buffer GREETING = Buffer.buffer(new byte[] {22, 3, 1, 0, 4, 1, 0, 0, 0});

    private static final int TLS_ALERT = 21;
    private static final int TLS_HANDSHAKE = 22;

    private final NetClient client;

    public RedisPing(Vertx vertx) {
        this.client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(TIMEOUT_MILLIS));
    }

    /** Returns what responds at the address of the expected node. The future fails if nothing responds in time. */
    public Future<Presence> at(String host, int port, NodeId expected) {
        Future<Presence> named = say(QUESTION, host, port, heard -> named(heard, expected));
        Future<Presence> encrypted = say(GREETING, host, port, RedisPing::encrypted);
        return Future.any(named, encrypted).map(any -> named.succeeded() ? named.result() : encrypted.result());
    }

    /** Interprets the reply to {@code CLUSTER MYID}. Returns empty while the reply is incomplete. */
    private static Optional<Presence> named(Buffer heard, NodeId expected) {
        if (isTls(heard)) {
            return Optional.of(Presence.SOMEBODY);
        }
        String text = heard.toString(StandardCharsets.ISO_8859_1);
        if (!text.startsWith("$")) {
            return Optional.of(Presence.ofRefusal(text));
        }
        int begin = NAME_FOLLOWS.length();
        return text.length() < begin + NAME_LENGTH
                ? Optional.empty()
                : Optional.of(Presence.of(expected, text.substring(begin, begin + NAME_LENGTH)));
    }

    /** Interprets the reply to the ClientHello. A reply that is not TLS is ignored. */
    private static Optional<Presence> encrypted(Buffer heard) {
        return isTls(heard) ? Optional.of(Presence.SOMEBODY) : Optional.empty();
    }

    private static boolean isTls(Buffer heard) {
        int first = heard.getByte(0);
        return first == TLS_ALERT || first == TLS_HANDSHAKE;
    }

    private Future<Presence> say(Buffer words, String host, int port, Function<Buffer, Optional<Presence>> meaning) {
        return client.connect(port, host).compose(socket -> answer(socket, words, meaning));
    }

    private static Future<Presence> answer(
            NetSocket socket, Buffer words, Function<Buffer, Optional<Presence>> meaning) {
        Promise<Presence> answered = Promise.promise();
        Buffer heard = Buffer.buffer();
        socket.handler(bytes -> {
            heard.appendBuffer(bytes);
            meaning.apply(heard).ifPresent(answered::tryComplete);
        });
        socket.closeHandler(closed -> answered.tryFail("the server closed the connection"));
        // A TLS server may reset a plain-text connection, and vice versa.
        socket.exceptionHandler(answered::tryFail);
        return socket.write(words)
                .compose(written -> answered.future().timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                .onComplete(result -> socket.close());
    }
}
