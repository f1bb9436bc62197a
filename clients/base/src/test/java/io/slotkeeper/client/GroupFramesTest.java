package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class GroupFramesTest {
    private static final String SNAPSHOT = """
            {"type":"snapshot","version":3,"migrations":[],"shards":[{"id":"Jobs.eu","epoch":1,"mode":"standalone",
             "slots":[],"state":"observed","primary":{"id":"a","host":"10.0.0.1","port":6379,"zone":""},
             "replicas":[{"id":"b","host":"10.0.0.2","port":6379,"zone":""}]}]}""";

    private final ClusterModeCheck check = new ClusterModeCheck("a Sentinel client");

    private static SlotMap map(String frame) throws IOException {
        return SlotMap.of(3, FrameReader.read(frame, false).shards());
    }

    @Test
    void aGroupHasAModeAndNodesButNoKeys() throws IOException {
        SlotMap map = map(SNAPSHOT);
        Shard group = map.shard("Jobs.eu").orElseThrow();

        assertThat(map.isStandalone()).isTrue();
        assertThat(group.mode()).isEqualTo("standalone");
        assertThat(group.nodes().map(Node::address)).containsExactly("10.0.0.1:6379", "10.0.0.2:6379");
        assertThat(map.shardOf("key")).isEmpty();
    }

    @Test
    void aMapOfGroupsIsRefusedWithTheAlternative() throws IOException {
        SlotMap map = map(SNAPSHOT);

        assertThatIllegalStateException()
                .isThrownBy(() -> check.requireCluster(map))
                .withMessageContainingAll("Use a Sentinel client", "(Jobs.eu)");
    }

    @Test
    void aServersReplyIsExplainedBeforeAMapArrives() {
        IOException failure = new IOException("no seed node answered");
        failure.addSuppressed(new IOException("ERR This instance has cluster support disabled"));

        assertThat(check.explain(SlotMap.empty(), failure).orElseThrow()).hasMessageContaining("a Sentinel client");
    }

    @Test
    void theFailuresOfAClusterAreLeftAlone() throws IOException {
        SlotMap cluster = map(Frames.snapshot("c", 3));

        assertThat(cluster.shards()).extracting(Shard::mode).containsExactly("cluster");
        assertThat(check.explain(cluster, new IOException("connection refused")))
                .isEmpty();
    }
}
