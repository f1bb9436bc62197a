package io.slotkeeper.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is done about the commands of a replication stream. */
class BatchTest {
    private static final KeyState LARGE = new KeyState(new byte[1 << 17], 0);

    private final LargeKeys large = new LargeKeys();
    private final Batch batch = new Batch(Databases.parse(List.of("0", "1=one:")), large, 0);
    private long position;

    private BatchTest add(String command) throws IOException {
        position += 10;
        batch.add(new StreamCommand(
                Arrays.stream(command.split(" ", -1))
                        .map(word -> word.getBytes(StandardCharsets.UTF_8))
                        .toList(),
                position));
        return this;
    }

    private static SourceKey key(int database, String name) {
        return new SourceKey(database, name.getBytes(StandardCharsets.UTF_8));
    }

    private String forwards() {
        return batch.forwards().stream()
                .map(forward -> forward.command().stream()
                        .map(word -> new String(word, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "));
    }

    @Test
    void whatSaysAllThatAKeyHoldsIsPassedOn() throws IOException {
        add("SET a 1").add("SET b 2 PXAT 9").add("DEL c d").add("MSET e 5 f 6");
        assertThat(forwards()).isEqualTo("SET a 1, SET b 2 PXAT 9, UNLINK c, UNLINK d, SET e 5, SET f 6");
        assertThat(batch.reread()).isEmpty();
    }

    @Test
    void allOtherKeysAreReadAgain() throws IOException {
        add("INCR a")
                .add("SET b 2 KEEPTTL")
                .add("SETEX c 9 v")
                .add("RENAME d e")
                .add("UNKNOWN.COMMAND f");
        assertThat(forwards()).isEmpty();
        assertThat(batch.reread())
                .containsExactly(key(0, "a"), key(0, "b"), key(0, "c"), key(0, "d"), key(0, "e"), key(0, "f"));
    }

    @Test
    void theDeletionOfASlotNamesNoKeys() throws IOException {
        add("CLUSTER SYNCSLOTS FINISH");
        assertThat(batch.hasTouchedAll()).isFalse();
        add("cluster flushslot 7");
        assertThat(batch.hasTouchedAll()).isTrue();
    }

    @Test
    void veryLongKeysAreReadAgainAndVeryLongValuesAreNot() throws IOException {
        String word = "x".repeat(70_000);
        add("RENAME a" + word + " b" + word).add("MSETNX c " + word);

        assertThat(batch.reread()).containsExactly(key(0, "a" + word), key(0, "b" + word), key(0, "c"));
    }

    @Test
    void aLargeKeyIsReadAgainAfterAllWereDeleted() throws IOException {
        large.seen(key(0, "a"), LARGE);
        large.copiedAt(key(0, "a"), 0);
        add("FLUSHALL").add("HSET a f v");

        assertThat(forwards()).isEmpty();
        assertThat(batch.reread()).containsExactly(key(0, "a"));
    }

    @Test
    void aKeyThatIsReadAgainGetsNoCommand() throws IOException {
        add("SET a 1").add("INCR a");
        assertThat(forwards()).isEmpty();
    }

    @Test
    void databasesAreToldApart() throws IOException {
        add("SELECT 1")
                .add("INCR a")
                .add("SELECT 2")
                .add("INCR b")
                .add("SELECT 0")
                .add("MOVE c 1");
        assertThat(batch.reread())
                .containsExactlyInAnyOrder(key(1, "a"), key(0, "c"), key(1, "c"), key(0, "1"), key(1, "1"));
    }

    @Test
    void deletionsOfEverythingAreNoticedUnderAnyName() throws IOException {
        add("PING").add("MULTI").add("EXEC").add("REPLCONF GETACK *");
        assertThat(batch.hasTouchedAll()).isFalse();
        add("RENAMED-FLUSHALL ASYNC");
        assertThat(batch.hasTouchedAll()).isTrue();
    }

    @Test
    void aLargeKeyGetsTheCommandsBehindItsCopy() throws IOException {
        large.seen(key(0, "big"), LARGE);
        add("HSET big a 1");
        assertThat(batch.reread()).as("until its offset is known").containsExactly(key(0, "big"));
        large.copiedAt(key(0, "big"), 25);
        Batch next = new Batch(Databases.parse(List.of()), large, 0);
        next.add(new StreamCommand(List.of(bytes("HSET"), bytes("big"), bytes("b"), bytes("2")), 20));
        next.add(new StreamCommand(List.of(bytes("HSET"), bytes("big"), bytes("c"), bytes("3")), 30));
        assertThat(next.reread()).isEmpty();
        assertThat(next.forwards())
                .singleElement()
                .satisfies(forward -> assertThat(forward.command().get(2)).isEqualTo(bytes("c")));
        next.add(new StreamCommand(List.of(bytes("PEXPIREAT"), bytes("big"), bytes("9")), 40));
        assertThat(next.reread()).as("a key that expires").containsExactly(key(0, "big"));
        assertThat(next.forwards()).isEmpty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void commandsAreReadFromPieces(@TempDir Path directory) throws IOException {
        byte[] stream = bytes("*1\r\n$4\r\nPING\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$0\r\n\r\n");
        try (Spool spool = new Spool(directory)) {
            StreamReader reader = new StreamReader(spool, 100);
            spool.output().write(stream, 0, 20);
            assertThat(reader.read(0))
                    .singleElement()
                    .extracting(StreamCommand::position)
                    .isEqualTo(114L);
            spool.output().write(stream, 20, stream.length - 20);
            assertThat(reader.read(0)).singleElement().satisfies(command -> {
                assertThat(command.name()).isEqualTo("SET");
                assertThat(command.words().get(2)).isEmpty();
                assertThat(command.position()).isEqualTo(100 + stream.length);
            });
        }
    }
}
