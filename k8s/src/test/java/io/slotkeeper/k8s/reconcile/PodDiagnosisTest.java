package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodDiagnosisTest {
    private static final String STARTING =
            "{containerStatuses: [{name: redis, state: {waiting: {reason: ContainerCreating}}}]}";

    @Test
    void thereIsNoDiagnosisWhenAllPodsAreReady() {
        assertThat(diagnose(set(2), pods())).isEmpty();
    }

    @Test
    void anUnschedulablePodIsReportedFirst() {
        assertThat(diagnose(
                        set(0),
                        pods("{containerStatuses: [{name: redis, state: {waiting: {reason: ErrImagePull}}}]}", """
                        {conditions: [{type: PodScheduled, status: "False", message: "0/3 nodes are available"}]}""")))
                .contains("pod demo-shard-0-1 cannot be scheduled: 0/3 nodes are available");
    }

    @Test
    void aContainerThatCannotStartIsNamedWithItsReason() {
        assertThat(diagnose(set(1), pods(STARTING, """
                        {initContainerStatuses: [{name: agent, state: {waiting:
                          {reason: ImagePullBackOff, message: "Back-off pulling image"}}}]}""")))
                .contains("container agent of pod demo-shard-0-1 is waiting: ImagePullBackOff, Back-off pulling image");
    }

    @Test
    void missingPodsAreExplainedByTheStatefulSetsEvent() {
        assertThat(PodDiagnosis.of(set(0), pods(STARTING), set -> Optional.of("exceeded quota")))
                .contains("demo-shard-0 has 0 of 2 pods ready, and 1 not created yet: exceeded quota");
        assertThat(diagnose(set(0), pods(STARTING)))
                .contains("demo-shard-0 has 0 of 2 pods ready, and 1 not created yet");
    }

    @Test
    void podsThatStartAreCounted() {
        assertThat(diagnose(set(1), pods(STARTING, STARTING))).contains("demo-shard-0 has 1 of 2 pods ready");
    }

    /** A pod that cannot start is replaced at once, which would lose the keys of a running server. */
    @Test
    void onlyTheServerDecidesWhetherAPodCanStart() {
        List<Pod> pods = pods(
                "{containerStatuses: [{name: redis, state: {running: {}}}, {name: logs, state: {waiting: {reason: ErrImagePull}}}]}",
                "{containerStatuses: [{name: logs, state: {running: {}}}, {name: redis, state: {waiting: {reason: ErrImagePull}}}]}");
        pods.forEach(pod -> pod.getMetadata().getLabels().put(ResourceNames.COMPONENT, ResourceNames.REDIS));

        assertThat(pods).extracting(PodDiagnosis::cannotStart).containsExactly(false, true);
    }

    private static Optional<String> diagnose(StatefulSet set, List<Pod> pods) {
        return PodDiagnosis.of(set, pods, any -> Optional.empty());
    }

    private static StatefulSet set(int ready) {
        return Serialization.unmarshal("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: demo-shard-0}
                spec: {replicas: 2, selector: {matchLabels: {set: "0"}}}
                status: {readyReplicas: %d}
                """.formatted(ready), StatefulSet.class);
    }

    private static List<Pod> pods(String... statuses) {
        return Arrays.stream(statuses)
                .map(status -> Serialization.unmarshal(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: demo-shard-0-%d, labels: {set: "0", more: x}}
                        status: %s
                        """.formatted(Arrays.asList(statuses).indexOf(status), status), Pod.class))
                .toList();
    }
}
