package io.slotkeeper.core.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.LeaseChanged;
import io.slotkeeper.core.record.NodeRegistered;
import java.util.List;
import org.junit.jupiter.api.Test;

class PatienceTest {
    private final SilenceTolerance patience = new SilenceTolerance(1000);
    private final ClusterState usual = Samples.formed();
    private final List<Shard> shards = List.copyOf(usual.map().shards());

    private ClusterState withLease(ClusterState state, long millis) {
        Shard shard = shards.get(0);
        return Samples.after(state, new LeaseChanged(shard.id(), shard.epoch(), millis, "LEASE_LONGER", "", 0));
    }

    private List<Long> times(Shard shard, ClusterState state) {
        return shard.nodes().map(node -> patience.factor(node.agent(), state)).toList();
    }

    @Test
    void itGrowsAndShrinksWithTheLeaseForAllAgentsOfThatShardOnly() {
        assertThat(times(shards.get(0), usual)).containsOnly(1L);

        ClusterState longer = withLease(usual, 4000);
        assertThat(times(shards.get(0), longer)).containsOnly(4L);
        assertThat(times(shards.get(1), longer)).containsOnly(1L);
        assertThat(patience.factor("unknown-agent", longer)).isOne();

        assertThat(times(shards.get(0), withLease(longer, 0))).containsOnly(1L);
    }

    @Test
    void itGoesToTheAgentThatANodeHasNow() {
        ClusterState longer = withLease(usual, 4000);
        assertThat(patience.factor("a2", longer)).isEqualTo(4);
        Node node = Samples.node(2);

        ClusterState renamed = Samples.after(
                longer,
                new NodeRegistered(
                        new Node(node.id(), node.host(), node.port(), node.busPort(), node.zone(), "a7"), 0));

        assertThat(patience.factor("a7", renamed)).isEqualTo(4);
        assertThat(patience.factor("a2", renamed)).isOne();
    }
}
