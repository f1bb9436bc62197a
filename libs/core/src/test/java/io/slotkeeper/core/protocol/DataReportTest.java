package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataReportTest {
    @Test
    void readsWhatItWrote() {
        Lineage lineage = Lineage.NONE.reached("0123456789abcdef", 7, 2);
        DataReport full =
                new DataReport("a1", "run", "history", Optional.of(lineage), 60, 3, 500, "größer", true, false);
        DataReport bare = new DataReport("a1", "run", "history", Optional.empty(), 60, -1, 0, "", false, true);
        assertThat(DataReport.decode(full.encode())).isEqualTo(full);
        assertThat(DataReport.decode(bare.encode())).isEqualTo(bare);
    }
}
