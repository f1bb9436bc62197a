package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.testkit.History;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class BackupIT extends KubernetesTest {
    @Test
    void aScheduledBackupOfRedisIsRestoredIntoValkey() {
        String valkey = Environment.valkeyImage();
        namespace.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},"
                + " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
        namespace.secret("password", Map.of("password", "secret"));
        String common = SMALL + ", " + ONE_COORDINATOR + ", whenDeleted: Delete, auth: {secretName: password}";
        cluster.apply(common);
        ClientPod client = new ClientPod(cluster);
        client.login("secret", "");
        cluster.awaitSettled();
        History written = client.write();

        cluster.patch("backup: {schedule: '* * * * *', volumeClaim: backups}");
        cluster.await("a scheduled backup has succeeded", () -> cluster.status().hasNonNull("lastBackup"));
        cluster.delete();

        cluster.apply(
                common + ", redis: {image: '" + valkey + "'}, backup: {schedule: '15 2 1 1 *', volumeClaim: backups}");
        cluster.awaitSettled();
        assertThat(restore("/backups/demo")).contains("keys restored");
        client.verify(written);

        client.losesNothingDuring("adding a Valkey shard", () -> {
            cluster.patch("shards: 2");
            cluster.awaitSettled();
        });
        assertThat(cluster.status().path("shards")).hasSize(2);
        client.verify(written);
    }

    @Test
    void aBackupInS3SurvivesTheScheduleOfARebuiltClusterAndIsRestored() {
        startS3();
        String backup =
                "backup: {keep: 1, keepDaily: 2, s3: {bucket: backups, endpoint: 'http://s3:8333', secretName: s3}, schedule: ";
        String common = SMALL + ", " + ONE_COORDINATOR + ", whenDeleted: Delete";
        String location = "s3://backups/" + namespace.name() + "/demo";
        cluster.apply(common);
        ClientPod client = new ClientPod(cluster);
        cluster.awaitSettled();
        History written = client.write();
        cluster.patch(backup + "'* * * * *'}");
        cluster.await("a scheduled backup has succeeded", () -> cluster.status().hasNonNull("lastBackup"));
        cluster.delete();

        cluster.apply(common + ", " + backup + "'* * * * *'}");
        cluster.awaitSettled();
        cluster.await(
                "the empty cluster is backed up",
                () -> cluster.api("/v1/history").contains("BACKUP_SUSPECT"));
        cluster.patch(backup + "'15 2 1 1 *'}");

        String refusal = restore(location);
        Matcher earlier = Pattern.compile("earlier backup (s3://[^,]+),").matcher(refusal);
        assertThat(earlier.find()).as(refusal).isTrue();
        assertThat(refusal).contains("Nothing was restored");
        assertThat(restore(earlier.group(1))).contains("keys restored");
        client.verify(written);
    }

    private void startS3() {
        namespace.secret("s3", Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "made-up-secret"));
        namespace.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: s3, labels: {app: s3}}
                spec:
                  terminationGracePeriodSeconds: 1
                  enableServiceLinks: false # SeaweedFS would read S3_PORT as its own setting
                  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: s3
                      image: %s
                      command: [weed, server, -dir=/tmp, -ip=127.0.0.1, -ip.bind=0.0.0.0, -master.telemetry=false,
                                -master.volumeSizeLimitMB=64, -volume.max=30, -volume.port=8340, -s3]
                      envFrom: [{secretRef: {name: s3}}]
                      readinessProbe: {tcpSocket: {port: 8333}, periodSeconds: 2}
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(Environment.s3Image()));
        namespace.kubectl("expose pod s3 --port=8333");
        namespace.kubectl("wait --for=condition=Ready --timeout=3m pod/s3");
        namespace.kubectl(
                "exec s3 -- sh -c", "echo s3.bucket.create -name backups | weed shell -master=127.0.0.1:9333");
    }

    /** Follows the recipe in docs/kubernetes/backups.md, and returns the output. */
    private String restore(String location) {
        namespace.kubectl("delete job demo-restore --ignore-not-found --cascade=foreground");
        JsonNode job = Commands.json(
                namespace.kubectl("create job demo-restore --from=cronjob/demo-backup --dry-run=client -o json"));
        ((ObjectNode) job.path("spec")).put("backoffLimit", 0);
        ArrayNode arguments = (ArrayNode) job.at("/spec/template/spec/containers/0/args");
        for (int i = 0; i < 4; i++) {
            arguments.remove(0);
        }
        arguments.insert(0, "restore").insert(1, location);
        namespace.apply(job.toString());
        cluster.await(
                "the restore has ended",
                () -> namespace.get("job demo-restore").path("status").has("conditions"));
        return namespace.kubectl("logs job/demo-restore");
    }
}
