package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.AgentCommand;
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
class StrayReplicaIT {
    private static final int KEYS = 3;

    /** The bug is a race between two messages. About one attempt in eight does not trigger it. */
    private static final int ATTEMPTS = 8;

    @Test
    void followsAgainWithItsKeys() {
        RedisBinary binary = AgentHarness.serverOrSkip(
                "Redis 7.2 or later",
                server -> !server.isValkey()
                        && (server.major() > 7 || server.version().matches("7\\.[24]\\..*")));
        try (AgentHarness harness = withStrayReplica(binary)) {
            NodeId primary = harness.id(2);
            ReportedNodeState stray = harness.awaitView(
                    1, view -> view.role() == NodeRole.REPLICA && view.primary().isEmpty());
            assertThat(stray.keys()).isEqualTo(KEYS);

            harness.done(1, new AgentCommand.Follow(primary));

            ReportedNodeState mended = harness.awaitView(
                    1,
                    view -> view.primary().equals(Optional.of(primary))
                            && view.linkUp()
                            && view.viewDigest() == harness.view(2).viewDigest());
            assertThat(mended.keys()).isEqualTo(KEYS);
            assertThat(mended.config().allowsMigration()).isFalse();
        }
    }

    private static AgentHarness withStrayReplica(RedisBinary binary) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            AgentHarness harness = LooseEndsIT.formed(binary, 3, options -> options.withPersistence(true));
            boolean astray = false;
            try (RedisProbe replica = new RedisProbe(harness.redis.server(1).address())) {
                leadAstray(harness);
                astray = replica.myself().primary();
            } catch (JedisConnectionException e) {
                // A second bug of these servers: a replica that was down during a takeover may never respond again.
                if (!(e.getCause() instanceof SocketTimeoutException)) {
                    throw e;
                }
            } finally {
                if (!astray) {
                    harness.close();
                }
            }
            if (astray) {
                return harness;
            }
        }
        throw new AssertionError("the server did not show the bug in " + ATTEMPTS + " attempts");
    }

    /**
     * Triggers the bug. Node 0 becomes the replica of node 1 while node 1 is down, and gossips that to node 1 after
     * node 1 has become the replica of node 2.
     */
    private static void leadAstray(AgentHarness harness) {
        NodeId first = harness.id(0);
        NodeId second = harness.id(1);
        NodeId third = harness.id(2);
        for (int node = 0; node < 3; node++) {
            harness.done(node, new AgentCommand.Configure(NodeConfig.REQUIRED));
        }
        harness.done(0, new AgentCommand.AllowSync());
        // Put keys into the first slots that the agent tries.
        for (int slot = 0; slot < KEYS; slot++) {
            command(harness, 0, "SET", "{" + HashTags.forSlot(slot) + "}", "");
        }
        for (int replica = 1; replica < 3; replica++) {
            harness.done(replica, new AgentCommand.Follow(first));
            harness.awaitView(replica, view -> view.synced() && view.keys() == KEYS);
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
        harness.done(2, new AgentCommand.AllowSync());
        awaitFollowing(harness, 1, third);
        harness.awaitView(1, view -> view.synced() && view.linkUp());
        harness.restart(0);
        try (RedisProbe teller = new RedisProbe(harness.redis.server(0).address());
                RedisProbe replica = new RedisProbe(harness.redis.server(1).address())) {
            // Node 0 stops sending the outdated gossip once it has learned of node 2.
            Awaitility.await()
                    .until(() -> replica.myself().primary()
                            || teller.myself().primaryId().equals(Optional.of(third.hex())));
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
