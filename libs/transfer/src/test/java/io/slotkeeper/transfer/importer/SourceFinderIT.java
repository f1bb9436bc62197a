package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.HostAndPort;

/** Tests that the address of one node is enough to find its whole cluster, with every kind of server. */
class SourceFinderIT {
    private static final NodeAccess ACCESS = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private static final Duration NODE_TIMEOUT = Duration.ofMillis(500);

    @TempDir
    Path spool;

    @ParameterizedTest
    @MethodSource("io.slotkeeper.local.RedisBinary#all")
    void allPrimariesAreFound(RedisBinary binary) throws IOException {
        try (NativeCluster cluster = NativeCluster.start(binary, 2, 0, NODE_TIMEOUT, options -> options)) {
            List<SourceNode> found = find(cluster);

            assertThat(found).hasSize(2).allMatch(SourceNode::clustered);
            assertThat(found.get(0).slots().union(found.get(1).slots())).isEqualTo(SlotSet.all());
        }
    }

    /** Such a node would report that there is nothing to replicate and nothing to fence. */
    @Test
    void aNodeThatHasLeftItsClusterIsNotTrusted() throws IOException {
        try (NativeCluster cluster = NativeCluster.start(RedisBinary.find(), 1, 1, NODE_TIMEOUT);
                RedisProbe replica = new RedisProbe(cluster.addresses().get(1))) {
            SourceFinder finder = finder(cluster.addresses().get(1));
            List<SourceNode> before = finder.find();

            replica.command("CLUSTER", "RESET", "HARD");

            assertThat(finder.find()).isEqualTo(before).hasSize(1);
            assertThatThrownBy(finder(cluster.addresses().get(1))::find)
                    .hasMessageContaining("knows no node that owns slots");
        }
    }

    /** If the node learns of the change in time, it reports that the slot has no owner. */
    @Test
    void aNodeWithAnOutdatedSlotMapIsNotTrusted() throws IOException {
        try (NativeCluster cluster = NativeCluster.start(RedisBinary.find(), 2, 0, NODE_TIMEOUT);
                RedisProbe last = new RedisProbe(cluster.addresses().get(1))) {
            SourceFinder finder = finder(cluster.addresses().get(0));
            finder.find();

            last.command("CLUSTER", "DELSLOTS", "16383");

            assertThatThrownBy(finder::find)
                    .hasMessageMatching(".*(disagree about the slots|no longer knows an owner of the slots).*");
        }
    }

    @Test
    void keysInAnotherDatabaseOfAClusterAreNotSkippedSilently() {
        Optional<RedisBinary> valkey = RedisBinary.find(binary -> binary.isValkey() && binary.major() >= 9);
        assumeTrue(valkey.isPresent(), "no Valkey 9 here; name one in " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        try (NativeCluster cluster = NativeCluster.start(
                        valkey.orElseThrow(), 1, 0, NODE_TIMEOUT, options -> options.withLine("cluster-databases 4"));
                RedisProbe node = new RedisProbe(cluster.addresses().get(0))) {
            node.command("SELECT", "3");
            node.command("SET", "key", "value");

            assertThatThrownBy(() -> find(cluster)).hasMessageContaining("database 3");
        }
    }

    private List<SourceNode> find(NativeCluster cluster) throws IOException {
        return finder(cluster.addresses().get(0)).find();
    }

    private SourceFinder finder(HostAndPort named) {
        return new SourceFinder(new ImportOptions(
                SourceAddress.parse(named.toString()),
                ACCESS,
                Databases.parse(List.of()),
                Optional.empty(),
                new ImportOptions.Managed(false, false),
                spool,
                message -> {}));
    }
}
