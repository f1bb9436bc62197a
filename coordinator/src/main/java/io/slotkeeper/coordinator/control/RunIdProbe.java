package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.map.Node;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the run ID of a node with {@code INFO server}. The coordinator has no credentials, so this works only for a
 * node without a password and without TLS. Use an instance on one event loop.
 */
final class RunIdProbe {
    private static final int TIMEOUT_MILLIS = 400;
    private static final int MAX_REPLY_BYTES = 8192;
    private static final Pattern RUN_ID = Pattern.compile("\nrun_id:([0-9a-f]{40})\r");

    private final Vertx vertx;
    private final NetClient client;

    RunIdProbe(Vertx vertx) {
        this.vertx = vertx;
        this.client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(TIMEOUT_MILLIS));
    }

    /** Returns the node's run ID, or an empty string if the node does not disclose it. The future never fails. */
    Future<String> of(Node node) {
        return HostNames.SYSTEM
                .resolve(vertx, SocketAddress.inetSocketAddress(node.port(), node.host()))
                .compose(client::connect)
                .compose(RunIdProbe::ask)
                .otherwise("");
    }

    private static Future<String> ask(NetSocket socket) {
        Promise<String> runId = Promise.promise();
        StringBuilder reply = new StringBuilder();
        socket.handler(bytes -> {
            Matcher found = RUN_ID.matcher(reply.append(bytes.toString(StandardCharsets.ISO_8859_1)));
            if (found.find()) {
                runId.tryComplete(found.group(1));
            } else if (reply.charAt(0) != '$' || reply.length() > MAX_REPLY_BYTES) {
                runId.tryComplete("");
            }
        });
        socket.exceptionHandler(runId::tryFail);
        return socket.write("INFO server\r\n")
                .compose(written -> runId.future().timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                .onComplete(result -> socket.close());
    }
}
