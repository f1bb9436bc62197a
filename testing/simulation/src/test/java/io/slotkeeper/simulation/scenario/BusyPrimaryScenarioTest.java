package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An endless script blocks a primary. */
@Tag("full")
class BusyPrimaryScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 2);
    private final FakeAgent first = cluster.primaryOf("s1");

    @Test
    void aReadOnlyScriptIsKilledInsteadOfTheServer() {
        cluster.redis().runEndlessScript(first.node());
        cluster.run(29_000);
        assertThat(first.node().isHung()).isTrue();

        cluster.run(3000);

        assertThat(cluster.acceptsWrites(first)).isTrue();
        assertThat(cluster.sent(AgentCommand.KillNode.class)).isEmpty();
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("SCRIPT_KILLED");
    }

    @Test
    void aPauseProtectsTheScript() {
        cluster.request(new MaintenanceRequest.Pause(Maintenance.CLUSTER, 600_000, ""));
        cluster.redis().runEndlessScript(first.node());
        cluster.run(40_000);

        assertThat(cluster.sent(AgentCommand.StopScript.class)).isEmpty();
    }

    @Test
    void aFailoverThatDidNotHelpIsNotRepeatedSoonByAnyLeader() {
        FakeAgent second = replaceAfterWriteScript(first);
        cluster.start(first, false);
        cluster.run(5000);

        cluster.redis().runEndlessWriteScript(second.node());
        cluster.run(90_000);
        cluster.changeLeader();
        cluster.run(180_000);

        assertThat(second.node().isHung()).isTrue();
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("FAILOVER_DID_NOT_HELP");
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(second), 60_000))
                .isTrue();
    }

    @Test
    void aFailoverThatHelpedIsRepeated() {
        FakeAgent second = replaceAfterWriteScript(first);
        cluster.run(70_000);

        replaceAfterWriteScript(second);
    }

    @Test
    void aStoppedSuccessorIsReplacedAtOnce() {
        FakeAgent second = replaceAfterWriteScript(first);
        cluster.run(10_000);

        cluster.stopProcess(second);

        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(second), 2000))
                .isTrue();
    }

    private FakeAgent replaceAfterWriteScript(FakeAgent primary) {
        cluster.redis().runEndlessWriteScript(primary.node());
        cluster.run(29_000);
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(primary), 3000))
                .isTrue();
        return cluster.primaryOf("s1");
    }
}
