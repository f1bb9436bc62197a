package io.slotkeeper.simulation.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what {@code timers.pml} assumes about servers. A timer is a {@code WAIT} that cannot succeed, with commands pipelined behind it. */
class ServerTimerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String PAUSE = "CLIENT PAUSE 1000000 WRITE";
    private static final int TIMER_MILLIS = 1000;

    @TempDir
    Path directory;

    static Stream<RedisBinary> binaries() {
        return Stream.concat(RedisBinary.all(), Stream.of(RedisBinary.embedded()))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void anExpiredTimerDelaysWritesUntilAnyClientEndsThePause(RedisBinary binary) throws IOException {
        try (RedisServer server = start(binary);
                Client timer = new Client(server);
                Client writer = new Client(server);
                Client other = new Client(server)) {
            timer.arm(50, PAUSE);
            assertThat(timer.reply()).isEqualTo(":0");
            assertThat(timer.reply()).isEqualTo("+OK");

            writer.sendAfterPing("SET key 1");
            assertThat(other.call("EXISTS key")).isEqualTo(":0");
            other.call("CLIENT UNPAUSE");

            assertThat(writer.reply()).isEqualTo("+OK");
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void closingTheConnectionCancelsItsTimer(RedisBinary binary) throws IOException {
        try (RedisServer server = start(binary);
                Client writer = new Client(server)) {
            try (Client timer = new Client(server)) {
                timer.arm(TIMER_MILLIS, PAUSE);
            }

            writer.call("WAIT 99 " + (TIMER_MILLIS + 1));

            assertThat(writer.call("SET key 1")).isEqualTo("+OK");
        }
    }

    /** A pause alone would let the server reply to the writes that it reads before it runs its timers. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aTimerThatDisconnectsClientsDropsTheRepliesOfAStalledServer(RedisBinary binary) throws IOException {
        try (RedisServer server = start(binary);
                Client timer = new Client(server);
                Client writer = new Client(server)) {
            timer.arm(TIMER_MILLIS, PAUSE + "\r\nCLIENT KILL TYPE normal");

            writer.send("DEBUG SLEEP " + 1.5 * TIMER_MILLIS / 1000 + "\r\nSET key 1");

            assertThat(writer.reply()).isNull();
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aDemotionCancelsATimerButANewOneExpiresAtOnce(RedisBinary binary) throws IOException {
        try (RedisServer server = start(binary);
                Client early = new Client(server);
                Client late = new Client(server)) {
            early.arm(0, PAUSE);

            late.call("REPLICAOF 127.0.0.1 0");
            late.arm(0, PAUSE);

            assertThat(early.reply()).startsWith("-UNBLOCKED");
            assertThat(early.reply()).isNull();
            assertThat(late.reply()).startsWith("-ERR WAIT cannot be used with replica");
            assertThat(late.reply()).isEqualTo("+OK");
        }
    }

    private RedisServer start(RedisBinary binary) {
        RedisServerOptions options = RedisServerOptions.standaloneIn(directory, FreePorts.reserve())
                .withRedisDefaults()
                .withLine(binary.debugLine());
        return new RedisServer(binary, options).start().awaitAnswering(TIMEOUT);
    }

    /** Sends inline commands, and reads replies of one line. */
    private static final class Client implements Closeable {
        private final Socket socket;
        private final BufferedReader replies;

        Client(RedisServer server) throws IOException {
            socket = new Socket(server.address().getHost(), server.port());
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        }

        /** A timer of 0 ms never expires. */
        void arm(int millis, String commands) throws IOException {
            sendAfterPing("WAIT 99 " + millis + "\r\n" + commands);
        }

        /** The reply to {@code PING} proves that the server has read the commands, because they arrive in one segment. */
        void sendAfterPing(String commands) throws IOException {
            assertThat(call("PING\r\n" + commands)).isEqualTo("+PONG");
        }

        String call(String commands) throws IOException {
            send(commands);
            return reply();
        }

        void send(String commands) throws IOException {
            socket.getOutputStream().write((commands + "\r\n").getBytes(StandardCharsets.US_ASCII));
        }

        /** Returns the next reply, or null if the server has closed the connection. */
        String reply() throws IOException {
            try {
                return replies.readLine();
            } catch (SocketException reset) {
                return null;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
