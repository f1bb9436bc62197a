package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades the processes of the previous release to this one under write load, in both orders, and goes back from a backup.
 * {@code -Dslotkeeper.released=DIR} names a build of the previous release.
 */
class UpgradeIT {
    private static final int DAYS = 30;
    private static final List<String> COORDINATORS = List.of("c1", "c2", "c3");

    private static final List<String> AGENTS = List.of("a1", "a2");

    @Test
    void upgradesTheAgentsFirstAndGoesBackFromABackup() throws IOException {
        Release earlier = Release.earlier();
        try (SystemCluster cluster = start("upgrade", earlier)) {
            Path backup = cluster.scratch().resolve("before-upgrade.json");
            assertSucceeds(cluster.cli("coordinator", "backup", backup.toString()));

            roll(cluster, AGENTS, Release.THIS_AS_SHIPPED);
            failOver(cluster);
            roll(cluster, COORDINATORS, Release.THIS_AS_SHIPPED);
            failOver(cluster);

            goBack(cluster, earlier, backup);
            failOver(cluster);
        }
    }

    /** With that flag, the previous release stays at an older feature level, and announces it during the upgrade. */
    @Test
    void upgradesTheCoordinatorsFirstAlthoughTheyAllowedARollback(@TempDir Path directory) throws IOException {
        Path config = Files.writeString(directory.resolve("coordinator.yaml"), "adopt: false\nallow-rollback: true\n");
        try (SystemCluster cluster = start("upgrade-older-level", Release.earlier(), "--config=" + config)) {
            Files.writeString(config, "adopt: false\n");
            roll(cluster, COORDINATORS, Release.THIS_AS_SHIPPED);
            failOver(cluster);
            roll(cluster, AGENTS, Release.THIS_AS_SHIPPED);
            failOver(cluster);
        }
    }

    /** Follows docs/manual-install.md. The primary is not the one that the backup names. */
    private static void goBack(SystemCluster cluster, Release earlier, Path backup) throws IOException {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            AGENTS.forEach(name -> stop(cluster.agent(name)));
            COORDINATORS.forEach(id -> stop(cluster.coordinator(id)));

            for (String id : COORDINATORS) {
                Path data = cluster.coordinators().dataDir(id);
                Files.move(data, data.resolveSibling(id + "-newer"));
                List<String> restore = new ArrayList<>(cluster.coordinators().arguments(id));
                restore.addAll(List.of("restore", backup.toString()));
                try (JavaProcess process = JavaProcess.slotkeeper(
                        earlier, List.of(), cluster.logs().resolve(id + "-restore.log"), List.of(), restore)) {
                    assertThat(process.awaitExit(SystemCluster.SOON)).isZero();
                }
                cluster.replace(id, earlier);
            }
            AGENTS.forEach(name -> cluster.replace(name, earlier));
            Await.asserted(SystemCluster.SOON, () -> assertSucceeds(cluster.cli("adopt")));
            cluster.awaitHealthy();

            load.awaitMore(100, SystemCluster.SOON);
            assertNoErrorsOrLoss(cluster, load);
        }
    }

    private static void stop(JavaProcess process) {
        process.terminate();
        process.awaitExit(SystemCluster.SOON);
    }

    private static void assertSucceeds(CommandResult result) {
        assertThat(result.code()).as(result.toString()).isZero();
    }

    /** Starts a cluster with long leases. Other tests cover short leases on a busy machine. */
    private static SystemCluster start(String name, Release release, String... flags) {
        return SystemCluster.start(SystemOptions.of(name, 1, 1)
                .withCoordinators(3)
                .withCoordinatorFlags(
                        Stream.concat(Stream.of("--lease=5s"), Stream.of(flags)).toArray(String[]::new))
                .withRelease(release));
    }

    /**
     * Replaces the processes one by one. After each replacement, every coordinator must serve a switchover, and clients
     * must see no error.
     */
    private static void roll(SystemCluster cluster, List<String> members, Release next) {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            for (String member : members) {
                cluster.replace(member, next);
                cluster.awaitHealthy();
                assertThat(load.history().errors())
                        .as("until %s was replaced", member)
                        .isEmpty();
                for (String id : COORDINATORS) {
                    Promote.bySwitchover(cluster.rest(id), "s1");
                    assertThat(load.history().errors())
                            .as("until the switchover by %s, after %s was replaced", id, member)
                            .isEmpty();
                }
            }
            load.awaitMore(100, SystemCluster.SOON);
            assertNoErrorsOrLoss(cluster, load);
        }
    }

    private static void assertNoErrorsOrLoss(SystemCluster cluster, WriteLoad load) {
        var writes = load.stop();
        assertThat(writes.errors()).isEmpty();
        HistoryChecker.Report report = cluster.checker().check(writes);
        assertThat(report.clean()).as(report.toString()).isTrue();
    }

    private static void failOver(SystemCluster cluster) {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            String primary = cluster.primary("s1");
            long killed = cluster.server(primary).kill9();
            load.awaitAckFromOtherNode(
                    cluster.server(primary).address(), killed, slot -> cluster.owns("s1", slot), SystemCluster.SOON);
            cluster.heal();
        }
    }

    /** Follows docs/security.md. While the agents are stopped there is no failover, and no node stops serving. */
    @Test
    @Tag("long")
    void enablesCertificatesDuringTheUpgrade(@TempDir Path directory) {
        CertificateAuthority authority = CertificateAuthority.open(directory);
        try (SystemCluster cluster = start("upgrade-certificates", Release.earlier());
                WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            String[] coordinator = flags(authority.issue("c", ClusterRole.COORDINATOR, List.of(), DAYS));
            String[] agent = flags(authority.issue("a", ClusterRole.AGENT, List.of(), DAYS));
            AGENTS.forEach(name -> cluster.agent(name).terminate());
            for (String id : COORDINATORS) {
                cluster.replace(id, Release.THIS_AS_SHIPPED, coordinator);
                cluster.awaitCoordinator(id);
            }
            AGENTS.forEach(name -> cluster.replace(name, Release.THIS_AS_SHIPPED, agent));
            cluster.awaitHealthy();
            COORDINATORS.forEach(id -> Promote.bySwitchover(cluster.rest(id), "s1"));
            load.awaitMore(100, SystemCluster.SOON);
            assertNoErrorsOrLoss(cluster, load);
            failOver(cluster);
        }
    }

    private static String[] flags(ClusterFiles files) {
        return new String[] {
            "--cluster-ca-file=" + files.ca(),
            "--cluster-cert-file=" + files.certificate(),
            "--cluster-key-file=" + files.key()
        };
    }
}
