package io.slotkeeper.core.driver.cluster;

import static io.slotkeeper.core.diagnosis.Views.down;
import static io.slotkeeper.core.diagnosis.Views.following;
import static io.slotkeeper.core.diagnosis.Views.observed;
import static io.slotkeeper.core.diagnosis.Views.shard;
import static io.slotkeeper.core.diagnosis.Views.silent;
import static io.slotkeeper.core.diagnosis.Views.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.driver.cluster.ClusterShardDriver.MissingPrimary;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.ProcessState;
import org.junit.jupiter.api.Test;

/** In these tests, node 1 is the primary according to the slot map. */
class MissingPrimaryTest {
    @Test
    void notDetectedWhileThePrimaryHasItsRole() {
        assertThat(MissingPrimary.isDetected(shard(up(1), up(2), down(3)))).isFalse();
    }

    @Test
    void detectedWhenThePrimaryReplicatesFromANodeThatIsDown() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 3, false), up(2), down(3))))
                .isTrue();
    }

    @Test
    void notDetectedWhileAnotherNodeOwnsSlots() {
        ObservedNode owner = observed(2, ProcessState.UP, Samples.primaryView(2));

        assertThat(MissingPrimary.isDetected(shard(replica(1, 3, false), owner, down(3))))
                .isFalse();
    }

    @Test
    void notDetectedWhenThePrimaryReplicatesFromASilentNode() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 3, false), up(2), silent(3, null))))
                .isFalse();
    }

    @Test
    void detectedDespiteASilentNodeWhenThePrimaryReplicatesFromAReplica() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 2, false), replica(2, 3, false), silent(3, null))))
                .isTrue();
    }

    @Test
    void notDetectedWhileAReplicaIsConnectedToTheSilentNode() {
        assertThat(MissingPrimary.isDetected(shard(replica(1, 2, false), replica(2, 3, true), silent(3, null))))
                .isFalse();
    }

    private static ObservedNode replica(int number, int primary, boolean linkUp) {
        return observed(number, ProcessState.UP, following(number, primary, linkUp, true));
    }
}
