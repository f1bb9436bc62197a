package io.slotkeeper.testkit.check;

import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.proptest.Property;
import io.slotkeeper.testkit.Ack;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;

/** Tests histories with one primary at a time, and histories with a split-brain that the check must detect. */
class OwnerChangesTest {
    private static final String[] NODES = {"a", "b", "c"};
    private long number;

    @Test
    void oneNodeAfterTheOtherIsOneChange() {
        assertThat(changes(write("a", 0, 1), write("a", 1, 2), write("b", 3, 4), write("b", 5, 6)))
                .isEqualTo(1);
        assertThat(changes()).isZero();
        assertThat(changes(write("a", 0, 1))).isZero();
    }

    /** Overlapping writes may have taken effect in either order. */
    @Test
    void writesThatOverlapProveNothing() {
        assertThat(changes(write("a", 0, 10), write("b", 5, 15))).isZero();
        assertThat(changes(write("a", 0, 5), write("b", 5, 15))).isZero();
        assertThat(changes(write("a", 0, 5), write("b", 6, 15), write("a", 7, 20)))
                .isEqualTo(1);
    }

    @Test
    void aFormerPrimaryThatStillAcceptsIsCaught() {
        List<Ack> acks = List.of(write("a", 0, 1), write("b", 2, 3), write("a", 4, 5), write("b", 6, 7));
        OwnerChanges changes = OwnerChanges.of(acks);
        assertThat(changes.count()).isEqualTo(3);
        assertThat(changes.witnesses()).isEqualTo(acks);
    }

    /** A queued write counts as acknowledged only if the resumed node answers it in time. */
    @Test
    void oneLateWriteIsEnough() {
        assertThat(changes(write("a", 0, 1), write("b", 2, 3), write("b", 3, 9), write("a", 4, 5)))
                .isEqualTo(2);
    }

    @Test
    void timesMayBeNegativeAndWrapAround() {
        long end = Long.MAX_VALUE;
        assertThat(changes(write("a", end - 3, end - 1), write("b", end, end + 2), write("b", end + 3, end + 4)))
                .isEqualTo(1);
    }

    /** The count never exceeds the real number of owner changes, however the clients pause and overlap. */
    @Test
    void changesAreNeverOvercounted() {
        Property.check(200, input -> {
            int turns = input.draw("turns", ints(0, 8));
            long seed = input.draw("seed", longs());
            Random random = new Random(seed);
            List<Ack> acks = new ArrayList<>();
            for (int turn = 0; turn <= turns; turn++) {
                for (int i = 0; i < 5; i++) {
                    long effect = turn * 1_000L + i * 100L;
                    acks.add(write(NODES[turn % 3], effect - random.nextInt(700), effect + random.nextInt(700)));
                }
            }
            Collections.shuffle(acks, random);
            assertThat(OwnerChanges.of(acks).count()).isLessThanOrEqualTo(turns);
        });
    }

    /** If no write takes long, every owner change is found. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
    void allChangesAreFoundIfWritesAreFast(int turns) {
        List<Ack> acks = new ArrayList<>();
        for (int turn = 0; turn <= turns; turn++) {
            long begin = turn * 10L;
            acks.add(write(NODES[turn % 3], begin, begin + 5));
        }
        assertThat(OwnerChanges.of(acks).count()).isEqualTo(turns);
    }

    private static int changes(Ack... acks) {
        return OwnerChanges.of(List.of(acks)).count();
    }

    private Ack write(String node, long sent, long acked) {
        return new Ack("", 0, number++, 1, new HostAndPort(node, 1), new Ack.Times(sent, sent, acked));
    }
}
