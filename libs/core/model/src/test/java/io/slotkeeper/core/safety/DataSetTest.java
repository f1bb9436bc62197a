package io.slotkeeper.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataSetTest {

    @Test
    void recognizesItsOldestMarkerAfterAnyNumberOfFailovers() {
        Position oldest = marked(ReplicationHistory.NONE.advancedTo(stream(1), 5, 1));
        DataSet dataSet = new DataSet(List.of(stream(1)), 1, "run", true);
        for (int i = 2; i < 100; i++) {
            dataSet = dataSet.with(stream(i));
        }

        assertThat(dataSet.identity()).isEqualTo(stream(1));
        assertThat(dataSet.streams()).hasSize(32).endsWith(stream(99));
        assertThat(dataSet.isRelatedTo(oldest)).isTrue();
        assertThat(dataSet.isRelatedTo(marked(ReplicationHistory.NONE.advancedTo(stream(500), 5, 1))))
                .isFalse();
    }

    @Test
    void takesItsIdentityFromTheFirstMarker() {
        DataSet unmarked = new DataSet(List.of(stream(1)), 1, "run", false);

        DataSet continued = unmarked.continuedBy(marked(ReplicationHistory.NONE.advancedTo(stream(2), 5, 1)), 1, "run");

        assertThat(continued).isEqualTo(new DataSet(List.of(stream(2), stream(1)), 1, "run", true));
    }

    private static Position marked(ReplicationHistory history) {
        return new Position(false, history, List.of(), List.of(), Position.Tail.NONE, Optional.empty());
    }

    private static String stream(int number) {
        return String.format(Locale.ROOT, "%012x", number);
    }
}
