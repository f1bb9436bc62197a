package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Tests the commands for servers without cluster mode. */
class StandaloneDriverIT {
    static Stream<RedisBinary> servers() {
        return RedisBinary.all();
    }

    @Tag("quick")
    @ParameterizedTest
    @MethodSource("servers")
    void aGroupFormsSwitchesOverAndShrinks(RedisBinary binary) throws IOException {
        try (GroupHarness group = GroupHarness.formed(binary, 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            RedisProbe writer = group.client(0);
            writer.command("SET", "a", "1");
            writer.command("SELECT", "3");
            writer.command("SET", "b", "1");

            ReportedNodeState replica = harness.awaitState(1, state -> state.keys() == 2);
            assertThat(replica.id()).isEqualTo(NodeId.ofAgent("a1"));
            assertThat(replica.primary())
                    .contains(NodeId.ofAddress("127.0.0.1", harness.endpoint(0).port()));
            assertThat(replica.slots()).isEqualTo(SlotSet.empty());
            assertThat(harness.state(0).slots()).isEqualTo(SlotSet.all());
            assertThat(harness.endpoint(0).busPort()).isZero();
            harness.awaitHeartbeat(0, beat -> beat.group().orElseThrow().connectedReplicas() == 1);
            assertThat(writer.config("cluster-replica-no-failover")).isEqualTo("no");
            assertThat(harness.execute(0, new SlotCommand.AssignSlots(SlotSet.all(), 1))
                            .text())
                    .contains("has no slots");
            assertThat(Presence.fromStats(harness.expectDone(0, new AgentCommand.ProbeNode(harness.endpoint(1)))
                            .stats()))
                    .contains(Presence.UNIDENTIFIED);

            switchOver(group);

            assertThat(harness.execute(1, new AgentCommand.Retire()).text()).contains("holds 2 keys");
            harness.expectDone(0, new AgentCommand.Retire());
            harness.expectDone(0, new AgentCommand.Retire());
            assertThat(harness.state(0))
                    .matches(state -> state.role() == NodeRole.PRIMARY && state.keys() == 0 && state.fenced());
            harness.awaitState(1, state -> state.keys() == 2);
        }
    }

    /** A paused write must end with a closed connection: neither with OK, which is lost, nor with READONLY. */
    private static void switchOver(GroupHarness group) throws IOException {
        AgentHarness harness = group.harness;
        RedisProbe observer = group.client(0);
        try (Socket writer = new Socket(
                        InetAddress.getLoopbackAddress(), harness.endpoint(0).port());
                Socket subscriber = new Socket(
                        InetAddress.getLoopbackAddress(), harness.endpoint(0).port())) {
            writer.setSoTimeout(15_000);
            subscriber.setSoTimeout(15_000);
            subscriber.getOutputStream().write("SUBSCRIBE news\r\n".getBytes(StandardCharsets.US_ASCII));
            AgentCommand promote = group.pause(0);
            writer.getOutputStream().write("SET late 1\r\n".getBytes(StandardCharsets.US_ASCII));
            GroupHarness.await(() -> ((String) observer.command("CLIENT", "LIST"))
                    .lines()
                    .anyMatch(line -> line.contains(" flags=b ") && line.contains(":" + writer.getLocalPort() + " ")));
            assertThat(observer.config(SyncGuard.SETTING)).isEqualTo(SyncGuard.FENCED.value());

            assertThat(harness.promote(1, promote).result()).isEqualTo(CommandReply.Result.DONE);
            harness.expectDone(1, promote);
            group.replicate(0, 1);
            group.replicate(0, 1);

            assertThat(writer.getInputStream().readAllBytes()).isEmpty();
            assertThat(subscriber.getInputStream().readAllBytes()).asString().contains("subscribe");
        }
        RedisProbe successor = group.client(1);
        successor.command("SET", "a", "2");
        RedisProbe demoted = group.client(0);
        GroupHarness.await(() -> demoted.get("a").equals(Optional.of("2")));
        harness.awaitState(0, state -> state.linkUp() && state.syncGuard() == SyncGuard.FENCED);
        assertThat(successor.info("sync_full")).isEqualTo("0");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aRestartedReplicaIsNeitherPromotedNorUnfenced(RedisBinary binary) {
        try (GroupHarness group = GroupHarness.formed(binary, 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            String before = harness.state(1).runId();
            group.client(0).command("SET", "a", "1");
            AgentCommand promote = group.pause(0);

            harness.restart(1);
            harness.awaitState(1, ReportedNodeState::isUnverified);

            assertThat(harness.execute(1, new AgentCommand.Replicate(harness.endpoint(0), before))
                            .text())
                    .contains("has restarted");
            assertThat(harness.promote(1, promote).text()).contains("only because it has restarted");
            assertThat(harness.promote(1, harness.state(0).runId()).text()).contains("only because it has restarted");
            assertThat(harness.execute(1, new AgentCommand.Unfence()).text()).contains("stays fenced");
            assertThatThrownBy(() -> group.client(1).command("SET", "a", "1")).hasMessageStartingWith("READONLY");
            harness.awaitCondition(1, condition -> condition.bootGuard() == BootGuard.PRESENT || binary.major() < 7);
        }
    }

    @Test
    void aNewAgentDoesNotTakeAYoungPromotedServerForARestartedPrimary() {
        RedisBinary binary = RedisBinary.find();
        assumeTrue(binary.major() >= 7, "Redis 6.2 does not count replicated bytes");
        try (GroupHarness group = GroupHarness.formed(binary, 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            group.client(0).command("SET", "a", "1");
            assertThat(harness.promote(1, group.pause(0)).result()).isEqualTo(CommandReply.Result.DONE);
            harness.expectDone(1, new AgentCommand.AllowSync());

            harness.agents.get(1).stop().await();
            harness.startAgent(harness.options(1).withGroup("jobs"));
            harness.awaitState(2, state -> true);
            group.configure(2);

            assertThat(harness.received(2))
                    .noneMatch(received -> received.report()
                            .nodeState()
                            .filter(ReportedNodeState::isUnverified)
                            .isPresent());
        }
    }

    @Test
    void aLoadingProcessKeepsItsBootFence() {
        assumeTrue(RedisBinary.find().major() >= 7, "Redis 6.2 does not answer while it loads a small data set");
        try (GroupHarness group = GroupHarness.formed(
                RedisBinary.find(),
                2,
                options -> options.withLine("key-load-delay 20000")
                        .withLine("loading-process-events-interval-bytes 1024")
                        .withLine("rdbcompression no"))) {
            AgentHarness harness = group.harness;
            RedisProbe primary = group.client(0);
            primary.command("EVAL", "for i = 1, 100 do redis.call('SET', i, string.rep('x', 1024)) end", "0");
            harness.awaitState(1, state -> state.keys() == 100);
            group.client(1).save();

            harness.redis.server(1).restart();
            harness.await(1, report -> report.process() == ProcessState.LOADING);

            assertThat(harness.execute(1, new AgentCommand.Unfence()).result()).isEqualTo(CommandReply.Result.FAILED);
            harness.execute(1, new AgentCommand.RequireReplicas(0));
            assertThat(harness.awaitState(1, ReportedNodeState::isUnverified))
                    .matches(state -> state.fenced() && state.keys() == 100);
            harness.awaitCondition(1, condition -> condition.bootGuard() != BootGuard.MISSING);
        }
    }

    @Test
    void aServerThatRestartsWithoutTheBootGuardIsFenced() {
        try (GroupHarness group = GroupHarness.formed(
                RedisBinary.find(),
                2,
                options -> options.withSyncGuard(false).withLine("repl-diskless-sync-delay 0"))) {
            AgentHarness harness = group.harness;
            harness.grantingLeases = false;
            String before = harness.state(1).runId();

            harness.redis.server(1).killAndAwaitConfigCheck();
            harness.restart(1);

            assertThat(harness.awaitState(1, state -> !state.runId().equals(before)))
                    .matches(state -> state.fenced() && state.isUnverified());
            RedisProbe client = group.client(1);
            GroupHarness.await(() -> client.config(SyncGuard.SETTING).equals(SyncGuard.UNVERIFIED.value()));
            GroupHarness.await(() -> client.info("role").equals("slave"));
            assertThatThrownBy(() -> client.command("SET", "a", "1")).hasMessageStartingWith("READONLY");
            // The harness generates the config file at each start, as some container images do.
            harness.awaitCondition(1, condition -> condition.bootGuard() == BootGuard.MISSING);
        }
    }

    @Test
    void peerLeasesKeepThePrimaryServingAndAFenceDisconnectsItsWriters() {
        try (GroupHarness group = GroupHarness.formed(RedisBinary.find(), 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            harness.await(
                    0, report -> report.guardStatus().peersDigest() == ViewDigest.ofNodes(List.of(harness.id(1))));
            harness.grantingLeases = false;
            long twoLeasesLater = System.nanoTime() + 2 * harness.lease.leaseNanos();
            harness.await(0, report -> report.sentNanos() > twoLeasesLater);
            RedisProbe writer = group.client(0);
            GroupHarness.await(() -> writer.command("SET", "a", "1").equals("OK"));
            Object connection = writer.command("CLIENT", "ID");

            AgentHarness.get(harness.agents.get(1).stop());
            harness.awaitState(0, state -> state.syncGuard() == SyncGuard.FENCED);

            assertThat(writer.command("CLIENT", "ID")).isEqualTo(connection);
            GroupHarness.await(() -> {
                assertThatThrownBy(() -> writer.command("SET", "a", "2")).isInstanceOf(JedisException.class);
                return !writer.command("CLIENT", "ID").equals(connection);
            });
        }
    }

    @Test
    void aReplicaServesAFullSyncToABackupButNotToAServer() throws IOException {
        try (GroupHarness group = GroupHarness.formed(RedisBinary.find(), 2, UnaryOperator.identity());
                Socket server = new Socket(
                        InetAddress.getLoopbackAddress(),
                        group.harness.endpoint(1).port());
                Socket backup = new Socket(
                        InetAddress.getLoopbackAddress(),
                        group.harness.endpoint(1).port())) {
            AgentHarness harness = group.harness;
            RedisProbe replica = group.client(1);
            replica.command("CONFIG", "SET", SyncGuard.SETTING, SyncGuard.OPEN.value());
            GroupHarness.await(() -> replica.config(SyncGuard.SETTING).equals(SyncGuard.FENCED.value()));

            requestFullSync(server, 7000);
            GroupHarness.await(
                    () -> replica.command("INFO", "replication").toString().contains("state=wait_bgsave"));
            long later = System.nanoTime() + 1_500_000_000L;
            harness.await(1, report -> report.sentNanos() > later);
            assertThat(replica.command("INFO", "replication").toString()).contains("state=wait_bgsave");
            assertThat(replica.config(SyncGuard.SETTING)).isEqualTo(SyncGuard.FENCED.value());

            requestFullSync(backup, 0);
            GroupHarness.await(
                    () -> !replica.command("INFO", "replication").toString().contains("state=wait_bgsave")
                            && replica.info("sync_full").equals("2"));
        }
    }

    private static void requestFullSync(Socket socket, int port) throws IOException {
        socket.setSoTimeout(15_000);
        socket.getOutputStream()
                .write(("REPLCONF listening-port " + port + " capa eof\r\n").getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(5)).asString().isEqualTo("+OK\r\n");
        socket.getOutputStream().write("PSYNC ? -1\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void aPauseOutlastsItsAgentUntilTheNextAgentHasALease() {
        try (GroupHarness group = GroupHarness.formed(RedisBinary.find(), 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            harness.expectDone(0, new AgentCommand.PauseWrites(10_000));
            harness.expectDone(0, new AgentCommand.ResumeWrites(false));
            harness.awaitState(0, state -> state.syncGuard() == SyncGuard.ON_DEMAND);

            harness.expectDone(0, new AgentCommand.PauseWrites(500));
            AgentHarness.get(harness.agents.get(0).stop());
            harness.grantingLeases = false;
            harness.startAgent(harness.options(0).withGroup("jobs"));
            RedisProbe writer = group.client(0);

            // The client gives up after 2 s, and a cluster node's pause would have ended after 1.5 s.
            assertThatThrownBy(() -> writer.command("SET", "a", "1")).isInstanceOf(JedisConnectionException.class);
            assertThat(harness.awaitState(2, state -> true).syncGuard()).isEqualTo(SyncGuard.FENCED);

            harness.grantingLeases = true;
            GroupHarness.await(() -> writer.command("SET", "a", "1").equals("OK"));
        }
    }

    @Test
    void aFormerPrimaryLogsInToItsSuccessorAndReleaseRestoresItsSettings() {
        try (GroupHarness group = new GroupHarness(
                RedisBinary.find(),
                2,
                options -> options.withPassword("secret")
                        .withLine("masterauth \"\"")
                        .withLine("replica-read-only no"))) {
            AgentHarness harness = group.harness;
            for (int i = 0; i < 2; i++) {
                harness.startAgent(
                        harness.options(i).withCredentials(new Credentials(Optional.empty(), Secret.of("secret"))));
            }
            NodeConfig original = harness.awaitState(0, state -> true).config();
            group.form();
            assertThat(harness.promote(1, group.pause(0)).result()).isEqualTo(CommandReply.Result.DONE);
            group.replicate(0, 1);
            RedisProbe client = group.client(0);
            assertThatThrownBy(() -> client.command("SET", "a", "1")).hasMessageStartingWith("READONLY");
            harness.awaitHeartbeat(0, beat -> beat.group().orElseThrow().listened());

            OwnSettings own = harness.awaitHeartbeat(
                            0,
                            beat -> beat.condition()
                                    .filter(condition ->
                                            condition.ownSettings().values().containsKey("replica-read-only"))
                                    .isPresent())
                    .condition()
                    .orElseThrow()
                    .ownSettings();
            assertThat(own.values()).containsEntry("replica-read-only", "no").containsEntry("masterauth", "");

            harness.grantingLeases = false;
            harness.expectDone(0, new AgentCommand.Release(original, Optional.empty()));
            assertThat(client.config("replica-read-only")).isEqualTo("no");

            client.command("CONFIG", "SET", "replica-read-only", "yes");
            harness.expectDone(0, new AgentCommand.Release(original, Optional.of(own)));
            assertThat(client.config("replica-read-only")).isEqualTo("no");
            assertThat(client.config("cluster-node-timeout")).isEqualTo("15000");
        }
    }

    @Test
    void aReplicationPasswordIsReplacedOnlyOnceThePrimaryRejectsIt() {
        try (GroupHarness group = new GroupHarness(
                RedisBinary.find(), 2, options -> options.withPassword("secret").withLine("replica-read-only no"))) {
            AgentHarness harness = group.harness;
            for (int i = 0; i < 2; i++) {
                group.client(i).command("ACL", "SETUSER", "default", ">shared");
                group.client(i).command("CONFIG", "SET", "masterauth", "shared");
                harness.startAgent(
                        harness.options(i).withCredentials(new Credentials(Optional.empty(), Secret.of("secret"))));
            }
            group.form();
            Heartbeat heartbeat = harness.awaitHeartbeat(
                    1,
                    beat -> beat.condition()
                            .filter(condition ->
                                    !condition.ownSettings().values().isEmpty())
                            .isPresent());
            assertThat(heartbeat.condition().orElseThrow().ownSettings().values())
                    .doesNotContainKey("masterauth");
            assertThat(group.client(1).config("masterauth")).isEqualTo("shared");

            group.client(0).command("ACL", "SETUSER", "default", "<shared");
            group.client(0).command("CLIENT", "KILL", "TYPE", "replica");

            GroupHarness.await(() -> group.client(1).config("masterauth").equals("secret"));
            harness.awaitState(1, ReportedNodeState::linkUp);
        }
    }
}
