package io.slotkeeper.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what priority 0 changes. */
class StandbysTest {
    private final FakeGroups groups = FakeGroups.confirmed();

    @Test
    void aStandbyIsNeitherAPeerNorAMemberUntilItsPriorityChanges() {
        formWithStandby("a1", "a2", "a3");

        assertThat(groups.state().replicaRoles().promotable(groups.group("jobs")))
                .extracting(Node::agent)
                .containsExactly("a2");
        assertThat(groups.state().map().acksOf(groups.group("jobs"))).hasValue(1);
        assertThat(groups.overview().nodes()).extracting(NodeStatus::priority).containsExactly(100, 100, 0);

        groups.server("a3").priority = 10;
        groups.settle();
        assertThat(groups.state().map().acksOf(groups.group("jobs"))).hasValue(2);
        assertThat(groups.state().membership().joining()).isEmpty();
        assertThat(groups.codes()).filteredOn("STANDBY_CHANGED"::equals).hasSize(2);
    }

    @Test
    void aStandbyIsNotPromotedAndTheStatusSaysHowTo() {
        formWithStandby("a1", "a2");
        groups.server("a1").running = false;
        groups.advance(10_000);

        assertThat(groups.members("jobs")).startsWith("a1");
        assertThat(groups.overview().text()).contains("priority 0", "slotkeeper failover jobs --to a2");
    }

    @Test
    void aStandbyIsNotTheFirstPrimary() {
        groups.start("a1", "jobs").priority = 0;
        groups.start("a2", "jobs");
        groups.start("a3", "jobs").priority = 10;
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a3", "a1", "a2");
    }

    @Test
    void aDrainDoesNotPromoteAStandby() {
        formWithStandby("a1", "a2");

        assertThat(groups.refuse(RefusalCode.NO_ELIGIBLE_REPLICA, new MaintenanceRequest.Drain("a1", 2000, false)))
                .contains("priority 0", "`slotkeeper switchover jobs --to a2`");
    }

    @Test
    void aDrainDoesNotCountAStandbyAsProtection() {
        formWithStandby("a1", "a2", "a3");

        assertThat(groups.accept(new MaintenanceRequest.Drain("a2", 2000, true)))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text()).endsWith("no replica to fail over to."));
    }

    @Test
    void aDrillNeedsMoreThanAStandby() {
        formWithStandby("a1", "a2");

        assertThat(groups.refuse(
                        RefusalCode.CLUSTER_NOT_HEALTHY, new DrillRequest(DrillFault.CRASH, "a1", 5000, false)))
                .contains("priority 0");
    }

    @Test
    void theDryRunOfAnAdoptionNamesTheStandbys() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a2").priority = 0;
        groups.settle();

        assertThat(groups.accept(new ManagementRequest(ManagementAction.ADOPT, true, Optional.of("jobs"))))
                .isInstanceOfSatisfying(
                        ManagementResult.Accepted.class,
                        answer -> assertThat(answer.text())
                                .contains("(a2) has priority 0", "will not fail over automatically"));
    }

    /** The last agent has the standby. */
    private void formWithStandby(String... agents) {
        groups.form("jobs", agents);
        groups.server(agents[agents.length - 1]).priority = 0;
        groups.settle();
    }
}
