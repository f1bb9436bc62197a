package io.slotkeeper.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.NodeProblem;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how the leader learns and corrects whom the nodes of a group follow. */
class GroupRolesTest {
    private final FakeGroups groups = new FakeGroups();

    @Test
    void aReplicasPrimaryIsResolvedFromItsAddress() {
        groups.observe("jobs", "a1", "a2");

        assertThat(groups.overview()
                        .nodes()
                        .get(1)
                        .reportedState()
                        .orElseThrow()
                        .primary())
                .contains(NodeId.ofAgent("a1"));
    }

    @Test
    void aServerWithoutAGroupNameIsUnusableWhereAClusterIsExpected() {
        groups.start("a1", "");
        groups.settle();

        assertThat(groups.overview().nodes())
                .extracting(NodeStatus::problem)
                .containsExactly(NodeProblem.CLUSTER_DISABLED);
        assertThat(groups.overview().text()).startsWith("0 of 6 nodes");
    }

    @Test
    void serversWithoutAGroupNameFormMymasterUnlessShardsWereRequested() {
        FakeGroups anyMode = new FakeGroups(given -> new ControlOptions(
                given.desiredSize(),
                false,
                given.detection(),
                given.failover(),
                given.leaseMillis(),
                given.policies(),
                false,
                given.warmUpRounds(),
                given.migration()));
        anyMode.start("a1", "");
        anyMode.start("a2", "");
        anyMode.settle();

        assertThat(anyMode.overview().shards())
                .extracting(status -> status.shard().id())
                .containsExactly("mymaster");
    }

    @Test
    void aRegisteredSpareIsUnusableWhileItHasAProblem() {
        groups.form("jobs", "a1", "a2");
        FakeServer spare = groups.start("a3", "other");
        groups.settle();
        assertThat(groups.overview().nodes().get(2).role()).isEqualTo("spare");

        spare.clusterEnabled = true;
        groups.settle();
        assertThat(groups.overview().nodes().get(2).role()).isEqualTo("unusable");

        spare.clusterEnabled = false;
        groups.settle();
        assertThat(groups.overview().nodes().get(2).role()).isEqualTo("spare");
    }

    @Test
    void aServerInClusterModeIsUnusableBesideGroups() {
        groups.form("jobs", "a1", "a2");
        FakeServer other = groups.start("a3", "");
        other.clusterEnabled = true;
        groups.settle();

        assertThat(groups.overview().nodes().get(2).problem()).isEqualTo(NodeProblem.CLUSTER_ENABLED);
        assertThat(other.commands).isEmpty();
    }

    @Test
    void theOtherReplicasFollowAPromotedOne() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.server("a1").running = false;
        groups.settle();

        FakeServer promoted = groups.server(groups.members("jobs").get(0));
        assertThat(promoted.agent).isIn("a2", "a3");
        assertThat(groups.server(promoted.agent.equals("a2") ? "a3" : "a2").primary)
                .contains(promoted);
    }

    @Test
    void aReplicaThatWasPromotedByHandIsAttachedAgain() {
        groups.form("jobs", "a1", "a2");
        groups.server("a2").primary = Optional.empty();
        groups.settle();

        assertThat(groups.server("a2").primary).contains(groups.server("a1"));
    }

    @Test
    void aSecondPrimaryWithFarMoreKeysIsFencedAndKeepsThem() {
        groups.form("jobs", "a1", "a2");
        FakeServer second = groups.server("a2").withKeys(5000);
        second.promoteManually();
        groups.settle();
        assertThat(second.fenced).isTrue();
        assertThat(second.keys).isEqualTo(5000);
        assertThat(groups.overview().text())
                .contains("acts as a second primary", "holds 5000 keys", "holds 100 keys")
                .doesNotContain("slots");
    }

    @Test
    void aChainedMemberIsAttachedToThePrimary() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.server("a3").replicaOf(groups.server("a2"));
        groups.settle();

        assertThat(groups.server("a3").primary).contains(groups.server("a1"));
    }
}
