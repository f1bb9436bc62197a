package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.TlsIdentity;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests agents whose nodes accept only TLS connections. */
class TlsNodesIT {
    @TempDir
    static Path directory;

    private static Certificates certificates;
    private static Certificates foreign;

    @BeforeAll
    static void create() throws IOException {
        assumeTrue(RedisBinary.find().hasTls(), "this redis-server was built without TLS");
        certificates = Certificates.in(Files.createDirectory(directory.resolve("right")));
        foreign = Certificates.in(Files.createDirectory(directory.resolve("foreign")));
    }

    @Test
    void certificatesAreReplacedWithoutARestart() throws IOException {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 2, options -> options.withTls(certificates))) {
            RedisTls agentTls = copyOf(foreign);
            harness.startAgent(harness.options(0).withTls(agentTls));
            harness.await(0, report -> report.problem() == NodeProblem.NOT_REDIS);
            copyOf(certificates);
            harness.await(0, report -> report.problem() == NodeProblem.NONE && report.process() == ProcessState.UP);

            harness.startAgent(harness.options(1).withTls(agentTls));
            harness.awaitState(1, state -> true);
            harness.expectDone(0, new AgentCommand.ProbeNode(harness.endpoint(1)));
            assertGateAcceptsKeys(harness);
        }
    }

    @Test
    void repeatedProbesReuseTheirConnection() {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 2, options -> options.withTls(certificates))) {
            RedisTls tls = new RedisTls(
                    certificates.authority(),
                    Optional.of(new TlsIdentity(certificates.certificate(), certificates.key())));
            harness.startAgent(harness.options(0).withTls(tls));
            harness.awaitState(0, state -> true);
            RedisServer probed = harness.redis.server(1);
            try (RedisProbe probe = new RedisProbe(probed.address(), Login.to(probed.options()))) {
                AgentCommand probeCommand = new AgentCommand.ProbeNode(new Endpoint(
                        new NodeId(probe.command("CLUSTER", "MYID").toString()), "127.0.0.1", probed.port(), 1));
                Awaitility.await().untilAsserted(() -> {
                    probe.command("CONFIG", "RESETSTAT");
                    for (int i = 0; i < 5; i++) {
                        assertThat(Presence.fromStats(
                                        harness.execute(0, probeCommand).stats()))
                                .contains(Presence.EXPECTED_NODE);
                    }
                    assertThat(probe.command("INFO", "commandstats").toString())
                            .as("each new connection starts with a PING")
                            .doesNotContain("cmdstat_ping");
                });
            }
        }
    }

    /** A server reads its certificate only at startup, or when CONFIG SET makes it reload the file. */
    @Test
    void aNodePresentsItsNewCertificate() throws IOException {
        Certificates served = Certificates.in(Files.createDirectory(directory.resolve("served")));
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, options -> options.withTls(served))) {
            harness.startAgent(harness.options(0)
                    .withTls(new RedisTls(
                            served.authority(), Optional.of(new TlsIdentity(served.certificate(), served.key())))));
            harness.awaitState(0, state -> true);
            Files.copy(foreign.authority(), served.authority(), StandardCopyOption.REPLACE_EXISTING);
            Files.copy(foreign.certificate(), served.certificate(), StandardCopyOption.REPLACE_EXISTING);
            Files.copy(foreign.key(), served.key(), StandardCopyOption.REPLACE_EXISTING);
            Login trusting = new Login(Optional.empty(), Optional.empty(), Optional.of(foreign.client()));
            Awaitility.await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
                try (RedisProbe client = new RedisProbe(harness.redis.server(0).address(), trusting)) {
                    return client.command("PING").equals("PONG");
                }
            });
        }
    }

    /**
     * Asserts that the gate accepts keys. The gate has started with the foreign certificate, so the source's first
     * attempt fails and makes the gate load the new one.
     */
    private static void assertGateAcceptsKeys(AgentHarness harness) {
        String gate = Integer.toString(harness.lastReport(0).guardStatus().importPort());
        try (RedisProbe source = new RedisProbe(
                harness.redis.server(1).address(),
                Login.to(harness.redis.server(1).options()))) {
            source.command("CLUSTER", "ADDSLOTS", "12182");
            Awaitility.await().ignoreExceptions().until(() -> "OK".equals(source.command("SET", "foo", "1")));
            assertThatThrownBy(() -> source.command("MIGRATE", "127.0.0.1", gate, "foo", "0", "1000"))
                    .hasMessageContaining("IOERR");
            Awaitility.await()
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> source.command("MIGRATE", "127.0.0.1", gate, "foo", "0", "1000"))
                            .as("the node owns no slot")
                            .hasMessageContaining("CLUSTERDOWN"));
        }
    }

    @Test
    void anAgentWithoutACertificateOpensNoMigrationPort() {
        try (AgentHarness harness = new AgentHarness(
                RedisBinary.find(), 1, options -> options.withTls(certificates).withLine("tls-auth-clients no"))) {
            harness.startAgent(harness.options(0).withTls(new RedisTls(certificates.authority(), Optional.empty())));
            harness.awaitState(0, state -> true);
            assertThat(harness.lastReport(0).guardStatus().importPort()).isZero();
        }
    }

    private static RedisTls copyOf(Certificates files) throws IOException {
        return new RedisTls(
                copy(files.authority()), Optional.of(new TlsIdentity(copy(files.certificate()), copy(files.key()))));
    }

    private static Path copy(Path file) throws IOException {
        return Files.copy(file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
}
