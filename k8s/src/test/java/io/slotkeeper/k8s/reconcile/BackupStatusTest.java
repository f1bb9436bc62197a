package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

/** Tests the backup CronJob of a cluster, and the status that is derived from its Jobs. */
class BackupStatusTest extends ReconcilerFixture {
    private static final String NIGHTLY = "backup: {schedule: '15 2 * * *', volumeClaim: backups, keep: 3}";

    @Test
    void aFailureIsReportedUntilABackupSucceeds() {
        applySpec(NIGHTLY);
        settle();
        assertThat(status("BackupFailed")).isEqualTo("False AsExpected");
        job("one", "2026-11-24T02:15:00Z", "conditions: [{type: Complete, status: 'True'}]");
        job("two", "2026-11-25T02:15:00Z", """
                conditions: [{type: FailureTarget, status: 'True'},
                  {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: it has reached the limit}]""");
        reconcileOnce();
        assertThat(condition("BackupFailed").getMessage()).contains("BackoffLimitExceeded, it has reached the limit");
        pod(
                "two",
                "{containerStatuses: [{name: backup, state: {terminated: {exitCode: 1, message: \"Shard s1 …\\n"
                        + "Cannot write to /backups: No space left on device.\\n\"}}}]}");
        reconcileOnce();
        assertThat(status("BackupFailed")).isEqualTo("True JobFailed");
        assertThat(condition("BackupFailed").getMessage())
                .isEqualTo(
                        "the backup two, started at 2026-11-25T02:15:00Z, has failed: Cannot write to /backups: No space left on"
                                + " device. (kubectl logs job/two)");
        assertThat(api.client().v1().events().inNamespace("ns").list().getItems())
                .anyMatch(event ->
                        event.getReason().equals("JobFailed") && event.getType().equals("Warning"));

        job("three", "2026-11-26T02:15:00Z", "active: 1");
        reconcileOnce();
        assertThat(status("BackupFailed"))
                .as("a running backup does not clear the failure")
                .isEqualTo("True JobFailed");
        job("three", "2026-11-26T02:15:00Z", "conditions: [{type: Complete, status: 'True'}]");
        job("four", "restore", "2026-11-26T12:00:00Z", "conditions: [{type: Failed, status: 'True'}]");
        CronJob schedule = schedule();
        schedule.setStatus(new CronJobStatusBuilder()
                .withLastSuccessfulTime("2026-11-26T02:17:00Z")
                .build());
        api.client().resource(schedule).updateStatus();
        reconcileOnce();
        assertThat(status("BackupFailed")).isEqualTo("False AsExpected");
        assertThat(cluster().getStatus().lastBackup()).isEqualTo("2026-11-26T02:17:00Z");
    }

    @Test
    void aBackupThatCannotStartIsReported() {
        applySpec(NIGHTLY);
        settle();
        job("one", "2026-11-25T02:15:00Z", "active: 1");
        pod("one", "{conditions: [{type: PodScheduled, status: 'False', message: claim backups not found}]}");
        reconcileOnce();
        assertThat(status("BackupFailed")).isEqualTo("True CannotBegin");
        assertThat(condition("BackupFailed").getMessage()).contains("claim backups not found", "delete the Job one");
    }

    @Test
    void anInvalidScheduleIsRefusedAndARemovedScheduleIsDeleted() {
        applySpec(NIGHTLY);
        settle();
        applySpec("backup: {schedule: '15 25 * * *', volumeClaim: backups}");
        reconcileOnce();
        assertThat(condition("Degraded").getMessage())
                .startsWith("backup.schedule: '25' is not a valid hour: use 0 to 23");
        assertThat(schedule().getSpec().getSchedule()).isEqualTo("15 2 * * *");
        applySpec("{}");
        reconcileOnce();
        assertThat(schedule()).isNull();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
    }

    private CronJob schedule() {
        return api.client()
                .batch()
                .v1()
                .cronjobs()
                .inNamespace("ns")
                .withName("demo-backup")
                .get();
    }

    private void job(String name, String started, String status) {
        job(name, "backup", started, status);
    }

    private void job(String name, String command, String started, String status) {
        put("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: %s, namespace: ns, labels: {slotkeeper.io/cluster: demo}}
                spec: {template: {spec: {containers: [{name: backup, args: [%s]}]}}}
                status: {startTime: '%s', %s}
                """.formatted(name, command, started, status));
    }

    private void pod(String job, String status) {
        put("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %1$s-x
                  namespace: ns
                  annotations: {slotkeeper.io/zone: any}
                  labels: {slotkeeper.io/cluster: demo, app.kubernetes.io/component: backup, job-name: %1$s}
                status: %2$s
                """.formatted(job, status));
    }

    private void put(String yaml) {
        HasMetadata resource = (HasMetadata) Serialization.unmarshal(yaml, KubernetesResource.class);
        api.client().resource(resource).createOr(there -> there.update());
        api.client().resource(resource).updateStatus();
    }
}
