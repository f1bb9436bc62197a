package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.slotkeeper.k8s.api.RedisCluster;
import org.junit.jupiter.api.Test;

class BootstrapTest extends ReconcilerFixture {
    private static final String SPEC = """
            backup: {schedule: '@daily', volumeClaim: backups}
            bootstrap: {restore: {volumeClaim: backups, path: %s}}
            """;

    @Test
    void theClusterIsReadyAndBackedUpOnlyAfterOneSuccessfulRun() {
        createClaim("demo-coordinator-0", "1Gi");
        applySpec(SPEC.formatted("wrong"));
        settle();
        assertThat(status("Ready")).isEqualTo("False Bootstrapping");
        assertThat(versions()).doesNotContainKey("CronJob/demo-backup");

        endJob("Failed");
        assertThat(status("Degraded")).isEqualTo("True BootstrapFailed");
        applySpec(SPEC.formatted("right"));
        settle();
        assertThat(job().getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getArgs())
                .startsWith("restore", "/backups/right");

        endJob("Complete");
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
        assertThat(versions()).containsKey("CronJob/demo-backup");

        api.client().resource(job()).delete();
        RedisCluster withoutStatus = cluster();
        withoutStatus.setStatus(null);
        api.client().resource(withoutStatus).updateStatus();
        settle();
        assertThat(status("Bootstrapped")).isEqualTo("True DataLoaded");
        assertThat(job()).isNull();
    }

    private void endJob(String type) {
        Job job = job();
        job.setStatus(new JobStatusBuilder()
                .addNewCondition()
                .withType(type)
                .withStatus("True")
                .endCondition()
                .build());
        api.client().resource(job).updateStatus();
        settle();
    }

    private Job job() {
        return api.client()
                .batch()
                .v1()
                .jobs()
                .inNamespace("ns")
                .withName("demo-bootstrap")
                .get();
    }
}
