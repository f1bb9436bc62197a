package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that leave their cluster. */
class RetireIT {
    @ParameterizedTest(name = "AOF: {0}")
    @ValueSource(booleans = {true, false})
    void aReplicaLeavesNoKeyInItsFilesAndAPrimaryKeepsAll(boolean appendOnly) {
        try (AgentHarness harness =
                AgentHarness.of(RedisBinary.find(), 2, options -> options.withPersistence(appendOnly))) {
            harness.formPair();
            try (RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0));
                    RedisProbe replica =
                            new RedisProbe(harness.redis.addresses().get(1))) {
                primary.command("SET", "foo", "of the former shard");
                harness.awaitState(1, state -> state.keys() == 1);
                Awaitility.await()
                        .ignoreExceptions()
                        .until(() -> replica.command("SAVE") != null
                                && replica.info("aof_rewrite_in_progress").equals("0"));
                harness.expectDone(1, new AgentCommand.Fence());

                assertThat(harness.execute(0, new AgentCommand.Retire()).result())
                        .isEqualTo(CommandReply.Result.FAILED);
                harness.expectDone(1, new AgentCommand.Retire());

                assertThat(primary.dbSize()).isOne();
                assertThat(harness.state(1).fenced()).isTrue();
            }
            harness.redis.server(1).kill9();
            harness.redis.server(1).start().awaitAnswering(Duration.ofSeconds(30));
            try (RedisProbe restarted = new RedisProbe(harness.redis.addresses().get(1))) {
                assertThat(restarted.dbSize()).isZero();
            }
        }
    }

    @Test
    void aNodeThatCannotEraseItsFilesReportsIt() {
        try (AgentHarness harness =
                AgentHarness.of(RedisBinary.find(), 1, options -> options.withLine("rename-command SAVE \"\""))) {
            harness.awaitState(0, state -> true);
            CommandReply reply = harness.execute(0, new AgentCommand.Retire());
            assertThat(reply.result()).isEqualTo(CommandReply.Result.FAILED);
            assertThat(reply.text()).contains("RDB file", "unknown command").doesNotContain("AOF", "functions");
        }
    }

    /** The primary still knows the node, whose config epoch is higher, as it usually is for a replica. */
    @ParameterizedTest(name = "AOF: {0}")
    @ValueSource(booleans = {true, false})
    void aNodeThatRestartsFromItsOldFilesWinsNoSlots(boolean appendOnly) {
        try (AgentHarness harness = AgentHarness.of(
                        RedisBinary.find(),
                        2,
                        options -> options.withPersistence(appendOnly)
                                .withLine("rename-command FLUSHALL \"\"")
                                .withLine("rename-command SAVE \"\""));
                RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0))) {
            harness.formPair();
            NodeId removed = harness.id(1);
            primary.command("SET", "foo", "live");
            harness.awaitState(1, state -> state.keys() == 1);
            try (RedisProbe replica = new RedisProbe(harness.redis.addresses().get(1))) {
                replica.command("CLUSTER", "BUMPEPOCH");
                Awaitility.await().ignoreExceptions().until(() -> replica.command("BGSAVE") != null);
                Awaitility.await()
                        .until(() -> replica.info("rdb_bgsave_in_progress").equals("0")
                                && replica.info("aof_rewrite_in_progress").equals("0"));
            }

            assertThat(harness.execute(1, new AgentCommand.Retire()).text()).contains("FLUSHALL", "SAVE");
            harness.restart(1);

            ReportedNodeState restarted =
                    harness.awaitState(1, state -> !state.slots().isEmpty());
            assertThat(restarted.id()).isNotEqualTo(removed);
            assertThat(restarted.configEpoch()).isZero();
            Awaitility.await()
                    .until(() ->
                            String.valueOf(primary.command("CLUSTER", "NODES")).contains("noaddr"));
            assertThat(primary.dbSize()).isOne();
        }
    }

    /** The agent's connection outlives the replication history of its last write. */
    @Test
    void aNodePurgesKeysAfterItsReplicationOffsetHasDecreased() {
        RedisBinary binary = AgentHarness.serverOrSkip("Redis 8", server -> server.major() >= 8 && !server.isValkey());
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe owner = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe node = new RedisProbe(harness.redis.addresses().get(1))) {
            AgentCommand purge = new SlotCommand.PurgeSlots(SlotSet.parse("12182"), harness.id(0), 500);
            harness.awaitState(1, ReportedNodeState::clusterOk);
            node.command("CONFIG", "SET", "appendonly", "yes");
            Awaitility.await().until(() -> node.info("aof_rewrite_in_progress").equals("0"));
            node.command("CLUSTER", "SETSLOT", "12182", "IMPORTING", owner.nodeId());
            for (int i = 0; i < 5000; i++) {
                node.command("ASKING");
                node.command("SET", "foo", "a copy");
            }
            harness.expectDone(1, purge);
            long former = node.role().offset();
            follow(harness, 1, 0);
            node.command("CLUSTER", "FAILOVER", "TAKEOVER");
            follow(harness, 0, 1);
            assertThat(node.role().offset()).isLessThan(former);

            assertThat(MoveStats.of(harness.expectDone(1, purge).stats()).remaining())
                    .isZero();
        }
    }

    private static void follow(AgentHarness harness, int replica, int primary) {
        NodeId followed = harness.id(primary);
        Awaitility.await().untilAsserted(() -> {
            harness.expectDone(primary, new AgentCommand.AllowSync());
            harness.expectDone(replica, new AgentCommand.Follow(followed));
        });
        harness.awaitState(replica, state -> state.primary().equals(Optional.of(followed)) && state.linkUp());
    }
}
