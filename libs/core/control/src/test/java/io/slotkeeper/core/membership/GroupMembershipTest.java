package io.slotkeeper.core.membership;

import static io.slotkeeper.core.fixture.FakeGroups.adopt;
import static io.slotkeeper.core.fixture.FakeGroups.operation;
import static io.slotkeeper.core.fixture.FakeGroups.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how nodes join and leave groups. */
class GroupMembershipTest {
    private final FakeGroups groups = new FakeGroups();

    @Test
    void anEmptyServerJoinsOnlyTheGroupThatItsAgentNames() {
        groups.form("cache", "b1", "b2");
        groups.form("jobs", "a1", "a2", "a3");
        groups.start("a4", "jobs");
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a1", "a2", "a3", "a4");
        assertThat(groups.server("a4").primary).contains(groups.server("a1"));
        assertThat(groups.state().operations().hasLive()).isFalse();
        assertThat(groups.state().history()).extracting(HistoryEntry::code).doesNotContain("SPLIT_CLAIM");
        assertThat(groups.server("a4").commands)
                .extracting(AgentCommand::type)
                .doesNotContain(CommandType.MEET, CommandType.FOLLOW, CommandType.FORGET);
    }

    @Test
    void aReplicaOfThePrimaryJoinsWithItsKeys() {
        groups.form("jobs", "a1", "a2");
        groups.start("a3", "jobs").replicaOf(groups.server("a1")).primaryHost = "redis.example";
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a1", "a2", "a3");
    }

    @Test
    void aServerWithItsOwnKeysIsNeverAttached() {
        groups.form("jobs", "a1", "a2");
        FakeServer other = groups.start("a3", "jobs").withKeys(1);
        FakeServer itsReplica = groups.start("a4", "jobs").replicaOf(other);
        groups.settle();

        groups.refuse(RefusalCode.NODE_IN_USE, operation(OperationKind.ADD_REPLICA, "jobs", "a3"));
        assertThat(groups.warnings().get("GROUP_CONFLICT")).contains("(a3)", "(a4)", "REPLICAOF 10.0.0.1 7001");
        assertThat(other.commands).isEmpty();
        assertThat(itsReplica.commands).isEmpty();

        other.replicaOf(groups.server("a1"));
        groups.settle();
        assertThat(groups.members("jobs")).containsExactly("a1", "a2", "a3", "a4");
        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void aPausedGroupTakesNodesOnlyOnRequest() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.accept(new MaintenanceRequest.Pause("jobs", 600_000, ""));
        groups.start("a3", "jobs");
        groups.settle();
        assertThat(groups.members("jobs")).hasSize(2);

        assertThat(groups.refuse(RefusalCode.NODE_IN_USE, operation(OperationKind.ADD_REPLICA, "cache", "a3")))
                .contains("--group cache");
        groups.refuse(RefusalCode.NOT_ENOUGH_NODES, operation(OperationKind.ADD_REPLICA, "cache"));
        groups.accept(operation(OperationKind.ADD_REPLICA, ""));
        assertThat(groups.server("a3").primary).contains(groups.server("a1"));
    }

    @Test
    void aNodeThatFailsWhileJoiningDoesNotBlockOtherGroups() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.accept(new MaintenanceRequest.Pause("jobs", 600_000, ""));
        FakeServer failing = groups.start("a3", "jobs");
        groups.settle();
        failing.running = false; // the leader has not received this yet
        groups.accept(operation(OperationKind.ADD_REPLICA, "jobs"));
        groups.start("b3", "cache");
        groups.advance(66_000);

        assertThat(groups.state().operations().find(1).orElseThrow().status().code())
                .isEqualTo("NODE_UNREACHABLE");
        assertThat(groups.members("cache")).containsExactly("b1", "b2", "b3");
    }

    @Test
    void aRemovedReplicaIsEmptiedAndFencedAndReturnsOnlyOnRequest() {
        groups.form("jobs", "a1", "a2", "a3");
        FakeServer removed = groups.server("a3");
        groups.accept(operation(OperationKind.REMOVE_REPLICA, "", "a3"));
        groups.settle();

        assertThat(groups.state().operations().find(1).orElseThrow().status()).isEqualTo(OperationStatus.COMPLETE);
        assertThat(groups.members("jobs")).containsExactly("a1", "a2");
        assertThat(removed.keys).isZero();
        assertThat(removed.fenced).isTrue();
        assertThat(groups.overview().text()).contains("add-replica --nodes a3");

        groups.accept(operation(OperationKind.ADD_REPLICA, "", "a3"));
        assertThat(removed.keys).isEqualTo(100);
        assertThat(groups.state().history()).extracting(HistoryEntry::code).doesNotContain("SPLIT_CLAIM");
    }

    @Test
    void aRemovedReplicaDoesNotReturnThroughAReleaseAndAnAdoption() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.accept(operation(OperationKind.REMOVE_REPLICA, "", "a3"));
        groups.accept(release("jobs"));
        groups.accept(adopt("jobs"));

        assertThat(groups.members("jobs")).containsExactly("a1", "a2");
    }

    @Test
    void aForgottenNodeThatReturnsAsAPrimaryIsFencedAndKeepsItsKeys() {
        FakeServer lost = forgetThirdNode();
        lost.primary = Optional.empty();
        lost.agentRunning = true;
        groups.settle();

        assertThat(lost.fenced).isTrue();
        assertThat(lost.keys).isEqualTo(100);
        assertThat(groups.members("jobs")).containsExactly("a1", "a2");
    }

    @Test
    void aForgottenAgentsNameCanBeReusedInAnotherGroup() {
        FakeServer reused = forgetThirdNode();
        reused.replicaOf(groups.start("b1", "cache").withKeys(7));
        reused.group = "cache";
        reused.agentRunning = true;
        reused.commands.clear();
        groups.settle();

        assertThat(groups.members("cache")).containsExactly("b1", "a3");
        assertThat(reused.commands).isEmpty();
    }

    @Test
    void aMemberStaysInItsGroupIfItsAgentNamesAnother() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        groups.server("a2").group = "cache";
        groups.settle();

        assertThat(groups.server("a2").primary).contains(groups.server("a1"));
        assertThat(groups.members("cache")).containsExactly("b1", "b2");
        assertThat(groups.warnings()).containsOnlyKeys("GROUP_MISMATCH");
    }

    private FakeServer forgetThirdNode() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.server("a3").agentRunning = false;
        groups.advance(15_000);
        groups.accept(operation(OperationKind.FORGET_NODE, "", "a3"));
        return groups.server("a3");
    }
}
