package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs three coordinators and two agents that authenticate each other with certificates. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class CertificatesIT implements PrintLogs.Source {
    private static final int DAYS = 30;
    private static final long THREE_LEASES_NANOS = 3_000_000_000L;

    private SystemCluster cluster;
    private ClusterFiles coordinator;
    private ClusterFiles agent;
    private ClusterFiles foreign;

    @BeforeAll
    void start(@TempDir Path directory) {
        CertificateAuthority own = CertificateAuthority.open(directory.resolve("own"));
        CertificateAuthority other = CertificateAuthority.open(directory.resolve("other"));
        coordinator = own.issue("c", ClusterRole.COORDINATOR, List.of(), DAYS);
        agent = own.issue("a", ClusterRole.AGENT, List.of(), DAYS);
        foreign = other.issue("c", ClusterRole.COORDINATOR, List.of(), DAYS);
        cluster = SystemCluster.start(SystemOptions.of("certificates", 1, 1)
                .withSeparateAgents()
                .withCoordinators(3)
                .withCoordinatorFlags(flags(coordinator))
                .withAgentFlags(flags(agent)));
    }

    private static String[] flags(ClusterFiles files) {
        return new String[] {
            "--cluster-ca-file=" + files.ca(),
            "--cluster-cert-file=" + files.certificate(),
            "--cluster-key-file=" + files.key()
        };
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    /**
     * An agent has one port for members and one for other agents. Its third port is the migration port, which accepts
     * only keys and is used by Redis nodes that have no such certificates.
     */
    @Test
    void everyPortRequiresTheRightCertificate() {
        assumeTrue(OpenPorts.isSupported(), "requires Linux to list the open ports of a process");
        List<Integer> raftPorts = new ArrayList<>();
        List<Integer> guarded = new ArrayList<>();
        for (String id : cluster.coordinatorIds()) {
            List<Integer> own = cluster.coordinators().internalPorts(id);
            Set<Integer> documented = new TreeSet<>(cluster.coordinators().clientPorts(id));
            documented.addAll(own);
            assertThat(OpenPorts.of(cluster.coordinator(id).pid())).as(id).isEqualTo(documented);
            guarded.addAll(own);
            raftPorts.add(own.get(own.size() - 1));
        }
        for (String name : List.of("a1", "a2")) {
            Set<Integer> own = OpenPorts.of(cluster.agent(name).pid());
            Set<Integer> secured = Visitor.with(agent, ClusterRole.AGENT).letInAt(own);
            assertThat(own).as(name).hasSize(3);
            assertThat(secured).as(name).hasSize(2);
            own.removeAll(secured);
            assertThat(own).as(name).noneMatch(Visitor::isServedAt);
            guarded.addAll(secured);
        }
        assertThat(Visitor.withNothing().letInAt(guarded))
                .as("without a certificate")
                .isEmpty();
        assertThat(Visitor.with(foreign, ClusterRole.COORDINATOR).letInAt(guarded))
                .as("with a certificate of another CA")
                .isEmpty();
        assertThat(Visitor.with(agent, ClusterRole.AGENT).letInAt(raftPorts))
                .as("with an agent's certificate")
                .isEmpty();
        assertThat(Visitor.with(coordinator, ClusterRole.COORDINATOR).letInAt(guarded))
                .as("with a coordinator's certificate")
                .containsExactlyInAnyOrderElementsOf(guarded);
    }

    /**
     * First the agents keep the primary writable with peer leases. Then the coordinators reconnect and send commands
     * again.
     */
    @Test
    @Tag("long")
    void servesWithoutCoordinatorsAndFailsOverWithThem() {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            cluster.coordinatorIds().forEach(id -> cluster.coordinator(id).terminateForcibly());
            long gone = System.nanoTime();
            Await.until(SystemCluster.SOON, () -> "three leases", () -> System.nanoTime() - gone > THREE_LEASES_NANOS);
            load.awaitAckSentAfter(System.nanoTime(), slot -> true, SystemCluster.SOON);
            cluster.heal();
            long killed = cluster.server(cluster.primary("s1")).kill9();
            load.awaitAckSentAfter(killed, slot -> true, SystemCluster.SOON);
            cluster.heal();
            HistoryChecker.Report report = cluster.checker().check(load.stop());
            assertThat(report.unreadable()).isEmpty();
        }
    }
}
