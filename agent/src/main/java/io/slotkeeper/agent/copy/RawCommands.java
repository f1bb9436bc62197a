package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Runs short RESP exchanges on a dedicated raw socket: the login at the start of a copy, and pipelines of many small
 * commands.
 */
final class RawCommands {
    private static final String PONG = "+PONG\r\n";

    private RawCommands() {}

    /** Returns the encoded commands as a buffer. */
    static Buffer bufferOf(RespWriter commands) {
        return Buffer.buffer(commands.length()).appendBytes(commands.array(), 0, commands.length());
    }

    /**
     * Logs in to another node and names the connection. An error reply fails the future with the text of
     * {@link TargetErrors}. The caller may replace the socket's handlers afterwards.
     */
    static Future<Void> logInToTarget(NetSocket socket, Optional<Credentials> credentials, String name) {
        return logIn(socket, credentials, TargetErrors::describe, "CLIENT", "SETNAME", name);
    }

    /** Logs in to the agent's own node and sends one command whose expected reply is OK. */
    static Future<Void> logInToSource(NetSocket socket, Optional<Credentials> credentials, String... words) {
        return logIn(socket, credentials, error -> SourceErrors.describe("run " + words[0], error), words);
    }

    /** Logs in through an import gate, which passes on only the commands of a {@code MIGRATE}. */
    static Future<Void> logInToGate(NetSocket socket, Optional<Credentials> credentials) {
        return logIn(socket, credentials, TargetErrors::describe, "SELECT", "0");
    }

    private static Future<Void> logIn(
            NetSocket socket, Optional<Credentials> credentials, UnaryOperator<String> describeError, String... words) {
        RespWriter out = new RespWriter();
        credentials.ifPresent(login -> appendAuth(out, login));
        out.command(words);
        return sendAndReadLines(socket, out, credentials.isPresent() ? 2 : 1)
                .compose(replies -> firstError(replies)
                        .<Future<Void>>map(errorText -> Future.failedFuture(describeError.apply(errorText)))
                        .orElse(Future.succeededFuture()));
    }

    /** Returns the first error among single-line replies, without its leading {@code -}. */
    static Optional<String> firstError(String replies) {
        int errorStart = ("\n" + replies).indexOf("\n-");
        return errorStart < 0
                ? Optional.empty()
                : replies.substring(errorStart + 1).lines().findFirst();
    }

    /**
     * Sends commands and waits for the given number of reply lines. The replies are returned unparsed, as one string,
     * because there may be a thousand of them while writes are paused.
     */
    static Future<String> sendAndReadLines(NetSocket socket, RespWriter commands, int lines) {
        Promise<String> promise = Promise.promise();
        StringBuilder replies = new StringBuilder();
        int[] missing = {lines};
        socket.handler(chunk -> {
            String text = chunk.toString(StandardCharsets.ISO_8859_1);
            replies.append(text);
            for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
                missing[0]--;
            }
            if (missing[0] <= 0) {
                promise.tryComplete(replies.toString());
            }
        });
        socket.closeHandler(end -> promise.tryFail("the connection was closed"));
        return socket.write(bufferOf(commands)).compose(sent -> promise.future());
    }

    /**
     * Returns whether the replies contain {@code BUSY} or {@code LOADING}. These errors are transient and unrelated to
     * the command.
     */
    static boolean isBusy(String replies) {
        String lines = "\n" + replies;
        return lines.contains("\n-BUSY ") || lines.contains("\n-LOADING ");
    }

    /**
     * Sends commands and waits for all their replies, of any length. Fails if the node {@linkplain #isBusy is busy}.
     */
    static Future<String> sendAndReadAll(NetSocket socket, RespWriter commands) {
        Promise<String> promise = Promise.promise();
        Buffer replies = Buffer.buffer();
        socket.handler(chunk -> {
            replies.appendBuffer(chunk);
            String text = replies.toString(StandardCharsets.ISO_8859_1);
            if (isBusy(text)) {
                promise.tryFail("the node is running a long script (BUSY) or loading its data (LOADING)");
            } else if (text.endsWith(PONG)) {
                promise.tryComplete(text.substring(0, text.length() - PONG.length()));
            }
        });
        socket.closeHandler(end -> promise.tryFail("the connection was closed"));
        return socket.write(bufferOf(commands.command("PING"))).compose(sent -> promise.future());
    }

    /** Sends commands, waits for the last reply, and discards the replies. */
    static Future<Void> sendAndDiscard(NetSocket socket, RespWriter commands) {
        return sendAndReadAll(socket, commands).mapEmpty();
    }

    private static void appendAuth(RespWriter out, Credentials login) {
        String password = login.password().reveal();
        if (login.user().isPresent()) {
            out.command("AUTH", login.user().get(), password);
        } else {
            out.command("AUTH", password);
        }
    }
}
