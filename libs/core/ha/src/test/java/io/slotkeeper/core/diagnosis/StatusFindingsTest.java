package io.slotkeeper.core.diagnosis;

import static io.slotkeeper.core.diagnosis.AnalysisCode.REPLICA_DOWN;
import static io.slotkeeper.core.diagnosis.AnalysisCode.SHARD_WITHOUT_REPLICA;
import static io.slotkeeper.core.diagnosis.Views.down;
import static io.slotkeeper.core.diagnosis.Views.following;
import static io.slotkeeper.core.diagnosis.Views.observed;
import static io.slotkeeper.core.diagnosis.Views.shard;
import static io.slotkeeper.core.diagnosis.Views.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.ProcessState;
import org.junit.jupiter.api.Test;

class StatusFindingsTest {
    /**
     * An operator who considered such a shard healthy and stopped its primary would lose all writes since the last
     * RDBs.
     */
    @Test
    void aReplicaThatWaitsForItsFirstFullSyncDoesNotCount() {
        var shard = shard(up(1), observed(2, ProcessState.UP, following(2, 1, false, false)));

        assertThat(ShardAnalyzer.forStatus(shard)).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo(SHARD_WITHOUT_REPLICA);
            assertThat(finding.text()).contains("No replica of the shard has finished its initial sync");
        });
        assertThat(ShardAnalyzer.analyze(shard)).as("findings for the history").isEmpty();
    }

    @Test
    void oneReplicaInSyncIsEnough() {
        var shard = shard(up(1), observed(2, ProcessState.UP, following(2, 1, false, false)), up(3));
        assertThat(ShardAnalyzer.forStatus(shard)).isEmpty();
    }

    @Test
    void aShardWithoutARunningReplicaIsReportedOnce() {
        assertThat(ShardAnalyzer.forStatus(shard(up(1), down(2))))
                .extracting(Finding::code)
                .containsExactly(REPLICA_DOWN, SHARD_WITHOUT_REPLICA);
    }
}
