package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Tests a replica that lists itself as a primary after a gossip message, on the server versions that have this bug. */
@Tag("quick")
class MislabeledReplicaIT {
    private static final int KEYS = 3;

    /** The bug is a race between two messages. About one attempt in eight does not trigger it. */
    private static final int ATTEMPTS = 8;

    @Test
    void theReplicaIsReattachedAndKeepsItsKeys() {
        RedisBinary binary = AgentHarness.serverOrSkip(
                "Redis 7.2 or later",
                server -> !server.isValkey()
                        && (server.major() > 7 || server.version().matches("7\\.[24]\\..*")));
        try (AgentHarness harness = withMislabeledReplica(binary)) {
            NodeId primary = harness.id(2);
            ReportedNodeState mislabeled = harness.awaitState(
                    1,
                    state -> state.role() == NodeRole.REPLICA && state.primary().isEmpty());
            assertThat(mislabeled.keys()).isEqualTo(KEYS);

            harness.expectDone(1, new AgentCommand.Follow(primary));

            ReportedNodeState repaired = harness.awaitState(
                    1,
                    state -> state.primary().equals(Optional.of(primary))
                            && state.linkUp()
                            && state.viewDigest() == harness.state(2).viewDigest());
            assertThat(repaired.keys()).isEqualTo(KEYS);
            assertThat(repaired.config().allowsMigration()).isFalse();
        }
    }

    private static AgentHarness withMislabeledReplica(RedisBinary binary) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            AgentHarness harness = TopologyAnomaliesIT.formCluster(binary, 3, options -> options.withPersistence(true));
            boolean triggered = false;
            try (RedisProbe replica = new RedisProbe(harness.redis.server(1).address())) {
                triggerBug(harness);
                triggered = replica.myself().primary();
            } catch (JedisConnectionException e) {
                // A second bug of these servers: a replica that was down during a takeover may never respond again.
                if (!(e.getCause() instanceof SocketTimeoutException)) {
                    throw e;
                }
            } finally {
                if (!triggered) {
                    harness.close();
                }
            }
            if (triggered) {
                return harness;
            }
        }
        throw new AssertionError("the server did not show the bug in " + ATTEMPTS + " attempts");
    }

    /**
     * Triggers the bug. Node 0 becomes the replica of node 1 while node 1 is down, and gossips that to node 1 after
     * node 1 has become the replica of node 2.
     */
    private static void triggerBug(AgentHarness harness) {
        NodeId first = harness.id(0);
        NodeId second = harness.id(1);
        NodeId third = harness.id(2);
        for (int node = 0; node < 3; node++) {
            harness.expectDone(node, new AgentCommand.Configure(NodeConfig.REQUIRED));
        }
        harness.expectDone(0, new AgentCommand.AllowSync());
        // Put keys into the first slots that the agent tries.
        for (int slot = 0; slot < KEYS; slot++) {
            command(harness, 0, "SET", "{" + HashTags.forSlot(slot) + "}", "");
        }
        for (int replica = 1; replica < 3; replica++) {
            harness.expectDone(replica, new AgentCommand.Follow(first));
            harness.awaitState(replica, state -> state.synced() && state.keys() == KEYS);
        }
        harness.redis.server(0).kill9();
        command(harness, 1, "CLUSTER", "FAILOVER", "TAKEOVER");
        awaitFollowing(harness, 2, second);
        harness.redis.server(1).kill9();
        harness.restart(0);
        awaitFollowing(harness, 0, second);
        harness.redis.server(0).kill9();
        harness.restart(1);
        command(harness, 2, "CLUSTER", "FAILOVER", "TAKEOVER");
        harness.expectDone(2, new AgentCommand.AllowSync());
        awaitFollowing(harness, 1, third);
        harness.awaitState(1, state -> state.synced() && state.linkUp());
        harness.restart(0);
        try (RedisProbe sender = new RedisProbe(harness.redis.server(0).address());
                RedisProbe replica = new RedisProbe(harness.redis.server(1).address())) {
            // Node 0 stops sending the outdated gossip once it has learned of node 2.
            Awaitility.await()
                    .until(() -> replica.myself().primary()
                            || sender.myself().primaryId().equals(Optional.of(third.hex())));
        }
    }

    /**
     * Waits until the node replicates the primary. The node has saved that to nodes.conf by then, because it writes the
     * file before it responds again.
     */
    private static void awaitFollowing(AgentHarness harness, int node, NodeId primary) {
        try (RedisProbe probe = new RedisProbe(harness.redis.server(node).address())) {
            Awaitility.await().until(() -> probe.myself().primaryId().equals(Optional.of(primary.hex())));
        }
    }

    private static void command(AgentHarness harness, int node, String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.server(node).address())) {
            probe.command(words);
        }
    }
}
