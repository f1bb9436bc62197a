package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.e2e.kube.SmallKubernetes;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups of a cluster on Kubernetes, made and restored by Jobs as docs/kubernetes.md says. */
class BackupsIT {
    private static final String VOLUME = "redis-backups";
    private static final Duration START = Duration.ofMinutes(4);
    private static final Duration SOON = Duration.ofMinutes(2);

    private SmallKubernetes kubernetes;
    private OperatorRun operator;

    @BeforeEach
    void start() {
        kubernetes = new SmallKubernetes(Path.of("target", "backups"), 3);
        operator = OperatorRun.start(kubernetes);
    }

    @AfterEach
    void stop() {
        operator.close();
        kubernetes.close();
    }

    @Test
    void aClusterComesBackFromItsBackupInAnotherSize() {
        User user = new User(kubernetes);
        user.setPasswords("pass", "");
        user.setCertificates();
        user.claimVolume(VOLUME);
        user.apply(spec(1));
        user.awaitSettled(START);

        History written = write(user);
        user.runBackupJob("demo-backup-now", UnaryOperator.identity(), SOON);
        user.await(
                SOON,
                "the status knows the backup",
                now -> now.cluster().getStatus().lastBackup() != null);

        user.deleteCluster();
        user.await(SOON, "everything is gone", now -> kubernetes.resources().isEmpty());
        assertThat(kubernetes.claims()).containsExactly(VOLUME);

        user.apply(spec(2));
        user.awaitSettled(START);
        user.runBackupJob("demo-restore", BackupsIT::restoring, SOON);
        assertThat(user.checker().check(written).clean())
                .as(() -> user.checker().check(written).toString())
                .isTrue();
    }

    /** What the docs put in the place of the first four arguments. */
    private static List<String> restoring(List<String> backup) {
        return Stream.concat(
                        Stream.of("restore", "/backups/demo"), backup.stream().skip(4))
                .toList();
    }

    private static History write(User user) {
        try (WriteLoad load = user.load()) {
            load.awaitMore(500, SOON);
            return load.stop();
        }
    }

    private static String spec(int shards) {
        return """
                shards: %d
                replicasPerShard: 1
                storage: {size: 1Gi}
                whenDeleted: Delete
                backup: {schedule: '15 2 * * *', volumeClaim: %s}
                auth: {secretName: %s}
                tls: {secretName: %s}
                """.formatted(shards, VOLUME, User.SECRET, User.CERTIFICATES);
    }
}
