package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastWriteTest {
    private static final String HISTORY = "aaaaaaaaaaaa0123";
    private static final ReplicationHistory MARKED = ReplicationHistory.NONE.advancedTo(HISTORY, 900, 1);
    private static final long END_OF_MARKER = 900 + HistoryMarker.bytes(MARKED);

    private final LastWrite last = new LastWrite();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "nothing since,                       0,            true",
        "replication pings,                   0 14 28 42,   true",
        "a ping seen with the marker,         14 28,        true",
        "a reply that was out of order,       0 14 0 28,    true",
        "the shortest write,                  0 17,         false",
        "a write as long as two pings,        0 28,         false",
        "a write followed by pings,           0 31 45,      false",
        "first seen too late to be sure,      42,           false",
    })
    void distinguishesReplicationPingsFromWrites(String description, String bytesAfterMarker, boolean isMarker) {
        for (String bytes : bytesAfterMarker.split(" ", -1)) {
            last.onOffset(HISTORY, END_OF_MARKER + Long.parseLong(bytes));
        }
        assertThat(last.isMarkerOf(MARKED)).isEqualTo(isMarker);
    }

    @Test
    void offsetsOfAnotherHistoryProveNothing() {
        last.onOffset(HISTORY, END_OF_MARKER);
        last.onOffset("bbbbbbbbbbbb0123", END_OF_MARKER);
        assertThat(last.isMarkerOf(MARKED)).isFalse();
        assertThat(last.isMarkerOf(ReplicationHistory.NONE)).isFalse();
    }
}
