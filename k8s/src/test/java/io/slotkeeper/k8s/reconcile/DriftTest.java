package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriftTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{requests: {cpu: '0.5'}}                | {requests: {cpu: 500m}}                              | false",
                "{limits: {memory: 1024Mi}}              | {limits: {memory: 1Gi}}                              | false",
                "{requests: {cpu: '0.5'}}                | {requests: {cpu: 600m}}                              | true",
                "{requests: {cpu: '1', memory: 1Gi}}     | {requests: {cpu: '1'}}                               | true",
                "{requests: {cpu: '1'}}                  | {requests: {cpu: '1', memory: 1Gi}}                  | false",
                "{requests: {cpu: '1'}}                  | {requests: {cpu: '1'}, limits: {cpu: '1'}}           | false",
                "{requests: {cpu: '1'}}                  | {}                                                   | true"
            })
    void quantitiesAreComparedAsNumbers(String desired, String live, boolean differs) {
        assertThat(Drift.differs(pod(desired), pod(live))).isEqualTo(differs);
    }

    @Test
    void fieldsAfterAnEmptyFieldAreCompared() {
        assertThat(Drift.differs(selected("{}", "one"), selected("null", "one")))
                .isFalse();
        assertThat(Drift.differs(selected("{}", "one"), selected("null", "other")))
                .isTrue();
    }

    @Test
    void anEntryThatAWebhookAddsIsNoDifference() {
        assertThat(Drift.differs(
                        containers("{name: redis, image: a}"), containers("{name: mesh}, {name: redis, image: a}")))
                .isFalse();
        assertThat(Drift.differs(containers("{name: redis, image: a}"), containers("{name: redis, image: b}")))
                .isTrue();
        assertThat(Drift.differs(containers("{name: redis, image: a}"), containers("{name: mesh, image: a}")))
                .isTrue();
    }

    private static Pod containers(String containers) {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: demo-shard-0-0}
                spec: {containers: [%s]}
                """.formatted(containers), Pod.class);
    }

    private static Pod selected(String nodeSelector, String schedulerName) {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: demo-shard-0-0}
                spec: {nodeSelector: %s, schedulerName: %s}
                """.formatted(nodeSelector, schedulerName), Pod.class);
    }

    private static Pod pod(String resources) {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: demo-shard-0-0}
                spec: {containers: [{name: redis, resources: %s}]}
                """.formatted(resources), Pod.class);
    }
}
