package io.slotkeeper.core.safety;

import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.proptest.Property;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationHistoryTest {
    private static final String A = "aaaaaaaaaaaa";
    private static final String B = "bbbbbbbbbbbb";
    private static final String C = "cccccccccccc";

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the same data,                       A:5:1,       A:5:1,       true",
        "newer data,                           A:9:1,       A:5:1,       true",
        "an older copy,                       A:5:1,       A:9:1,       false",
        "a copy from before a switchover,     A:5:1,       A:7:1 B:9:2, false",
        "the successor's data,                A:7:1 B:9:2, A:5:1,       true",
        "unreplicated writes of a former primary, A:7:1 B:9:2, A:8:1,       true",
        "the former primary itself,           A:8:1,       A:7:1 B:9:2, false",
        "a primary that resumed after its successor crashed, A:8:1 outlived=2, A:7:1 B:9:2, true",
        "a successor that crashed at once,     A:7:1 B:9:2, A:8:1 outlived=2, false",
        "the next successor,                  A:7:1 B:9:3, A:8:1 outlived=2, true",
        "a restart that lost the later writes, A:5:1 C:2:1, A:9:1,       false",
        "no marker in either,                 '',          '',          true",
        "no marker in the first,              '',          A:1:1,       false",
        "no marker in the second,             A:1:1,       '',          true",
        "data of another cluster,             A:9:9,       B:1:1,       false",
    })
    void covers(String description, String one, String other, boolean covers) {
        assertThat(history(one).covers(history(other))).isEqualTo(covers);
    }

    @Test
    void advancesTheOffsetAndAddsAPointForANewReplicationId() {
        ReplicationHistory first =
                ReplicationHistory.NONE.advancedTo(A + "0123", 5, 1).advancedTo(A + "0123", 9, 1);
        assertThat(first.text()).isEqualTo(A + ":9:1");
        assertThat(first.advancedTo(B + "0123", 12, 2).text()).isEqualTo(A + ":9:1 " + B + ":12:2");
    }

    @Test
    void anAgentThatKnowsNoElectionKeepsTheEpochOfTheData() {
        assertThat(ReplicationHistory.NONE
                        .advancedTo(A, 5, 3)
                        .advancedTo(B, 7, 0)
                        .text())
                .isEqualTo(A + ":5:3 " + B + ":7:3");
    }

    @Test
    void recognizesDataOfTheSameShardAfterAnyNumberOfChanges() {
        ReplicationHistory rdb = history("A:1:1 B:2:2");
        ReplicationHistory history = rdb;
        for (int i = 3; i < 43; i++) {
            history = history.advancedTo(String.format("%012x", i), i, i);
        }
        assertThat(history.points()).hasSize(ReplicationHistory.MAX_POINTS);
        assertThat(history.last().orElseThrow().offset()).isEqualTo(42);
        assertThat(history.covers(rdb)).isTrue();
        assertThat(rdb.covers(history)).isFalse();
    }

    @Test
    void isParsedFromSurroundingText() {
        long takenOver = FencingToken.of(1_766_237_569, 3);
        ReplicationHistory history =
                ReplicationHistory.NONE.advancedTo(A, 5, 1).advancedTo(B, 7, 2).advancedTo(C, 8, takenOver);
        assertThat(ReplicationHistory.parse("-- old data\nreturn '" + history.text() + "' end)"))
                .isEqualTo(history);
        ReplicationHistory survivor = history.withSurvivedElection(takenOver + 1);
        assertThat(ReplicationHistory.parse("return '" + survivor.text() + "' end)"))
                .isEqualTo(survivor);
        assertThat(ReplicationHistory.parse("")).isEqualTo(ReplicationHistory.NONE);
    }

    @Test
    void survivingAnElectionGivesUpOnlyTheCandidatesWrites() {
        ReplicationHistory backup = ReplicationHistory.NONE.advancedTo(A, 100, 1);
        ReplicationHistory current = backup.advancedTo(A, 300, 1);
        ReplicationHistory candidate = current.advancedTo(B, 400, 2);

        assertThat(current.withSurvivedElection(2).covers(candidate)).isTrue();
        assertThat(backup.withSurvivedElection(2).covers(current)).isFalse();
        assertThat(backup.withSurvivedElection(2).covers(candidate)).isFalse();
    }

    /**
     * Data that covers a replica's data must contain all writes before the replica's last marker, except those that an
     * election discarded.
     */
    @Test
    void neverLetsOldDataReplaceNewer() {
        Property.check(2000, input -> {
            long seed = input.draw("seed", longs());
            Shard shard = new Shard(new Random(seed));
            for (int step = 0; step < 60; step++) {
                shard.step();
            }
        });
    }

    /** Models a primary and a replica, each with its writes, and an RDB from an earlier moment. */
    private static final class Shard {
        private final Random random;
        private DataSet primary = new DataSet(ReplicationHistory.NONE, Set.of(), Set.of());
        private DataSet replica = primary;
        private DataSet rdb = primary;
        private final Set<Integer> discarded = new HashSet<>();
        private int writes;
        private int histories;
        private int epoch = 1;

        /**
         * One data set.
         *
         * @param marked the writes before the newest history marker
         */
        private record DataSet(ReplicationHistory history, Set<Integer> writes, Set<Integer> marked) {}

        Shard(Random random) {
            this.random = random;
        }

        void step() {
            switch (random.nextInt(7)) {
                case 0, 1 -> write();
                case 2 -> writeMarker();
                case 3 -> replica = primary;
                case 4 -> rdb = random.nextBoolean() ? primary : replica;
                case 5 -> restart();
                default -> promote();
            }
        }

        private void write() {
            Set<Integer> more = new HashSet<>(primary.writes);
            more.add(++writes);
            primary = new DataSet(primary.history, more, primary.marked);
        }

        private void writeMarker() {
            ReplicationHistory next = primary.history.advancedTo(String.format("%012x", histories), writes, epoch);
            primary = new DataSet(next, primary.writes, primary.writes);
        }

        private void restart() {
            histories++;
            if (rdb.history.covers(replica.history)) {
                Set<Integer> lost = new HashSet<>(replica.marked);
                lost.removeAll(rdb.writes);
                lost.removeAll(discarded);
                assertThat(lost)
                        .as("writes before the replica's marker that the RDB lacks")
                        .isEmpty();
                primary = rdb;
            } else {
                // The replica is promoted. Writes that only the previous process had are lost, as in any crash.
                promote();
            }
        }

        private void promote() {
            discarded.addAll(primary.writes);
            discarded.removeAll(replica.writes);
            primary = replica;
            histories++;
            epoch++;
            writeMarker();
        }
    }

    private static ReplicationHistory history(String text) {
        return ReplicationHistory.parse(
                text.replace("A:", A + ":").replace("B:", B + ":").replace("C:", C + ":"));
    }
}
