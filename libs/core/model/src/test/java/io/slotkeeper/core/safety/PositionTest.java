package io.slotkeeper.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PositionTest {

    /** A position is written as {@code markers | reached offsets | tail | writes after the marker}. Its data ends at each of these offsets. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "two replicas of one stream,           A:5:1|A:9|RECORDED,        A:5:1|A:7|RECORDED,   AHEAD",
        "the same offset,                      A:5:1|A:9|RECORDED,        A:5:1|A:9|RECORDED,   SAME",
        "only pings after the marker,          A:5:1|A:9|UNKNOWN,         A:5:1|A:23|NONE,      SAME",
        "a complete AOF,                       A:5:1|X:0|UNKNOWN,         A:5:1|A:9|NONE,       SAME",
        "an AOF that may be truncated,         A:5:1|X:0|UNKNOWN,         A:5:1|A:9|RECORDED,   BEHIND",
        "an AOF with a later marker,           A:8:1|X:0|UNKNOWN,         A:5:1|A:7|RECORDED,   AHEAD",
        "two AOFs of unknown end,              A:5:1|X:0|UNKNOWN,         A:5:1|Y:0|UNKNOWN,    UNKNOWN",
        "an AOF of unknown end and a counted one, A:5:1|X:0|UNKNOWN|3, A:5:1|Y:0|UNKNOWN, UNKNOWN",
        "an old RDB of a primary that survived an election, A:5:1 outlived=2|A:7|UNKNOWN, A:5:1|A:9|RECORDED, BEHIND",
        "an AOF of a primary that survived an election, A:5:1 outlived=2|X:0|UNKNOWN, A:5:1|A:9|RECORDED, BEHIND",
        "a longer AOF with the same marker, A:5:1|X:0|UNKNOWN|3, A:5:1|Y:0|UNKNOWN|2, AHEAD",
        "two AOFs of the same length, A:5:1|X:0|UNKNOWN|3, A:5:1|Y:0|UNKNOWN|3, SAME",
        "a longer AOF with an earlier marker, A:5:1|X:0|UNKNOWN|9, A:8:1|Y:0|UNKNOWN|0, BEHIND",
        "an AOF that is longer than a running replica's, A:5:1|X:0|UNKNOWN|3, A:5:1|A:9|RECORDED|2, AHEAD",
        "an old file,                          A:5:1|X:0|UNKNOWN,         A:8:1|A:9|NONE,       BEHIND",
        "an old file that has taken writes,    A:5:1|X:3|UNRECORDED,      A:8:1|A:9|NONE,       DIVERGED",
        "a complete file that has taken writes, A:8:1|X:3|UNRECORDED,     A:8:1|A:9|NONE,       AHEAD",
        "writes on a file of unknown end,      A:8:1|X:3|UNRECORDED,      A:8:1|A:9|RECORDED,   UNKNOWN",
        "the tail of a failover,               A:5:1 B:6:2|B:6|RECORDED,  A:8:1|A:9|RECORDED,   AHEAD",
        "a second primary after a failover,    A:5:1 B:6:2|B:6|RECORDED,  A:5:1|X:7|UNRECORDED, DIVERGED",
        "a divergence before a later failover, A:5:1 B:6:1 C:7:2|C:7|NONE, A:8:1|A:9|NONE,      DIVERGED",
        "another shard with later elections,   A:5:1|A:5|NONE,            B:900:7|B:900|NONE,   FOREIGN",
        "a server without a marker,            A:5:1|A:5|NONE,            |X:900|RECORDED,      FOREIGN",
        "an RDB from before the first marker,  A:5:1|A:5|NONE,            |A:2|UNKNOWN,         AHEAD",
        "two AOFs without markers,             |X:0|UNKNOWN,              |Y:0|UNKNOWN,         UNKNOWN",
    })
    void comparesInBothDirections(String description, String one, String other, Relation expected) {
        Relation mirrored = switch (expected) {
            case AHEAD -> Relation.BEHIND;
            case BEHIND -> Relation.AHEAD;
            default -> expected;
        };

        assertThat(position(one, false).compareTo(position(other, false))).isEqualTo(expected);
        assertThat(position(other, false).compareTo(position(one, false))).isEqualTo(mirrored);
    }

    @ParameterizedTest
    @CsvSource({"A:5:1|A:5|NONE", "B:9:9|B:9|NONE", "|X:0|UNKNOWN"})
    void anyDataIncludesAnEmptyNode(String empty) {
        assertThat(position("A:5:1|A:5|NONE", false)
                        .compareTo(position(empty, true))
                        .includesOther())
                .isTrue();
    }

    private static Position position(String text, boolean empty) {
        String[] parts =
                text.replaceAll("([ABCXY]):", "$1$1$1$1$1$1$1$1$1$1$1$1:").split("\\|", -1);
        var offsets = Arrays.stream(parts[1].toLowerCase(Locale.ROOT).split(" ", -1))
                .map(offset -> new StreamOffset(offset, Long.parseLong(offset.substring(offset.indexOf(':') + 1))))
                .toList();
        return new Position(
                empty,
                ReplicationHistory.parse(parts[0].toLowerCase(Locale.ROOT)),
                offsets,
                offsets,
                Position.Tail.valueOf(parts[2]),
                Arrays.stream(parts).skip(3).findFirst().map(count -> new AofEnd(Long.parseLong(count), 0)));
    }

    @Test
    void aFileOfUnknownEndIsNoProof() {
        assertThat(position("A:5:1|X:0|UNKNOWN|3", false).provablyContains(position("A:5:1|Y:0|UNKNOWN", false)))
                .isEqualTo(Position.Contained.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"3, 9, 3, 0, YES", "0, 100, 5, 0, UNKNOWN", "0, 4, 5, 0, NO", "5, 0, 0, 100, UNKNOWN", "5, 0, 2, 3, YES"
    })
    void deletionsOfUnknownOriginProveNothing(
            long writes, long uncertain, long otherWrites, long otherUncertain, Position.Contained expected) {
        assertThat(new AofEnd(writes, uncertain).contains(new AofEnd(otherWrites, otherUncertain)))
                .isEqualTo(expected);
    }
}
