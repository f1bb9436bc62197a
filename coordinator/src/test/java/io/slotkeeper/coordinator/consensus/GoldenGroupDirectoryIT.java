package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.FeatureLevelRaised;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a data directory that release 0.3.0 (commit 8ebbf3ce) wrote. Never change or regenerate the files: a failure here
 * means that an upgrade from that release is broken.
 *
 * <p>The files were made with the {@code slotkeeper} command of that commit: one coordinator ({@code --replicas 2 --write-safety
 * confirmed --lease 5s}) and the group {@code jobs} on Redis 7.0.15, whose third agent has {@code --priority 0}. The log is at level 2.
 *
 * <ol>
 *   <li>The group was formed. {@code coordinator backup} and {@code coordinator restore} turned that state into the snapshot.
 *   <li>The later log entries come from {@code adopt}, a Sentinel lookup, a failover after {@code kill -9}, and the end of the agents.
 *   <li>{@code coordinator backup} saved the final state as {@code coordinator-backup.json}, and SIGTERM stopped the coordinator.
 * </ol>
 */
@Tag("quick")
class GoldenGroupDirectoryIT {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.3.0");

    @TempDir
    Path directory;

    @Test
    void opensWholeAndAcceptsTheNewFeatureLevel() throws Exception {
        try (LogGroup group = GoldenDataDirectoryIT.copy(GOLDEN, directory)) {
            RatisConsensusLog log = group.start("c1");
            group.awaitLeader();
            ClusterState state = log.state();

            GoldenDataDirectoryIT.assertEqualsBackup(state, GOLDEN);
            assertContent(state);

            log.propose(new FeatureLevelRaised(FeatureLevel.V0_4))
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
            group.stop("c1");
            RatisConsensusLog reopened = group.start("c1");
            group.awaitLeader();
            assertThat(reopened.state().featureLevel()).isEqualTo(FeatureLevel.V0_4);
        }
    }

    private static void assertContent(ClusterState state) {
        Shard jobs = state.map().shard("jobs").orElseThrow();
        assertThat(state.clusterId()).isEqualTo("18779295-6d55-40d9-ac94-bf3967f31857");
        assertThat(state.map().version()).isEqualTo(8);
        assertThat(jobs.epoch()).isEqualTo(2);
        assertThat(jobs.primary().agent()).isEqualTo("a2");
        assertThat(state.map().acksOf(jobs)).hasValue(1);
        assertThat(state.checkpoint("jobs")).isPresent();
        assertThat(state.map().downNodes()).containsExactly(NodeId.ofAgent("a1"));
        assertThat(state.replicaRoles().standbys()).containsExactly(NodeId.ofAgent("a3"));
        assertThat(state.featureLevel()).isZero();
    }
}
