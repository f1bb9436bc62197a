package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Changes {@code coordinators.count} of a running cluster. */
class CoordinatorCountTest extends ReconcilerFixture {
    @Test
    void newCoordinatorsAreAddedWithoutRestartingAnyPod() {
        formGroup(1);
        applySpec("coordinators: {count: 1}");
        settle();
        Map<String, String> redis = uids();

        applySpec("coordinators: {count: 3}");
        settle();
        assertThat(coordinatorSetSize()).isEqualTo(3);
        assertThat(condition("Progressing").getMessage())
                .isEqualTo("the group of 3 coordinators is waiting for demo-coordinator-1");

        coordinators.waiting().addAll(List.of("demo-coordinator-1", "demo-coordinator-2"));
        settle();
        assertThat(coordinators.voters()).hasSize(3);
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
        assertThat(uids()).isEqualTo(redis);
    }

    @Test
    void aPodAndItsVolumeGoOnlyAfterTheLeaderHasRemovedTheVoter() {
        formGroup(3);
        applySpec("{}");
        settle();

        coordinators.refuse(Optional.of("no quorum"));
        applySpec("coordinators: {count: 1}");
        settle();
        assertThat(status("ScalingBlocked")).isEqualTo("True MAJORITY_AWAY");
        assertThat(coordinatorSetSize()).isEqualTo(3);
        assertThat(claimSizes()).hasSize(3);

        coordinators.refuse(Optional.empty());
        settle();
        settle();
        assertThat(coordinators.voters()).containsExactly("demo-coordinator-0");
        assertThat(coordinatorSetSize()).isEqualTo(1);
        assertThat(claimSizes()).containsOnlyKeys("demo-coordinator-0");
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
    }

    @Test
    void aFollowerCannotMakeTheGroupShrink() {
        formGroup(3);
        applySpec("{}");
        settle();

        coordinators.hasLeader(false);
        coordinators.voters().remove("demo-coordinator-2");
        applySpec("coordinators: {count: 1}");
        settle();

        assertThat(coordinatorSetSize()).isEqualTo(3);
        assertThat(claimSizes()).hasSize(3);
    }

    @Test
    void aGroupThatNeverFormedTakesTheCorrectedCount() {
        coordinators.reachable(false);
        applySpec("coordinators: {count: 5}");
        settle();

        applySpec("coordinators: {count: 3}");
        settle();

        assertThat(coordinatorSetSize()).isEqualTo(3);
    }
}
