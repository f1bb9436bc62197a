package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.api.RedisCluster;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the validation of {@code redis.config} and {@code backup}. */
class SpecChecksTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "repl-diskless-sync-max-replicas: 1    | restarted empty",
                "replica-ignore-maxmemory: no          | evicts keys",
                "slave-ignore-maxmemory: 'No'          | evicts keys",
                "min-replicas-max-lag: 0               | keeps accepting writes",
                "rename-command: CONFIG secret         | agents need this command",
                "repl-diskless-sync: no                | remove it",
                "tls-made-up-tomorrow: yes             | remove it",
                "Maxclients: 100                       | lower case"
            })
    void unsafeDirectivesAreRefusedWithTheReason(String line, String reason) {
        assertThat(problem(line))
                .hasValueSatisfying(text -> assertThat(text)
                        .startsWith("redis.config: '" + line.substring(0, line.indexOf(':')) + "'")
                        .contains(reason));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "repl-diskless-sync-max-replicas: 0",
                "replica-ignore-maxmemory: yes",
                "min-replicas-max-lag: 10",
                "rename-command: KEYS ''",
                "appendonly: yes",
                "save: 60 1000"
            })
    void otherDirectivesAreAccepted(String line) {
        assertThat(problem(line)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keep: 3                                           | exactly one target",
                "volumeClaim: b, s3: {bucket: abc, secretName: s}  | exactly one target",
                "s3: {bucket: abc}                                 | needs credentials"
            })
    void aBackupNeedsOneUsableTarget(String fields, String reason) {
        assertThat(SpecChecks.problem(Clusters.of("demo", "backup: {schedule: '@daily', " + fields + "}")))
                .hasValueSatisfying(text -> assertThat(text).contains(reason));
    }

    @ParameterizedTest
    @CsvSource({"agent, 0.3.0, true", "coordinators, v0.2.1, true", "agent, 0.4.0, false", "agent, 10.3.0, false"})
    void anImageBeforeThePreviousReleaseIsRefused(String part, String tag, boolean refused) {
        assertThat(SpecChecks.problem(Clusters.of("demo", part + ": {image: 'example/image:" + tag + "'}"))
                        .filter(text -> text.contains("too old"))
                        .isPresent())
                .isEqualTo(refused);
    }

    private static Optional<String> problem(String line) {
        return SpecChecks.problem(Serialization.unmarshal("""
                apiVersion: slotkeeper.io/v1alpha1
                kind: RedisCluster
                metadata: {name: demo}
                spec:
                  redis:
                    config:
                      %s
                """.formatted(line), RedisCluster.class));
    }
}
