package io.slotkeeper.core.candidate;

import static io.slotkeeper.core.diagnosis.Views.down;
import static io.slotkeeper.core.diagnosis.Views.following;
import static io.slotkeeper.core.diagnosis.Views.nodeState;
import static io.slotkeeper.core.diagnosis.Views.observed;
import static io.slotkeeper.core.diagnosis.Views.shard;
import static io.slotkeeper.core.diagnosis.Views.silent;
import static io.slotkeeper.core.diagnosis.Views.withPendingDataReport;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In these tests, replica 2 has started from its own disk, and the primary's first minute has passed. */
class PendingReplicasTest {
    private final ObservedNode candidate = observed(2, ProcessState.UP, following(2, 1, false, false));

    /** A server that reads a big key or waits for its disk does not even reply with LOADING. */
    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "LOADING", "SILENT", "BUSY", "HUNG"})
    void waitsForAReplicaThatMayBeLoading(ProcessState state) {
        assertThat(reasonToWaitFor(observed(3, state, nodeState(3)))).contains(SkipReason.REPLICA_AWAITED);
    }

    @Test
    void waitsForALoadedReplicaUntilItsDataReportArrives() {
        ObservedNode loaded = observed(3, ProcessState.UP, following(3, 1, false, false));

        assertThat(reasonToWaitFor(withPendingDataReport(loaded))).contains(SkipReason.REPLICA_AWAITED);
        assertThat(reasonToWaitFor(loaded)).isEmpty();
    }

    @Test
    void waitsForAReplicaThatIsDownOrUnreachable() {
        assertThat(reasonToWaitFor(silent(3, true))).contains(SkipReason.REPLICA_AWAITED);
        assertThat(reasonToWaitFor(silent(3, false))).contains(SkipReason.REPLICA_AWAITED);
        assertThat(reasonToWaitFor(down(3))).contains(SkipReason.REPLICA_AWAITED);
    }

    private Optional<SkipReason> reasonToWaitFor(ObservedNode other) {
        return PendingReplicas.reasonToWait(shard(down(1), candidate, other), candidate);
    }
}
