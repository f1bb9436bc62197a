package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.Credentials;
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
final class Dialogue {
    private static final String PONG = "+PONG\r\n";

    private Dialogue() {}

    /** Returns the encoded commands as a buffer. */
    static Buffer bufferOf(RespWriter commands) {
        return Buffer.buffer(commands.length()).appendBytes(commands.array(), 0, commands.length());
    }

    /**
     * Logs in to another node and names the connection. An error reply fails the future with the text of
     * {@link TargetProblem}. The caller may replace the socket's handlers afterwards.
     */
    static Future<Void> named(NetSocket socket, Optional<Credentials> credentials, String name) {
        return with(socket, credentials, TargetProblem::of, "CLIENT", "SETNAME", name);
    }

    /** Logs in to the agent's own node and sends one command whose expected reply is OK. */
    static Future<Void> atSource(NetSocket socket, Optional<Credentials> credentials, String... words) {
        return with(socket, credentials, error -> SourceProblem.of("run " + words[0], error), words);
    }

    /** Logs in through an import gate, which passes on only the commands of a {@code MIGRATE}. */
    static Future<Void> atGate(NetSocket socket, Optional<Credentials> credentials) {
        return with(socket, credentials, TargetProblem::of, "SELECT", "0");
    }

    private static Future<Void> with(
            NetSocket socket, Optional<Credentials> credentials, UnaryOperator<String> meaning, String... words) {
        RespWriter out = new RespWriter();
        credentials.ifPresent(login -> append(out, login));
        out.command(words);
        return ask(socket, out, credentials.isPresent() ? 2 : 1).compose(answers -> refusal(answers)
                .<Future<Void>>map(why -> Future.failedFuture(meaning.apply(why)))
                .orElse(Future.succeededFuture()));
    }

    /** Returns the first error among single-line replies, without its leading {@code -}. */
    static Optional<String> refusal(String answers) {
        int sign = ("\n" + answers).indexOf("\n-");
        return sign < 0 ? Optional.empty() : answers.substring(sign + 1).lines().findFirst();
    }

    /**
     * Sends commands and waits for the given number of reply lines. The replies are returned unparsed, as one string,
     * because there may be a thousand of them while writes are paused.
     */
    static Future<String> ask(NetSocket socket, RespWriter commands, int lines) {
        Promise<String> promise = Promise.promise();
        StringBuilder answers = new StringBuilder();
        int[] missing = {lines};
        socket.handler(chunk -> {
            String text = chunk.toString(StandardCharsets.ISO_8859_1);
            answers.append(text);
            for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
                missing[0]--;
            }
            if (missing[0] <= 0) {
                promise.tryComplete(answers.toString());
            }
        });
        socket.closeHandler(end -> promise.tryFail("the connection was closed"));
        return socket.write(bufferOf(commands)).compose(sent -> promise.future());
    }

    /**
     * Returns whether the replies contain {@code BUSY} or {@code LOADING}. These errors are transient and unrelated to
     * the command.
     */
    static boolean isBusy(String answers) {
        String lines = "\n" + answers;
        return lines.contains("\n-BUSY ") || lines.contains("\n-LOADING ");
    }

    /**
     * Sends commands and waits for all their replies, of any length. Fails if the node {@linkplain #isBusy is busy}.
     */
    static Future<String> read(NetSocket socket, RespWriter commands) {
        Promise<String> promise = Promise.promise();
        Buffer answers = Buffer.buffer();
        socket.handler(chunk -> {
            answers.appendBuffer(chunk);
            String text = answers.toString(StandardCharsets.ISO_8859_1);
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
    static Future<Void> tell(NetSocket socket, RespWriter commands) {
        return read(socket, commands).mapEmpty();
    }

    private static void append(RespWriter out, Credentials login) {
        String password = login.password().reveal();
        if (login.user().isPresent()) {
            out.command("AUTH", login.user().get(), password);
        } else {
            out.command("AUTH", password);
        }
    }
}
