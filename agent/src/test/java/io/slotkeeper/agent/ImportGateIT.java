package io.slotkeeper.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.gate.ImportGate;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.resp.RespWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/**
 * Tests keys that reach the target late. A source that gets no reply abandons its connection and sends the keys again
 * over a new one. The data on the first connection still arrives when the network recovers.
 */
@Tag("quick")
class ImportGateIT {
    private static AgentHarness harness;
    private static Jedis source;
    private static Jedis target;

    @BeforeAll
    static void start() {
        harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
        harness.awaitState(1, ReportedNodeState::clusterOk);
        source = new Jedis(harness.redis.addresses().get(0));
        target = new Jedis(harness.redis.addresses().get(1));
    }

    @AfterAll
    static void tearDown() {
        source.close();
        target.close();
        harness.close();
    }

    @Test
    void aLateKeyIsNotMistakenForALeftoverKey() throws IOException {
        try (Sender late = new Sender("same", "first")) {
            migrate("same", "first");

            late.send();
        }

        assertThat(atTarget("same")).isEqualTo("first");
    }

    @Test
    void aLateKeyDoesNotReplaceANewerValue() throws IOException {
        try (Sender late = new Sender("changed", "first")) {
            migrate("changed", "second");

            late.send("REPLACE");
        }

        assertThat(atTarget("changed")).isEqualTo("second");
    }

    @Test
    void aLateKeyDoesNotUndoADeletion() throws IOException {
        try (Sender late = new Sender("deleted", "first")) {
            migrate("deleted", "first");
            target.asking();
            target.del("deleted");

            late.send();
        }

        assertThat(atTarget("deleted")).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60_000})
    void aLateKeyWithAnEmptyOrLongNameDoesNotReplaceANewerValue(int length) throws IOException {
        String key = "n".repeat(length);
        try (Sender late = new Sender(key, "first")) {
            migrate(key, "second");
            late.send("REPLACE");
        }
        assertThat(atTarget(key)).isEqualTo("second");
    }

    @Test
    void keysWithLongNamesAreDistinguished() throws IOException {
        String name = "{long}" + "n".repeat(60_000);
        migrate(name + 1, "first");
        migrate(name + 2, "newer");
        target.asking();
        target.set(name + 1, "newer");

        migrate(name + 1, "older");

        assertThat(atTarget(name + 1)).isEqualTo("newer");
    }

    /**
     * The source may have abandoned this attempt, and a client may have deleted the key on the source and written it on
     * the target.
     */
    @Test
    void theGateDeletesNothing() throws IOException {
        migrate("rewritten", "first");
        try (Sender late = new Sender("rewritten", "first")) {
            target.asking();
            target.set("rewritten", "first");
            assertThat(late.send()).isEqualTo("-" + ImportGate.STALE_COPY);
        }
        assertThat(atTarget("rewritten")).isEqualTo("first");
    }

    @Test
    void aFenceWaitsForPendingCommandsOfTheNode() throws IOException {
        try (Sender early = new Sender("fenced", "first");
                Sender fence = new Sender("fenced", "first")) {
            target.clientPause(300, ClientPauseMode.WRITE);
            early.socket.getOutputStream().write(early.restore().toArray());
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> target.info("clients").contains("blocked_clients:1") || atTarget("fenced") != null);
            early.socket.close();
            assertThat(fence.request(new RespWriter().command("RESTORE-ASKING", "fenced")))
                    .startsWith("-ERR");
            assertThat(atTarget("fenced")).isEqualTo("first");
        }
    }

    /** The gate distinguishes sources on the same host by their slots. */
    @Test
    void aNewerConnectionLeavesOtherSlotsAlone() throws IOException {
        try (Sender early = new Sender("slow", "first");
                Sender other = new Sender("quick", "first")) {
            assertThat(other.send()).isEqualTo("+OK");
            assertThat(early.send()).isEqualTo("+OK");
        }

        assertThat(atTarget("slow")).isEqualTo("first");
    }

    /**
     * The target stores the hash in a different encoding than the one it received. That difference does not indicate a
     * client write.
     */
    @Test
    void theSourcesValueWinsAfterATryAgainReply() throws IOException {
        AtomicInteger tries = new AtomicInteger();
        try (Socket silentReplica = new Socket(
                InetAddress.getLoopbackAddress(), harness.redis.server(1).port())) {
            silentReplica.getOutputStream().write("REPLCONF listening-port 7\r\n".getBytes(US_ASCII));
            assertThat(silentReplica.getInputStream().readNBytes(5))
                    .asString(US_ASCII)
                    .isEqualTo("+OK\r\n");
            silentReplica.getOutputStream().write("PSYNC ? -1\r\n".getBytes(US_ASCII));
            // For a moment the gate may still assume that its node has no replicas.
            Awaitility.await().until(() -> {
                try (Sender first = new Sender("{kept}" + tries.incrementAndGet(), hashTable("first"))) {
                    return first.send().startsWith("-TRYAGAIN");
                }
            });
        }
        Awaitility.await().until(() -> target.info("replication").contains("connected_slaves:0"));

        try (Sender again = new Sender("{kept}" + tries.get(), hashTable("second"))) {
            target.configResetStat();
            assertThat(again.send()).isEqualTo("-" + ImportGate.STALE_COPY);
            assertThat(target.info("commandstats"))
                    .as("a value may not fit into the agent's heap")
                    .doesNotContain("cmdstat_dump");
        }
    }

    /**
     * This happens when a replica of the source is promoted before it has received the deletion, and a client then
     * writes the key there.
     */
    @Test
    void aCopyThatClientsMayHaveChangedIsLeftToTheOperator() throws IOException {
        try (Sender first = new Sender("unclear", hashTable("first"))) {
            assertThat(first.send()).isEqualTo("+OK");
        }

        try (Sender again = new Sender("unclear", hashTable("second"))) {
            assertThat(again.send()).startsWith("-BUSYKEY");
        }
    }

    @Test
    void aCopyThatAClientHasChangedWins() throws IOException {
        migrate("written", "first");
        target.asking();
        target.set("written", "newer");

        migrate("written", "older");

        assertThat(atTarget("written")).isEqualTo("newer");
    }

    /**
     * Returns a writer for a small hash that keeps the hashtable encoding, because the hash first gets a large value.
     */
    private static Consumer<String> hashTable(String text) {
        return key -> {
            source.hset(key, "field", "x".repeat(1000));
            source.hset(key, "field", text);
        };
    }

    private static int gatePort() {
        return harness.lastReport(1).guardStatus().importPort();
    }

    private static void migrate(String key, String text) throws IOException {
        try (Sender again = new Sender(key, text)) {
            assertThat(again.send()).isEqualTo("+OK");
        }
    }

    private static String atTarget(String key) {
        target.asking();
        return target.get(key);
    }

    /** A connection to the gate that sends one key of the source. The target imports the key's slot. */
    private static final class Sender implements AutoCloseable {
        private final Socket socket = new Socket(InetAddress.getLoopbackAddress(), gatePort());
        private final BufferedReader replies =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        private final String key;
        private final byte[] value;

        Sender(String key, String text) throws IOException {
            this(key, name -> source.set(name, text));
        }

        Sender(String key, Consumer<String> write) throws IOException {
            this.key = key;
            write.accept(key);
            this.value = source.dump(key);
            target.clusterSetSlotImporting(KeySlot.of(key), harness.id(0).hex());
            socket.setSoTimeout(30_000);
            assertThat(request(new RespWriter().command("SELECT", "0"))).isEqualTo("+OK");
        }

        /** Returns the reply, or null if the gate closes the connection. */
        String send(String... options) throws IOException {
            return request(restore(options));
        }

        RespWriter restore(String... options) {
            RespWriter restore = new RespWriter().arrayHeader(4 + options.length);
            Stream.of("RESTORE-ASKING", key, "0").map(RespWriter::bytes).forEach(restore::bulkString);
            restore.bulkString(value);
            Stream.of(options).map(RespWriter::bytes).forEach(restore::bulkString);
            return restore;
        }

        private String request(RespWriter command) throws IOException {
            socket.getOutputStream().write(command.toArray());
            return replies.readLine();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
