package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.MapEvidence;
import io.slotkeeper.core.protocol.GroupReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sentinel is in charge of the group, and the server on port 7009 has no agent. */
class ObservedGroupTest {
    private static final String GROUP = "jobs";
    private static final int WITHOUT_AGENT = 7009;

    private final FakeGroups groups = new FakeGroups();
    private FakeServer primary;
    private FakeServer replica;

    @BeforeEach
    void observe() {
        groups.observe(GROUP, "a1", "a2");
        primary = groups.server("a1");
        replica = groups.server("a2");
        primary.replicasWithoutAgent = 1;
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "another-name"})
    void aPromotionWithoutAgentEndsTheConfirmation(String host) {
        announce(host, primary.port, 0, primary, replica);
        assertThat(isNamed()).isTrue();

        announce(host, WITHOUT_AGENT, 1, replica);

        assertThat(isNamed()).isFalse();
        assertThat(groups.overview().ready()).isFalse();
        assertThat(groups.codes()).contains("PRIMARY_UNCONFIRMED");

        announce("10.0.0.1", primary.port, 2, primary, replica);
        assertThat(isNamed()).isTrue();
    }

    @Test
    void theHellosOnAReplicaConfirmAPrimaryWhoseAgentIsDown() {
        primary.agentRunning = false;
        announce("10.0.0.1", primary.port, 0, replica);
        assertThat(isNamed()).isTrue();

        replica.agentRunning = false;
        groups.settle();
        assertThat(isNamed()).isFalse();
    }

    @Test
    void aPrimaryThatHasBecomeAReplicaIsNotNamed() {
        FakeServer successor = groups.start("none", GROUP);
        successor.agentRunning = false;
        primary.replicaOf(successor);
        replica.replicaOf(successor);
        groups.settle();

        assertThat(isNamed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void silentSentinelsAreGoneOnlyIfEveryServerHasAnAgent(int withoutAgent) {
        primary.replicasWithoutAgent = withoutAgent;
        announce("10.0.0.1", primary.port, 0, primary, replica);

        primary.replicasWithoutAgent = 0;
        announce("10.0.0.1", primary.port, 0);

        assertThat(isNamed()).isEqualTo(withoutAgent == 0);
    }

    @Test
    void aReplacedPrimaryIsNotPublishedForANewGroup() {
        FakeServer replaced = groups.start("b1", "other").withKeys(100);
        announce("10.0.0.1", WITHOUT_AGENT, 1, replaced);

        assertThat(groups.state().map().shard("other")).isEmpty();
    }

    @Test
    void aCoordinatorWithoutALeaderWithholdsAReplacedPrimary() {
        announce("10.0.0.1", primary.port, 0, primary, replica);
        SlotMap map = groups.state().map();
        MapEvidence evidence = new MapEvidence();
        assertThat(evidence.judge(map, groups.overview().nodes(), 0).serves(GROUP))
                .isTrue();

        announce("10.0.0.1", WITHOUT_AGENT, 1, primary, replica);

        assertThat(evidence.judge(map, groups.overview().nodes(), 1).serves(GROUP))
                .isFalse();
    }

    /** Lets the hellos name this address on the given servers, and cease on the others. */
    private void announce(String host, int port, long epoch, FakeServer... hearing) {
        for (FakeServer server : List.of(primary, replica)) {
            server.sentinels = List.of();
            server.sentinelChoice = Optional.empty();
        }
        for (FakeServer server : hearing) {
            server.sentinels = List.of("10.0.0.9:26379");
            server.sentinelChoice = Optional.of(new GroupReport.SentinelChoice(NodeId.ofAddress(host, port), epoch));
        }
        groups.settle();
    }

    private boolean isNamed() {
        return !groups.state().map().isPrimaryUnknown(groups.group(GROUP));
    }
}
