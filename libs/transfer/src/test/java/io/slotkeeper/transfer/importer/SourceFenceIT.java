package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the fence on an import's source. The import may wait up to a minute for a cluster node, but the applications
 * that write to the source must not wait that long.
 */
class SourceFenceIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final NodeAccess OPEN = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private RedisServer server;
    private RedisProbe source;
    private SourceFence fence;

    @BeforeEach
    void start(@TempDir Path directory) {
        RedisServerOptions options =
                RedisServerOptions.in(directory, FreePorts.reserve()).withLine("cluster-enabled no");
        server = new RedisServer(RedisBinary.find(), options).start().awaitAnswering(SOON);
        source = new RedisProbe(server.address());
        fence = SourceFence.of(Map.of(server.address().toString(), "0"), List.of(), OPEN);
    }

    @AfterEach
    void tearDown() {
        fence.close();
        source.close();
        server.close();
        FreePorts.release(server.port());
    }

    @Test
    void aFenceExpiresAndCannotBeMadePermanentAfterwards() throws IOException {
        fence.fenceFor(PAUSE.toNanos());

        await().atMost(SOON).ignoreExceptions().untilAsserted(() -> source.command("SET", "key", "v"));
        assertThat(fence.makePermanent()).isFalse();
    }

    @Test
    void aManagedSourceGetsAValueThatItsLeaderLeavesAlone() throws IOException {
        source.command("CONFIG", "SET", "cluster-replica-no-failover", "yes");
        SourceNode node = new SourceNode(new ShardNode("", "127.0.0.1", server.port()), SlotSet.all(), true);
        try (SourceFence managed = SourceFence.prepare(List.of(node), OPEN, warning -> {})) {
            managed.fenceFor(SOON.toNanos());
            managed.makePermanent();
            String value = source.config(FenceValue.SETTING);

            assertThat(FenceValue.isFence(value)).isFalse();
            assertThat(FenceValue.requiredReplicas(FenceValue.over(Integer.parseInt(value))))
                    .hasToString(value);
            assertThatThrownBy(() -> source.command("SET", "key", "v")).hasMessageStartingWith("NOREPLICAS");

            source.command("CONFIG", "SET", FenceValue.SETTING, "0");
            assertThatThrownBy(managed::requireWritesRefused).hasMessageContaining("accepts writes again");
        }
    }

    @Test
    void aServerWithoutClusterModeCountsAsManagedWhileAnAgentIsConnected() throws IOException {
        SourceNode node = new SourceNode(new ShardNode("", "127.0.0.1", server.port()), SlotSet.all(), false);
        try (NodeLink link = NodeLink.open(node.address(), OPEN)) {
            assertThat(SourceFence.isManaged(node, link)).isFalse();
            source.command("CLIENT", "SETNAME", "slotkeeper-agent");
            assertThat(SourceFence.isManaged(node, link)).isTrue();
        }
    }

    @Test
    void aFenceIsLiftedAfterItsConnectionWasClosedButNotAfterARestart() throws IOException {
        fence.fenceFor(SOON.toNanos());
        source.command("CLIENT", "KILL", "TYPE", "normal");
        fence.lift();
        assertThat(source.config(FenceValue.SETTING)).isEqualTo("0");

        server.restart().awaitAnswering(SOON);
        assertThatThrownBy(fence::lift).hasMessageContaining("has restarted");
    }

    @Test
    void aMaxLagOfZeroIsRaisedOnlyWhileTheSourceIsFenced() throws IOException {
        String maxLag = "min-replicas-max-lag";
        source.command("CONFIG", "SET", maxLag, "0");
        source.command("CONFIG", "SET", FenceValue.SETTING, "1");
        SourceNode node = new SourceNode(new ShardNode("", "127.0.0.1", server.port()), SlotSet.all(), false);
        try (SourceFence own = SourceFence.prepare(List.of(node), OPEN, warning -> {});
                SourceFence ofLaterRun = SourceFence.of(own.previousSettings(), own.zeroMaxLagServers(), OPEN)) {
            assertThat(source.config(maxLag)).isEqualTo("0");
            for (SourceFence lifting : List.of(own, ofLaterRun)) {
                own.fenceFor(SOON.toNanos());
                own.makePermanent();
                assertThatThrownBy(() -> source.command("SET", "key", "v")).hasMessageStartingWith("NOREPLICAS");

                lifting.lift();

                assertThat(source.config(maxLag)).isEqualTo("0");
                assertThat(source.config(FenceValue.SETTING)).isEqualTo("1");
                source.command("SET", "key", "v");
            }
        }
    }

    @Test
    void aPermanentFenceDoesNotExpire() throws IOException {
        // Holding the fence's lock keeps the fence from expiring between the two calls, however slow the machine is.
        SourceFence locked = fence;
        synchronized (locked) {
            fence.fenceFor(PAUSE.toNanos());
            assertThat(fence.makePermanent()).isTrue();
        }

        await().during(PAUSE.multipliedBy(3))
                .atMost(SOON)
                .untilAsserted(() -> assertThatThrownBy(() -> source.command("SET", "key", "v"))
                        .hasMessageStartingWith("NOREPLICAS"));
    }
}
