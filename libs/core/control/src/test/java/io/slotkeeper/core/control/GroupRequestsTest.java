package io.slotkeeper.core.control;

import static io.slotkeeper.core.fixture.FakeGroups.adopt;
import static io.slotkeeper.core.fixture.FakeGroups.operation;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests that groups share with clusters, and those that need slots. */
class GroupRequestsTest {
    private final FakeGroups groups = new FakeGroups();

    @ParameterizedTest
    @EnumSource(names = {"MOVE", "REBALANCE", "REBALANCE_BY_MEMORY", "ADD_SHARD", "DRAIN_SHARD", "REMOVE_SHARD"})
    void slotOperationsAreRefused(OperationKind kind) {
        groups.form("jobs", "a1", "a2");

        assertThat(groups.refuse(RefusalCode.NO_SLOTS, operation(kind, "jobs"))).contains("without cluster mode");
    }

    @Test
    void aReassignmentIsRefused() {
        groups.form("jobs", "a1", "a2");

        groups.refuse(RefusalCode.NO_SLOTS, new MaintenanceRequest.Reassign("jobs", false));
    }

    @Test
    void anObservedGroupRefusesEveryChange() {
        groups.observe("jobs", "a1", "a2");

        for (Request<?> request : List.<Request<?>>of(
                new MaintenanceRequest.Pause("jobs", 60_000, ""),
                new MaintenanceRequest.Drain("a1", 2000, false),
                new MaintenanceRequest.Drain("a2", 2000, false),
                setting("maxclients", "5000"),
                new PromotionRequest(ElectionKind.SWITCHOVER, "jobs", Optional.empty(), 2000),
                new PromotionRequest(ElectionKind.FAILOVER, "jobs", Optional.empty(), 2000),
                new DrillRequest(DrillFault.CRASH, "a1", 5000, false),
                new DrillRequest(DrillFault.KILL_LEADER, "", 5000, false),
                operation(OperationKind.ADD_REPLICA, "jobs"),
                operation(OperationKind.REMOVE_REPLICA, "", "a2"))) {
            assertThat(groups.refuse(RefusalCode.NOT_IN_CHARGE, request)).contains("slotkeeper adopt --group jobs");
        }
        assertThat(groups.server("a1").commands).isEmpty();
        assertThat(groups.server("a2").commands).isEmpty();
    }

    @Test
    void aDrainedPrimaryBecomesAReplica() {
        groups.form("jobs", "a1", "a2");
        groups.accept(new MaintenanceRequest.Drain("a1", 2000, false));

        assertThat(groups.members("jobs")).containsExactly("a2", "a1");
        assertThat(groups.server("a1").primary).contains(groups.server("a2"));
    }

    @Test
    void aPauseStopsTheFailoversOfOneGroup() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.accept(new MaintenanceRequest.Pause("jobs", 600_000, ""));
        Stream.of("a1", "b1").forEach(agent -> groups.server(agent).running = false);
        groups.settle();
        assertThat(groups.members("jobs")).startsWith("a1");
        assertThat(groups.members("cache")).startsWith("b2");

        groups.accept(new MaintenanceRequest.Resume("jobs"));
        assertThat(groups.members("jobs")).startsWith("a2");
    }

    @Test
    void aDrillNeedsOnlyItsOwnGroupToBeHealthy() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.server("b2").running = false;
        groups.settle();

        groups.refuse(RefusalCode.CLUSTER_NOT_HEALTHY, new DrillRequest(DrillFault.CRASH, "b1", 5000, true));
        groups.refuse(RefusalCode.CLUSTER_NOT_HEALTHY, new DrillRequest(DrillFault.KILL_LEADER, "", 5000, true));
        assertThat(groups.accept(new DrillRequest(DrillFault.CRASH, "a1", 5000, true)))
                .isInstanceOfSatisfying(
                        DrillResult.Started.class,
                        started -> assertThat(started.text()).contains("of group jobs"));
    }

    @Test
    void aSettingReachesAllManagedGroupsAndNoOtherServer() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.observe("legacy", "c1", "c2");
        groups.start("d1", "jobs").withKeys(5);
        groups.settle();

        assertThat(groups.accept(setting("maxmemory", "1gb")))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text()).endsWith("is applied on 4 nodes."));
        groups.settle();
        assertThat(Stream.of("c1", "c2", "d1").flatMap(agent -> groups.server(agent).commands.stream()))
                .isEmpty();

        groups.accept(adopt("legacy"));
        assertThat(groups.server("c2").commands).anyMatch(AgentCommand.Declare.class::isInstance);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replica-read-only", "slave-read-only", "replicaof", "cluster-node-timeout"})
    void settingsThatDecideRolesOrNeedAClusterAreRefused(String name) {
        groups.form("jobs", "a1", "a2");

        assertThat(groups.refuse(RefusalCode.DECLARATION_REFUSED, setting(name, "no")))
                .contains(name + " cannot be managed");
    }

    private static MaintenanceRequest setting(String name, String value) {
        return new MaintenanceRequest.Declare(Declared.SETTING + name, Optional.of(value), false, false, false);
    }
}
