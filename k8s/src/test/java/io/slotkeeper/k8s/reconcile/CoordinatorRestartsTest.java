package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorRestartsTest {
    private static final StatefulSet SET = new StatefulSetBuilder()
            .withMetadata(new ObjectMetaBuilder().withName("c").build())
            .withNewSpec()
            .withNewUpdateStrategy()
            .endUpdateStrategy()
            .withNewTemplate()
            .withNewMetadata()
            .addToAnnotations(ResourceNames.RENDERED, "new")
            .endMetadata()
            .endTemplate()
            .endSpec()
            .build();

    /**
     * Each letter is a pod: {@code o} outdated, {@code n} new, {@code e} terminating, {@code -} missing. A capital letter
     * is a pod that is not ready.
     */
    @ParameterizedTest
    @CsvSource({
        // pods, whether the StatefulSet waits, pod to delete, reason for blocking
        "ooo,   false,    ,",
        "ooN,   false,    ,",
        "oNn,   true,     ,",
        "-oo,   true,     , CoordinatorAway",
        "eoo,   true,     , CoordinatorAway",
        "oNo,   true,     , CoordinatorAway",
        "Ooo,   true,  c-0, CoordinatorAway",
        "O-o,   true,     , CoordinatorAway",
        "oo-oo, true,     , CoordinatorAway",
        "-nn,   true,     ,",
        "O,     false,    ,"
    })
    void noReadyCoordinatorIsRestartedWhileAnotherIsDown(
            String letters, boolean waits, String replaced, RollPlan.Reason blocked) {
        List<Pod> pods = IntStream.range(0, letters.length())
                .filter(ordinal -> letters.charAt(ordinal) != '-')
                .mapToObj(ordinal -> pod(ordinal, letters.charAt(ordinal)))
                .toList();

        CoordinatorRestarts restarts = new CoordinatorRestarts(pods, letters.length(), true);

        assertThat(restarts.mustWait()).isEqualTo(waits);
        assertThat(restarts.podsToDelete(SET).stream().map(RollPlan.ReplacePod::pod))
                .isEqualTo(Stream.ofNullable(replaced).toList());
        assertThat(restarts.blocked(SET).map(RollPlan.Blocked::reason)).isEqualTo(Optional.ofNullable(blocked));
    }

    private static Pod pod(int ordinal, char letter) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("c-" + ordinal)
                .withDeletionTimestamp(letter == 'e' ? "2026-11-25T10:00:00Z" : null)
                .addToAnnotations(ResourceNames.RENDERED, Character.toLowerCase(letter) == 'n' ? "new" : "old")
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(Character.isUpperCase(letter) ? "False" : "True")
                .endCondition()
                .endStatus()
                .build();
    }
}
