package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a server that saves its RDB before it exits. */
class ShutdownIT {
    private static final int KEYS = 100;
    private static final Duration SOON = Duration.ofSeconds(30);

    private final AgentHarness harness =
            AgentHarness.of(RedisBinary.find(), 1, options -> options.withLine("save 3600 1"));
    private final RedisServer server = harness.redis.server(0);
    private final Path rdb = server.options().directory().resolve("dump.rdb");

    /** Fills the server so that each save takes three seconds. */
    @BeforeEach
    void fill() {
        assumeTrue(Files.exists(Path.of("/proc/self/root")), "needs /proc");
        harness.awaitState(0, state -> true);
        harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        harness.await(
                0,
                report -> report.guardStatus().canKill()
                        && report.nodeState().orElseThrow().clusterOk());
        try (RedisProbe node = new RedisProbe(server.address())) {
            IntStream.range(0, KEYS).forEach(i -> node.command("SET", "k" + i, "v"));
            node.command("CONFIG", "SET", "rdb-key-save-delay", "30000");
        }
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void theServerIsReportedAsDownWhileItSavesAndTheSaveCompletes() throws Exception {
        terminate();

        harness.await(0, report -> report.process() == ProcessState.GONE);
        assertThat(server.isAlive()).isTrue();
        assertThat(server.onExit().get(SOON.toSeconds(), TimeUnit.SECONDS)).isZero();
        assertThat(rdb).isNotEmptyFile();
    }

    @Test
    void theServerAcknowledgesNoWriteAfterAFailedSave() throws IOException {
        Files.createDirectory(rdb);
        try (Socket client = connect()) {
            terminate();
            harness.await(0, report -> report.process() == ProcessState.GONE);
            send(client, "SET late 1");

            assertThat(firstReply(client)).isNotEqualTo("+OK");
        }
        harness.await(
                0,
                report -> report.process() == ProcessState.UP
                        && report.nodeState().orElseThrow().fenced());
    }

    @Test
    void aPlainSaveIsNotAShutdown() throws IOException {
        try (Socket client = connect()) {
            send(client, "SAVE");

            assertThat(firstReply(client)).isEqualTo("+OK");
        }
        assertThat(harness.received(0)).noneMatch(received -> received.report().process() == ProcessState.GONE);
    }

    private void terminate() {
        ProcessHandle.of(server.pid()).orElseThrow().destroy();
    }

    private Socket connect() throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port());
        client.setSoTimeout((int) SOON.toMillis());
        send(client, "PING");
        assertThat(firstReply(client)).isEqualTo("+PONG");
        return client;
    }

    private static void send(Socket client, String command) throws IOException {
        client.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static String firstReply(Socket client) throws IOException {
        try {
            return new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        } catch (SocketException reset) {
            return "connection reset";
        }
    }
}
