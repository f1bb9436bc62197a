package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Two teams share a coordinator. Each has a token and agent certificates for its own group only. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class SharedGroupsIT implements PrintLogs.Source {
    private static final String ADMIN = "token-of-the-platform-team";
    private static final String OF_JOBS = "token-of-the-jobs-team";

    private Path directory;
    private CertificateAuthority authority;
    private SystemCluster cluster;
    private ShardFixture jobs;
    private ShardFixture carts;

    @BeforeAll
    void start(@TempDir Path scratch) throws IOException {
        directory = scratch;
        authority = CertificateAuthority.open(directory);
        Path tokens = Files.writeString(
                directory.resolve("tokens"),
                "read *\nadmin " + ADMIN + "\nadmin " + OF_JOBS + " name=alice group=jobs\n");
        SystemOptions options = SystemOptions.ofGroups("shared-groups", List.of("jobs", "carts"), 1)
                .withSeparateAgents()
                .withCoordinatorFlags(flags(
                        authority.issue("c", ClusterRole.COORDINATOR, List.of(), 30),
                        "--api-tokens-file=" + tokens,
                        "--lease=5s",
                        "--failover-min-interval=0s"));
        for (int i = 1; i <= 4; i++) {
            options = options.withFlagsOf(
                    "a" + i, flags(authority.issueInGroup("a" + i, i <= 2 ? "jobs" : "carts", List.of(), 30)));
        }
        cluster = SystemCluster.start(options);
        jobs = new ShardFixture(cluster, "jobs");
        carts = new ShardFixture(cluster, "carts");
    }

    private static String[] flags(ClusterFiles files, String... more) {
        return Stream.concat(
                        Stream.of(
                                "--cluster-ca-file=" + files.ca(),
                                "--cluster-cert-file=" + files.certificate(),
                                "--cluster-key-file=" + files.key()),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void heal() {
        cluster.heal();
    }

    @Test
    void eachGroupHasItsOwnSettingsAndUsers() throws IOException {
        succeeds(ADMIN, "settings", "set", "maxclients", "500");
        succeeds(OF_JOBS, "settings", "set", "maxclients", "600");
        succeeds(ADMIN, "settings", "set", "maxclients", "700");
        succeeds(ADMIN, "users", "set", "app", "--group=carts", "--rules=nopass ~cart:* +get");

        assertThat(maxClients(jobs)).containsOnly("600");
        assertThat(maxClients(carts)).containsOnly("700");
        assertThat(carts.command(carts.primary(), "ACL", "USERS").toString()).contains("app");
        assertThat(jobs.command(jobs.primary(), "ACL", "USERS").toString()).doesNotContain("app");
        assertThat(run(ADMIN, "settings", "list", "--group=jobs").out()).contains("maxclients 600");
        assertThat(run(OF_JOBS, "settings", "set", "maxclients", "many").code()).isOne();

        cluster.server(cluster.replicas("jobs").get(0)).close();
        cluster.heal();
        Await.asserted(SOON, () -> assertThat(maxClients(jobs)).containsOnly("600"));

        succeeds(OF_JOBS, "settings", "reset", "maxclients");
        assertThat(maxClients(jobs)).containsOnly("700");
    }

    @Test
    void aGroupsTokenChangesNoOtherGroup() throws IOException {
        String other = carts.primary();
        for (String command : List.of(
                "switchover carts",
                "failover carts",
                "drain " + other,
                "pause --for=1m",
                "release --group=carts",
                "remove-replica " + cluster.replicas("carts").get(0),
                "settings set maxclients 900 --group=carts",
                "coordinator remove c1")) {
            assertThat(run(OF_JOBS, command.split(" ")).err())
                    .as(command)
                    .contains("ADMIN_TOKEN_REQUIRED", "only on group jobs");
        }
        assertThat(carts.primary()).isEqualTo(other);
        assertThat(cluster.rest()
                        .exchange("/v1/backup", "Authorization", "Bearer " + OF_JOBS)
                        .status())
                .isEqualTo(403);
        cluster.coordinator().awaitOutput("alice (REST from 127.0.0.1) was refused a switchover for carts", SOON);

        long since = cluster.historyEnd();
        succeeds(OF_JOBS, "pause", "--shard=jobs", "--for=1m");
        succeeds(OF_JOBS, "resume", "--shard=jobs");
        assertThat(jobs.describeHistory(since))
                .contains("alice (REST from 127.0.0.1) requested a maintenance pause for jobs.");
    }

    @Test
    void theBridgeAndTheSentinelPortKeepATokenToItsGroupAndRecordItsName() throws IOException {
        long since = cluster.historyEnd();
        try (BridgeClient bridge = BridgeClient.connect(cluster.coordinators().bridgePort("c1"));
                Jedis sentinel = new Jedis(
                        cluster.coordinators().topology("c1"),
                        cluster.login()
                                .jedisConfig()
                                .password(OF_JOBS)
                                .socketTimeoutMillis(30_000)
                                .build())) {
            assertThat(send(bridge, "pause", "carts").path("message").asText()).contains("only on group jobs");
            send(bridge, "pause", "jobs");
            send(bridge, "resume", "jobs");
            assertThatThrownBy(() -> sentinel.sentinelFailover("carts")).hasMessageContaining("NOPERM");
            Await.asserted(SOON, () -> assertThatNoException().isThrownBy(() -> sentinel.sentinelFailover("jobs")));
        }

        assertThat(jobs.describeHistory(since))
                .contains(
                        "alice (event bus bridge from 127.0.0.1) requested a maintenance pause for jobs.",
                        "alice (SENTINEL FAILOVER from 127.0.0.1) requested a switchover for jobs.");
    }

    /** The frame also claims to come from someone else, in another group. */
    private static JsonNode send(BridgeClient bridge, String request, String group) throws IOException {
        bridge.send("""
        {"type": "send", "address": "slotkeeper.%s", "replyAddress": "reply", "body": {"shard": "%s"},
         "headers": {"authorization": "Bearer %s", "Slotkeeper-Name": "bob", "Slotkeeper-Group": "carts"}}
        """.formatted(request, group, OF_JOBS));
        return bridge.readUntil(frame -> true).get(0);
    }

    @Test
    void aGroupThatIsDownTurnsOnlyItsOwnHealthCheckRed() {
        jobs.agents().forEach(agent -> cluster.server(agent).sigstop());
        try {
            Await.asserted(
                    SOON,
                    () -> assertThat(cluster.rest()
                                    .exchange("/health/ready?group=jobs")
                                    .status())
                            .isEqualTo(503));
            assertThat(cluster.rest().exchange("/health/ready?group=carts").status())
                    .isEqualTo(200);
            assertThat(cluster.cli("status", "--group=carts").out())
                    .contains("Group carts is serving clients.")
                    .doesNotContain("jobs");
        } finally {
            jobs.agents().forEach(agent -> cluster.server(agent).sigcontUnlessKilled());
        }
    }

    @Test
    void aLongFullSyncDelaysNoOtherGroup() throws IOException {
        String slow = cluster.replicas("jobs").get(0);
        String quick = cluster.replicas("carts").get(0);
        succeeds(ADMIN, "remove-replica", slow);
        for (int i = 0; i < 600; i++) {
            jobs.command(jobs.primary(), "SET", "key" + i, "value");
        }
        jobs.command(jobs.primary(), "CONFIG", "SET", "rdb-key-save-delay", "1000000");
        try {
            succeeds(OF_JOBS, "add-replica", "jobs", "--nodes=" + slow, "--detach");
            succeeds(ADMIN, "remove-replica", quick);
            succeeds(ADMIN, "add-replica", "carts", "--nodes=" + quick);

            assertThat(cluster.rest().get("/v1/operations").path("operations"))
                    .filteredOn(operation -> operation.path("state").asText().equals("running"))
                    .extracting(operation -> operation.path("shard").asText())
                    .containsExactly("jobs");
        } finally {
            jobs.command(jobs.primary(), "CONFIG", "SET", "rdb-key-save-delay", "0");
            // The child process that writes the RDB still has the delay.
            ProcessHandle.of(cluster.server(jobs.primary()).pid())
                    .orElseThrow()
                    .children()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void anAgentCannotJoinAnotherGroup() {
        List<String> arguments =
                new ArrayList<>(List.of(flags(authority.issueInGroup("intruder", "jobs", List.of(), 30))));
        int port = FreePorts.reserve();
        try (RedisServer server = new RedisServer(
                cluster.server("a1").binary(),
                RedisServerOptions.in(cluster.scratch().resolve("intruder"), port)
                        .withReplicaOf("127.0.0.1", FreePorts.reserve()))) {
            server.start();
            arguments.addAll(List.of("--group=carts", "--redis=127.0.0.1:" + port));
            try (JavaProcess agent = cluster.agents().startExtra("intruder", "intruder", arguments)) {
                cluster.coordinator().awaitOutput("its certificate is only for agent intruder of group jobs", SOON);
                assertThat(cluster.rest().get("/v1/nodes").findValuesAsText("id"))
                        .doesNotContain(NodeId.ofAgent("intruder").hex());
                agent.terminate();
            }
        }
    }

    private static Stream<String> maxClients(ShardFixture group) {
        return group.agents().stream()
                .map(agent -> group.command(agent, "CONFIG", "GET", "maxclients")
                        .toString()
                        .replaceAll("\\D", ""));
    }

    private void succeeds(String token, String... words) throws IOException {
        CommandResult result = run(token, words);
        assertThat(result.code()).as(result.toString()).isZero();
    }

    private CommandResult run(String token, String... words) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), token);
        return Promote.byCommand(
                cluster,
                Stream.concat(Stream.of(words), Stream.of("--api-token-file=" + file))
                        .toArray(String[]::new));
    }
}
