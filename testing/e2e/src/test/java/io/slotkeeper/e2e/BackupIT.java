package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.slotkeeper.testkit.History;
import java.util.Map;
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
        restore();
        client.verify(written);

        client.losesNothingDuring("adding a Valkey shard", () -> {
            cluster.patch("shards: 2");
            cluster.awaitSettled();
        });
        assertThat(cluster.status().path("shards")).hasSize(2);
        client.verify(written);
    }

    /** Follows the recipe in docs/kubernetes.md. */
    private void restore() {
        JsonNode job = Commands.json(
                namespace.kubectl("create job demo-restore --from=cronjob/demo-backup --dry-run=client -o json"));
        ArrayNode arguments = (ArrayNode) job.at("/spec/template/spec/containers/0/args");
        for (int i = 0; i < 4; i++) {
            arguments.remove(0);
        }
        arguments.insert(0, "restore").insert(1, "/backups/demo");
        namespace.apply(job.toString());
        namespace.kubectl("wait --for=condition=Complete --timeout=3m job/demo-restore");
    }
}
