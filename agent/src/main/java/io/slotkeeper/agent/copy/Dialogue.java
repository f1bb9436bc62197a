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

/** Short conversations on a connection of its own: the first words of a copy, and many small commands at once. */
final class Dialogue {
    private static final String PONG = "+PONG\r\n";

    private Dialogue() {}

    /** What was written, to be sent. */
    static Buffer bufferOf(RespWriter commands) {
        return Buffer.buffer(commands.length()).appendBytes(commands.array(), 0, commands.length());
    }

    /**
     * Logs in to another node and gives the connection a name. Fails with what a refusal means; the socket's handlers are free again
     * afterwards.
     */
    static Future<Void> named(NetSocket socket, Optional<Credentials> credentials, String name) {
        return with(socket, credentials, TargetProblem::of, "CLIENT", "SETNAME", name);
    }

    /** Logs in to the agent's own node and sends one command that is answered with OK. */
    static Future<Void> atSource(NetSocket socket, Optional<Credentials> credentials, String... words) {
        return with(socket, credentials, error -> SourceProblem.of("take " + words[0], error), words);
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

    /** The first error among answers of one line each, without its sign. */
    static Optional<String> refusal(String answers) {
        int sign = ("\n" + answers).indexOf("\n-");
        return sign < 0 ? Optional.empty() : answers.substring(sign + 1).lines().findFirst();
    }

    /** Sends commands and waits for so many lines of answers. They stay one text: there may be a thousand, while writes wait. */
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
        socket.closeHandler(end -> promise.tryFail("the connection broke"));
        return socket.write(bufferOf(commands)).compose(sent -> promise.future());
    }

    /** Whether answers hold a refusal that says nothing of its command, and ends from one moment to the next. */
    static boolean isBusy(String answers) {
        String lines = "\n" + answers;
        return lines.contains("\n-BUSY ") || lines.contains("\n-LOADING ");
    }

    /** Sends commands and waits for all that they answer, of whatever length. Fails if the node {@linkplain #isBusy is busy}. */
    static Future<String> read(NetSocket socket, RespWriter commands) {
        Promise<String> promise = Promise.promise();
        Buffer answers = Buffer.buffer();
        socket.handler(chunk -> {
            answers.appendBuffer(chunk);
            String text = answers.toString(StandardCharsets.ISO_8859_1);
            if (isBusy(text)) {
                promise.tryFail("the node runs a long script, or reads its data");
            } else if (text.endsWith(PONG)) {
                promise.tryComplete(text.substring(0, text.length() - PONG.length()));
            }
        });
        socket.closeHandler(end -> promise.tryFail("the connection broke"));
        return socket.write(bufferOf(commands.command("PING"))).compose(sent -> promise.future());
    }

    /** Sends commands whose answers do not matter, and waits for the last of them. */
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
