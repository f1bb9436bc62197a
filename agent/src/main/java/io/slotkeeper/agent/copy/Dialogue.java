package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.core.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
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

    private static Future<Void> with(
            NetSocket socket, Optional<Credentials> credentials, UnaryOperator<String> meaning, String... words) {
        RespWriter out = new RespWriter();
        credentials.ifPresent(login -> append(out, login));
        out.command(words);
        return ask(socket, out, credentials.isPresent() ? 2 : 1).compose(answers -> answers.stream()
                .filter(line -> line.startsWith("-"))
                .findFirst()
                .<Future<Void>>map(refusal -> Future.failedFuture(meaning.apply(refusal.substring(1))))
                .orElse(Future.succeededFuture()));
    }

    /** Sends commands and waits for so many lines of answers. */
    static Future<List<String>> ask(NetSocket socket, RespWriter commands, int lines) {
        Promise<List<String>> promise = Promise.promise();
        Buffer answers = Buffer.buffer();
        int[] missing = {lines};
        socket.handler(chunk -> {
            answers.appendBuffer(chunk);
            for (int i = 0; i < chunk.length(); i++) {
                missing[0] -= chunk.getByte(i) == '\n' ? 1 : 0;
            }
            if (missing[0] <= 0) {
                promise.tryComplete(Arrays.asList(
                        answers.toString(StandardCharsets.ISO_8859_1).split("\r\n", -1)));
            }
        });
        socket.closeHandler(end -> promise.tryFail("the connection broke"));
        return socket.write(bufferOf(commands)).compose(sent -> promise.future());
    }

    /** Sends commands and waits for all that they answer, of whatever length. */
    static Future<String> read(NetSocket socket, RespWriter commands) {
        Promise<String> promise = Promise.promise();
        Buffer answers = Buffer.buffer();
        socket.handler(chunk -> {
            answers.appendBuffer(chunk);
            String text = answers.toString(StandardCharsets.ISO_8859_1);
            if (text.endsWith(PONG)) {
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
