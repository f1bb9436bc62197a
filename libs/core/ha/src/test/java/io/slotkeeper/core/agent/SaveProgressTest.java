package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.agent.SaveProgress.Reading;
import io.slotkeeper.core.agent.SaveProgress.Step;
import org.junit.jupiter.api.Test;

class SaveProgressTest {
    private static final long SECOND = 1_000_000_000;

    private final SaveProgress progress = new SaveProgress(100);

    @Test
    void aSaveThatWasAlreadyRunningDoesNotCount() {
        assertThat(progress.next(rdb("a", 100, true, true, 0), 0)).isEqualTo(Step.WAIT);
        assertThat(progress.next(rdb("a", 100, false, true, 50), 0)).isEqualTo(Step.BGSAVE);
        progress.onForked();
        assertThat(progress.next(rdb("a", 100, true, true, 50), 0)).isEqualTo(Step.WAIT);
        assertThat(progress.next(rdb("a", 100, false, true, 50), 0)).isEqualTo(Step.DONE);
    }

    @Test
    void aReplicaFirstReachesTheOffset() {
        assertThat(progress.next(rdb("a", 99, false, true, 0), 0)).isEqualTo(Step.WAIT);
        assertThat(progress.next(rdb("a", 100, false, true, 0), 0)).isEqualTo(Step.BGSAVE);
    }

    @Test
    void aSaveIsRepeatedIfTheServerCancelsItOrRestarts() {
        progress.next(rdb("a", 100, false, true, 0), 0);
        progress.onForked();
        assertThat(progress.next(rdb("a", 100, false, true, 0), 0)).isEqualTo(Step.WAIT);
        assertThat(progress.next(rdb("a", 100, false, true, 0), 0)).isEqualTo(Step.BGSAVE);
        progress.onForked();
        assertThat(progress.next(rdb("b", 100, false, true, 50), 0)).isEqualTo(Step.BGSAVE);
    }

    @Test
    void aFailedSaveIsReported() {
        progress.next(rdb("a", 100, false, true, 0), 0);
        progress.onForked();
        assertThat(progress.next(rdb("a", 100, false, false, 0), 0)).isEqualTo(Step.FAILED);
    }

    @Test
    void anAofNeedsAWholeFsyncInterval() {
        assertThat(progress.next(aof("everysec", true), 0)).isEqualTo(Step.WAIT);
        assertThat(progress.next(aof("everysec", false), SECOND)).isEqualTo(Step.WAIT);
        assertThat(progress.next(aof("everysec", false), 2 * SECOND)).isEqualTo(Step.WAIT);
        assertThat(progress.next(aof("everysec", true), 3 * SECOND)).isEqualTo(Step.WAIT);
        assertThat(progress.next(aof("everysec", false), 4 * SECOND)).isEqualTo(Step.DONE);
    }

    @Test
    void anAofIsRewrittenIfNoFsyncCanBeObserved() {
        assertThat(progress.next(aof("no", false), 0)).isEqualTo(Step.BGREWRITEAOF);
        assertThat(progress.next(aof("everysec", true), 11 * SECOND)).isEqualTo(Step.BGREWRITEAOF);
    }

    private static Reading rdb(String runId, long offset, boolean childRuns, boolean succeeded, long savedSeconds) {
        return new Reading(runId, offset, "", childRuns, false, succeeded, 50, savedSeconds);
    }

    private static Reading aof(String fsync, boolean pending) {
        return new Reading("a", 100, fsync, false, pending, true, 50, 0);
    }
}
