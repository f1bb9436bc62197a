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
    private final List<String> heard = new ArrayList<>();
    private final ChangeScanner scanner = new ChangeScanner(new ChangeScanner.Changes() {
        @Override
        public void changed(byte[] key) {
            heard.add(new String(key, StandardCharsets.UTF_8));
        }

        @Override
        public void allChanged() {
            heard.add("ALL");
        }

        @Override
        public void scriptRan() {
            heard.add("SCRIPT");
        }

        @Override
        public void ackRequested() {
            heard.add("ACK REQUESTED");
        }
    });

    private static Buffer stream(String... commands) {
        RespWriter out = new RespWriter();
        for (String command : commands) {
            out.command(command.split(" ", -1));
        }
        return RawCommands.bufferOf(out);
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
        assertThat(heard).containsExactly("a", "b", "c", "CREATE", "s", "g", "0", "", "d");
        assertThat(scanner.scannedBytes()).isEqualTo(all.length());
    }

    @Test
    void aLongValueIsNoKeyUnlessItStandsInFront() {
        String much = "x".repeat(70_000);
        scanner.scan(stream("MSET a " + much, "DEL " + much));
        assertThat(heard).containsExactly("a", much);
    }

    @Test
    void tellsWhenAllKeysMayHaveChanged() {
        scanner.scan(stream("FLUSHALL ASYNC"));
        assertThat(heard).containsExactly("ALL", "ASYNC");
        heard.clear();
        scanner.scan(stream("SELECT 1"));
        assertThat(heard).containsExactly("ALL");
        heard.clear();
        scanner.scan(stream("cluster flushslot 7"));
        assertThat(heard).contains("ALL");
    }

    /** {@code rename-command} also changes the command names in the replication stream. */
    @Test
    void theDeletionOfAllKeysIsKnownByAnyName() {
        scanner.scan(stream("wipe"));
        assertThat(heard).containsExactly("ALL");
        heard.clear();
        scanner.scan(stream("wipe async"));
        assertThat(heard).containsExactly("ALL");
        heard.clear();
        scanner.scan(stream("DEL sync", "INCR sync", "PING", "MULTI", "EXEC"));
        assertThat(heard).containsExactly("sync", "sync");
    }

    @Test
    void tellsWhenTheNodeWaitsForItsReplicas() {
        scanner.scan(stream("REPLCONF GETACK *"));
        assertThat(heard).contains("ACK REQUESTED");
    }

    @Test
    void refusesWhatIsNoStream() {
        assertThatThrownBy(() -> scanner.scan(Buffer.buffer("-ERR no\r\n")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("replication stream");
    }
}
