package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * From Redis 7.2 on, {@code CLUSTER FORGET} makes all nodes forget a primary for a minute, and they treat its slots as
 * unassigned.
 */
class ForgottenOwnerIT {
    @Test
    void theOwnerLosesNoKeyWhenTheSourceRestartsFromAnOldRdb() {
        Optional<RedisBinary> server = RedisBinary.find(binary -> binary.isValkey() || binary.major() >= 8);
        assumeTrue(
                server.isPresent(),
                "requires Valkey or Redis 8; add its path to " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        SystemOptions options = SystemOptions.of("forgotten", 3, 0)
                .withBinary(server.orElseThrow())
                .inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options);
                RedisProbe owner = cluster.probe(cluster.primary("s2"));
                RedisProbe third = cluster.probe(cluster.primary("s3"))) {
            String source = cluster.primary("s1");
            long claim = moveAfterSave(cluster, source);

            third.command("CLUSTER", "FORGET", owner.nodeId());

            Await.asserted(SystemCluster.SOON, () -> assertThat(epochOf(owner)).isGreaterThan(claim));
            killWhileNodeIsForgotten(cluster.server(source), owner.nodeId());
            cluster.server(source).start().awaitAnswering(SystemCluster.SOON);
            assertThat(read(cluster.server(source), "redis.log")).contains("Taking responsibility");
            try (RedisProbe restarted = cluster.probe(source)) {
                Await.until(
                        SystemCluster.SOON,
                        () -> "the source to drop its claim",
                        () -> !restarted
                                .myself()
                                .slots()
                                .contains(MigrationIT.slots().get(0)));
            }
            assertThat(owner.dbSize()).isEqualTo(MigrationIT.slots().size());
        }
    }

    /**
     * Saves an RDB on the source, and then migrates the slots. Returns the source's config epoch, which is made the
     * highest, as after a failover of its shard.
     */
    private static long moveAfterSave(SystemCluster cluster, String name) {
        try (RedisProbe source = cluster.probe(name);
                RedisProbe target = cluster.probe(cluster.primary("s2"))) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> MigrationIT.slots().forEach(slot -> source.command("SET", HashTags.forSlot(slot), "moved")));
            source.save();
            MigrationIT.awaitDone(cluster, MigrationIT.move(cluster, "s2", 0));
            Await.asserted(SystemCluster.SOON, () -> {
                source.command("CLUSTER", "BUMPEPOCH");
                assertThat(epochOf(source)).isGreaterThan(epochOf(target));
            });
            return epochOf(source);
        }
    }

    private static long epochOf(RedisProbe node) {
        return Long.parseLong(node.clusterInfo("cluster_my_epoch"));
    }

    /**
     * Kills the server at a moment when its nodes.conf lacks the other node. The leader keeps reintroducing the two
     * nodes.
     */
    private static void killWhileNodeIsForgotten(RedisServer server, String other) {
        Await.until(SystemCluster.SOON, () -> "a moment in which the owner is forgotten", () -> {
            server.sigstop();
            boolean lacks = !read(server, "nodes.conf").contains(other);
            if (!lacks) {
                server.sigcont();
            }
            return lacks;
        });
        server.kill9();
    }

    private static String read(RedisServer server, String file) {
        try {
            return Files.readString(server.options().directory().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
