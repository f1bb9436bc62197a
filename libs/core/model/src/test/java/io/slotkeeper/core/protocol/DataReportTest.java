package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.safety.AofEnd;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataReportTest {
    @Test
    void roundTrips() {
        ReplicationHistory history = ReplicationHistory.NONE.advancedTo("0123456789abcdef", 7, 2);
        DataReport full = new DataReport(
                "a1",
                "run",
                "history",
                Optional.of(history),
                60,
                3,
                500,
                "größer",
                true,
                false,
                "before",
                new FileReport("42", true, List.of("41", "40"), Optional.of(new AofEnd(7, 1))));
        DataReport bare = new DataReport(
                "a1", "run", "history", Optional.empty(), 60, -1, 0, "", false, true, "", FileReport.UNKNOWN);
        assertThat(DataReport.decode(full.encode())).isEqualTo(full);
        assertThat(DataReport.decode(bare.encode())).isEqualTo(bare);
    }
}
