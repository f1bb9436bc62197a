package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.resp.ServerReply;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the commands of a replication stream are turned into replays and rereads. */
class ChangeBatchTest {
    private static final int LARGE = 1 << 17;

    private final LargeKeys large = new LargeKeys();
    private final CommandKeys refused = new CommandKeys(words -> ServerReply.scalar('-', bytes("NOPERM")));
    private final ChangeBatch batch =
            new ChangeBatch(Databases.parse(List.of("0", "1=one:")), key -> true, large, refused, 0);
    private long position;

    private ChangeBatchTest add(String command) throws Exception {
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

    private String replays() {
        return batch.replays().stream()
                .map(replay -> replay.command().stream()
                        .map(word -> new String(word, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "));
    }

    @Test
    void commandsThatDefineAWholeKeyAreReplayed() throws Exception {
        add("SET a 1").add("SET b 2 PXAT 9").add("DEL c d").add("MSET e 5 f 6");
        assertThat(replays()).isEqualTo("SET a 1, SET b 2 PXAT 9, UNLINK c, UNLINK d, SET e 5, SET f 6");
        assertThat(batch.reread()).isEmpty();
    }

    @Test
    void allOtherKeysAreReadAgain() throws Exception {
        add("INCR a")
                .add("SET b 2 KEEPTTL")
                .add("SETEX c 9 v")
                .add("RENAME d e")
                .add("UNKNOWN.COMMAND f");
        assertThat(replays()).isEmpty();
        assertThat(batch.reread())
                .containsExactly(key(0, "a"), key(0, "b"), key(0, "c"), key(0, "d"), key(0, "e"), key(0, "f"));
    }

    @Test
    void flushingASlotTouchesAllKeys() throws Exception {
        add("CLUSTER SYNCSLOTS FINISH");
        assertThat(batch.hasTouchedAll()).isFalse();
        add("cluster flushslot 7");
        assertThat(batch.hasTouchedAll()).isTrue();
    }

    @Test
    void veryLongKeysAreReadAgainAndVeryLongValuesAreNot() throws Exception {
        String word = "x".repeat(70_000);
        add("RENAME a" + word + " b" + word).add("MSETNX c " + word);

        assertThat(batch.reread()).containsExactly(key(0, "a" + word), key(0, "b" + word), key(0, "c"));
    }

    @Test
    void aLargeKeyIsReadAgainAfterAllWereDeleted() throws Exception {
        large.onCopy(key(0, "a"), LARGE, false, 0, 0);
        add("FLUSHALL").add("HSET a f v");

        assertThat(replays()).isEmpty();
        assertThat(batch.reread()).containsExactly(key(0, "a"));
    }

    @Test
    void noCommandIsReplayedForAKeyThatIsReadAgain() throws Exception {
        add("SET a 1").add("INCR a");
        assertThat(replays()).isEmpty();
    }

    @Test
    void aCopyChangesOnlyItsDestination() throws Exception {
        add("COPY a b").add("COPY a DB db 1 REPLACE").add("COPY a c DB 2");
        assertThat(batch.reread()).containsExactlyInAnyOrder(key(0, "b"), key(1, "DB"));
    }

    @Test
    void databasesAreDistinguished() throws Exception {
        add("SELECT 1")
                .add("INCR a")
                .add("SELECT 2")
                .add("INCR b")
                .add("SELECT 0")
                .add("MOVE c 1");
        assertThat(batch.reread()).containsExactlyInAnyOrder(key(1, "a"), key(0, "c"), key(1, "c"));
    }

    @Test
    void flushesAreDetectedUnderAnyName() throws Exception {
        add("PING").add("MULTI").add("EXEC").add("REPLCONF GETACK *");
        assertThat(batch.hasTouchedAll()).isFalse();
        add("RENAMED-FLUSHALL ASYNC");
        assertThat(batch.hasTouchedAll()).isTrue();
    }

    @Test
    void aLargeKeyGetsTheCommandsAfterItsCopy() throws Exception {
        large.onCopy(key(0, "big"), LARGE, false, 15, 0);
        add("HSET big a 1").add("HSET big b 2").add("PEXPIREAT big 9").add("PERSIST big");

        assertThat(batch.reread()).isEmpty();
        assertThat(replays()).isEqualTo("HSET big b 2, PEXPIREAT big 9, PERSIST big");
        assertThat(batch.replays()).map(Replay::expires).containsExactly(false, true, false);
    }

    @Test
    void aCommandThatTheCopyMayContainIsNotReplayed() throws Exception {
        large.onCopy(key(0, "big"), LARGE, false, 5, 0);
        large.setUpperOffset(key(0, "big"), 10);
        add("RPUSH big a").add("RPUSH big b");

        assertThat(replays()).isEmpty();
        assertThat(large.due()).containsExactly(key(0, "big"));
    }

    @Test
    void aKeyThatWasExpensiveToReadWaitsForTheCutOver() throws Exception {
        large.onCopy(key(0, "big"), LARGE, false, 0, 1_000_000_000L);
        add("ZUNIONSTORE big 1 other");

        assertThat(batch.reread()).doesNotContain(key(0, "big"));
        assertThat(large.due()).isEmpty();
        large.setUrgent(true);
        assertThat(large.due()).containsExactly(key(0, "big"));
    }

    @Test
    void aSmallListThatFillsALargeOneIsTrackedFromItsNextCopyOn() throws Exception {
        large.onCopy(key(0, "done"), LARGE, false, 0, 0);
        add("RPOPLPUSH working done");
        assertThat(batch.reread()).containsExactly(key(0, "working"));
        assertThat(large.due()).containsExactly(key(0, "done"));

        large.onCopy(key(0, "working"), 0, false, position, 0);
        large.onCopy(key(0, "done"), LARGE, false, position, 0);
        add("LPUSH working job").add("LMOVE working done LEFT RIGHT");
        assertThat(replays()).isEqualTo("LPUSH working job, LPOP working");
        assertThat(batch.replays().get(1).push().map(Replay::name)).contains("RPUSH");
        assertThat(large.due()).isEmpty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void commandsAreReadAcrossChunks(@TempDir Path directory) throws Exception {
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
