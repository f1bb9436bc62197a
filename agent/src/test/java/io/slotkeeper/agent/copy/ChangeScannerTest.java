package io.slotkeeper.agent.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.resp.RespWriter;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeScannerTest {
    private final List<String> events = new ArrayList<>();
    private final ChangeScanner scanner = new ChangeScanner(new ChangeScanner.Changes() {
        @Override
        public void changed(byte[] key) {
            events.add(new String(key, StandardCharsets.UTF_8));
        }

        @Override
        public void allChanged() {
            events.add("ALL");
        }

        @Override
        public void scriptRan() {
            events.add("SCRIPT");
        }

        @Override
        public void ackRequested() {
            events.add("ACK REQUESTED");
        }
    });

    private static Buffer stream(String... commands) {
        RespWriter out = new RespWriter();
        for (String command : commands) {
            out.command(command.split(" ", -1));
        }
        return Buffer.buffer(out.toArray());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 64, 10_000})
    void findsEveryKeyInChunksOfAnySize(int size) {
        Buffer all = stream("SELECT 0", "SET a value", "DEL b c", "XGROUP CREATE s g 0", "hset  field", "MULTI", "EXEC")
                .appendString("\n")
                .appendBuffer(stream("PING", "INCR d"));
        for (int at = 0; at < all.length(); at += size) {
            scanner.scan(all.getBuffer(at, Math.min(all.length(), at + size)));
        }
        assertThat(events).containsExactly("a", "b", "c", "CREATE", "s", "g", "0", "", "d");
        assertThat(scanner.scannedBytes()).isEqualTo(all.length());
    }

    @Test
    void aLongArgumentIsAKeyOnlyInTheFirstPosition() {
        String longWord = "x".repeat(70_000);
        scanner.scan(stream("MSET a " + longWord, "DEL " + longWord));
        assertThat(events).containsExactly("a", longWord);
    }

    @Test
    void reportsWhenAllKeysMayHaveChanged() {
        scanner.scan(stream("FLUSHALL ASYNC"));
        assertThat(events).containsExactly("ALL", "ASYNC");
        events.clear();
        scanner.scan(stream("SELECT 1"));
        assertThat(events).containsExactly("ALL");
        events.clear();
        scanner.scan(stream("cluster flushslot 7"));
        assertThat(events).contains("ALL");
    }

    /** {@code rename-command} also changes the command names in the replication stream. */
    @Test
    void aFlushIsRecognizedUnderAnyName() {
        scanner.scan(stream("wipe"));
        assertThat(events).containsExactly("ALL");
        events.clear();
        scanner.scan(stream("wipe async"));
        assertThat(events).containsExactly("ALL");
        events.clear();
        scanner.scan(stream("DEL sync", "INCR sync", "PING", "MULTI", "EXEC"));
        assertThat(events).containsExactly("sync", "sync");
    }

    @Test
    void reportsWhenTheNodeRequestsAnAck() {
        scanner.scan(stream("REPLCONF GETACK *"));
        assertThat(events).contains("ACK REQUESTED");
    }

    @Test
    void rejectsAnInvalidStream() {
        assertThatThrownBy(() -> scanner.scan(Buffer.buffer("-ERR no\r\n")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("replication stream");
    }
}
