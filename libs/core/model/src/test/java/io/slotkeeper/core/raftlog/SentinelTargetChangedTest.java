package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.raftlog.NodeRecord.SentinelTargetChanged;
import org.junit.jupiter.api.Test;

class SentinelTargetChangedTest {
    @Test
    void removesAReplicaButNotAPrimary() {
        ClusterState state = Samples.after(
                Samples.formed(),
                new SentinelTargetChanged(id(1), true),
                new SentinelTargetChanged(id(2), true),
                new SentinelTargetChanged(id(1), false),
                new SentinelTargetChanged(id(2), false));

        assertThat(state.sentinelTargets()).containsExactly(id(1));
        assertThat(state.map()).isEqualTo(Samples.formed().map());
    }
}
