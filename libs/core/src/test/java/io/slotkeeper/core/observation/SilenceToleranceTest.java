package io.slotkeeper.core.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LeaseChanged;
import io.slotkeeper.core.raftlog.NodeRegistered;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilenceToleranceTest {
    private final SilenceTolerance tolerance = new SilenceTolerance(1000);
    private final ClusterState formed = Samples.formed();
    private final List<Shard> shards = List.copyOf(formed.map().shards());

    private ClusterState withLease(ClusterState state, long millis) {
        Shard shard = shards.get(0);
        return Samples.after(state, new LeaseChanged(shard.id(), shard.epoch(), millis, "LEASE_LONGER", "", 0));
    }

    private List<Long> factors(Shard shard, ClusterState state) {
        return shard.nodes().map(node -> tolerance.factor(node.agent(), state)).toList();
    }

    @Test
    void toleranceFollowsTheLeaseOfTheAgentsShard() {
        assertThat(factors(shards.get(0), formed)).containsOnly(1L);

        ClusterState longer = withLease(formed, 4000);
        assertThat(factors(shards.get(0), longer)).containsOnly(4L);
        assertThat(factors(shards.get(1), longer)).containsOnly(1L);
        assertThat(tolerance.factor("unknown-agent", longer)).isOne();

        assertThat(factors(shards.get(0), withLease(longer, 0))).containsOnly(1L);
    }

    @Test
    void toleranceAppliesToTheCurrentAgentOfANode() {
        ClusterState longer = withLease(formed, 4000);
        assertThat(tolerance.factor("a2", longer)).isEqualTo(4);
        Node node = Samples.node(2);

        ClusterState renamed = Samples.after(
                longer,
                new NodeRegistered(
                        new Node(node.id(), node.host(), node.port(), node.busPort(), node.zone(), "a7"), 0));

        assertThat(tolerance.factor("a7", renamed)).isEqualTo(4);
        assertThat(tolerance.factor("a2", renamed)).isOne();
    }
}
