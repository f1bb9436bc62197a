package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.core.fixture.Samples.after;
import static io.slotkeeper.core.fixture.Samples.id;
import static io.slotkeeper.core.fixture.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.raftlog.NodeRecord.ExternalAddressChanged;
import io.slotkeeper.core.raftlog.NodeRecord.NodeDropped;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExternalAddressChangedTest {
    private static final Address EXTERNAL = new Address("redis.example", 31_000);

    private static ExternalAddressChanged changed(int number, Optional<Address> address) {
        return new ExternalAddressChanged("a" + number, address, AT);
    }

    @Test
    void isPublishedWithTheShardOfTheNode() {
        ClusterState before = Samples.formed();
        ApplyOutcome outcome = changed(2, Optional.of(EXTERNAL)).applyTo(before);
        assertThat(outcome.delta()).hasValueSatisfying(delta -> {
            assertThat(delta.version()).isEqualTo(before.map().version() + 1);
            assertThat(delta.shards()).extracting(shard -> shard.id()).containsExactly("s1");
        });
        assertThat(outcome.state().map().externalAddressOf(node(2))).contains(EXTERNAL);
        assertThat(outcome.state().map().externalAddressOf(node(1))).isEmpty();
        assertThat(changed(2, Optional.of(EXTERNAL)).applyTo(outcome.state()).delta())
                .isEmpty();
        assertThat(after(outcome.state(), changed(2, Optional.empty())).map().externalAddresses())
                .isEmpty();
    }

    /**
     * The agent should not need to report the address again after its node has moved, or has restarted without its data
     * and its ID.
     */
    @Test
    void survivesOtherChangesOfTheMap() {
        Node moved = new Node(id(2), "10.0.0.99", 6379, 16379, "z0", "a2");
        ClusterState state = after(
                Samples.formed(),
                changed(2, Optional.of(EXTERNAL)),
                new NodeRegistered(moved, AT),
                Samples.elected(ElectionKind.FAILOVER, 2, 2));
        assertThat(state.map().externalAddressOf(moved)).contains(EXTERNAL);
        assertThat(StateCodec.decode(StateCodec.encode(state))).isEqualTo(state);
    }

    @Test
    void theAddressOfASpareIsStoredAndRemovedWithTheNode() {
        ApplyOutcome outcome = changed(6, Optional.of(EXTERNAL)).applyTo(Samples.formed());
        assertThat(outcome.delta()).isEmpty();
        assertThat(outcome.state().map().externalAddressOf(node(6))).contains(EXTERNAL);
        assertThat(after(outcome.state(), new NodeDropped(id(6), AT)).map().externalAddresses())
                .isEmpty();
    }

    @Test
    void aFormerNodeOfTheSameAgentNeitherHidesNorRemovesTheAddress() {
        Node former = new Node(id(0), "10.0.0.99", 6379, 16379, "z0", "a2");
        ApplyOutcome outcome =
                changed(2, Optional.of(EXTERNAL)).applyTo(after(Samples.formed(), new NodeRegistered(former, AT)));

        assertThat(outcome.delta().orElseThrow().shards())
                .extracting(shard -> shard.id())
                .containsExactly("s1");
        assertThat(after(outcome.state(), new NodeDropped(id(0), AT)).map().externalAddressOf(node(2)))
                .contains(EXTERNAL);
    }
}
