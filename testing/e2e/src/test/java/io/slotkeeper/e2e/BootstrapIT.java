package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BootstrapIT extends KubernetesTest {
    private static final String OVERRIDES =
            "{" + SMALL_SAMPLE + ", replicas: 1, auth: null, redis: {image: 'redis:7.2'},"
                    + " backup: {schedule: '* * * * *', volumeClaim: backups}}";

    @Test
    void aGroupImportsOnceAndAClusterStartsFromItsBackup() throws IOException {
        startOldServer();
        namespace.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},"
                + " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
        onOldServer("set before 1");
        Cluster group = applySample("bootstrap", "jobs", OVERRIDES);
        group.awaitCondition("Ready", "False Bootstrapping");
        onOldServer("set during 2");
        group.await(
                "the import follows the source",
                () -> group.redisCli(group.primary(), "get during").equals("2"));
        assertThat(group.condition("Ready")).startsWith("False Bootstrapping");
        assertThat(namespace.list("cronjobs")).isEmpty();

        Commands.run(namespace.command("attach -i job/jobs-group-bootstrap"), "yes\n".getBytes(StandardCharsets.UTF_8));
        group.awaitSettled();
        assertThat(onOldServer("set after 3")).startsWith("NOREPLICAS");
        group.await("a scheduled backup has succeeded", () -> group.status().hasNonNull("lastBackup"));

        group.delete();
        applySample("bootstrap", "jobs", OVERRIDES);
        group.awaitSettled();
        assertThat(namespace.list("jobs")).doesNotContainKey("jobs-group-bootstrap");
        assertThat(group.redisCli(group.primary(), "mget before during").lines())
                .containsExactly("1", "2");
        group.delete();

        cluster.apply(
                SMALL + ", " + ONE_COORDINATOR + ", bootstrap: {restore: {volumeClaim: backups, path: misspelled}}");
        cluster.awaitCondition("Degraded", "True BootstrapFailed: .*misspelled");
        cluster.patch("bootstrap: {restore: {path: jobs-group}}");
        cluster.awaitSettled();
        assertThat(cluster.redisCli(cluster.primary(), "get during")).isEqualTo("2");
    }

    /** Has the names of a Bitnami release. */
    private void startOldServer() {
        namespace.secret("old-redis", Map.of("redis-password", "secret"));
        namespace.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: old-redis-master, labels: {app: old}}
                spec:
                  terminationGracePeriodSeconds: 1
                  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: redis
                      image: redis:7.2
                      command: [sh, -c, 'echo "requirepass $REDISCLI_AUTH" | exec redis-server - --dir /tmp']
                      env: [{name: REDISCLI_AUTH, valueFrom: {secretKeyRef: {name: old-redis, key: redis-password}}}]
                      readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 1}
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """);
        namespace.kubectl("expose pod old-redis-master --port=6379");
        namespace.kubectl("wait --for=condition=Ready --timeout=3m pod/old-redis-master");
    }

    private String onOldServer(String command) {
        return cluster.redisCli("old-redis-master", command);
    }
}
