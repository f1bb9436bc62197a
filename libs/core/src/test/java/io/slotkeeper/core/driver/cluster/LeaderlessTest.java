package io.slotkeeper.core.driver.cluster;

import static io.slotkeeper.core.analysis.Views.following;
import static io.slotkeeper.core.analysis.Views.gone;
import static io.slotkeeper.core.analysis.Views.shard;
import static io.slotkeeper.core.analysis.Views.observed;
import static io.slotkeeper.core.analysis.Views.silent;
import static io.slotkeeper.core.analysis.Views.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.ProcessState;
import org.junit.jupiter.api.Test;

/** In these tests, node 1 is the primary according to the slot map. */
class LeaderlessTest {
    @Test
    void notWhileThePrimaryIsOne() {
        assertThat(MissingPrimary.isDetected(shard(up(1), up(2), gone(3)))).isFalse();
    }

    @Test
    void whenItFollowsANodeThatIsGone() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 3, false), up(2), gone(3))))
                .isTrue();
    }

    @Test
    void notWhileAnotherNodeOwnsSlots() {
        ObservedNode owner = observed(2, ProcessState.UP, Samples.primaryView(2));

        assertThat(MissingPrimary.isDetected(shard(replica(1, 3, false), owner, gone(3))))
                .isFalse();
    }

    @Test
    void notWhenItFollowsANodeThatIsNotHeard() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 3, false), up(2), silent(3, null))))
                .isFalse();
    }

    @Test
    void aLostHostDoesNotCountWhenTheWinnerIsAReplica() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 2, false), replica(2, 3, false), silent(3, null))))
                .isTrue();
    }

    @Test
    void unlessSomebodyReplicatesFromIt() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 2, false), replica(2, 3, true), silent(3, null))))
                .isFalse();
    }

    private static ObservedNode replica(int number, int primary, boolean linkUp) {
        return observed(number, ProcessState.UP, following(number, primary, linkUp, true));
    }
}
