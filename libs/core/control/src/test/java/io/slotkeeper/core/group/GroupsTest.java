package io.slotkeeper.core.group;

import static io.slotkeeper.core.fixture.FakeGroups.adopt;
import static io.slotkeeper.core.fixture.FakeGroups.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.StateCodec;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how groups are formed, observed, adopted and released. */
class GroupsTest {
    private final FakeGroups groups = new FakeGroups();

    @Test
    void emptyServersFormAGroupOnceThereAreEnough() {
        groups.start("a1", "jobs");
        groups.settle();
        assertThat(groups.state().map().shards()).isEmpty();

        groups.start("a2", "jobs");
        groups.settle();
        assertThat(groups.group("jobs").state()).isEqualTo(ShardState.ACTIVE);
        assertThat(groups.server("a2").primary).contains(groups.server("a1"));
    }

    @Test
    void replicationBetweenEmptyServersIsKept() {
        groups.start("a1", "jobs").replicaOf(groups.start("a2", "jobs"));
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a2", "a1");
    }

    @Test
    void nothingIsFormedBeforeTheAgentsHaveListenedForSentinels() {
        groups.start("a1", "jobs");
        groups.start("a2", "jobs").listened = false;
        groups.settle();

        assertThat(groups.state().map().shards()).isEmpty();
        groups.refuse(RefusalCode.OPERATION_IN_PROGRESS, adopt("jobs"));
    }

    @Test
    void emptyServersUnderASentinelAreOnlyObserved() {
        FakeServer primary = groups.start("a1", "jobs");
        primary.sentinels = List.of("10.0.0.9:26379");
        groups.start("a2", "jobs").replicaOf(primary);
        groups.settle();

        assertThat(groups.group("jobs").state()).isEqualTo(ShardState.OBSERVED);
    }

    @Test
    void anObservedGroupGetsNoCommandEvenIfItsPrimaryFails() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a1").running = false;
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a1", "a2");
        assertThat(groups.server("a1").commands).isEmpty();
        assertThat(groups.server("a2").commands).isEmpty();
    }

    @Test
    void theMapFollowsAFailoverOfAnObservedGroup() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a1").running = false;
        groups.server("a2").primary = Optional.empty();
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a2", "a1");
        assertThat(groups.group("jobs").epoch()).isEqualTo(2);
    }

    @Test
    void adoptionAndReleaseAffectOnlyTheNamedGroup() {
        groups.observe("jobs", "a1", "a2");
        groups.observe("cache", "b1", "b2");
        assertThat(groups.refuse(
                        RefusalCode.WRONG_STATE,
                        new ManagementRequest(ManagementAction.ADOPT, false, Optional.empty())))
                .contains("--group");

        groups.accept(adopt("jobs"));
        assertThat(groups.group("jobs").state()).isEqualTo(ShardState.ACTIVE);
        groups.refuse(RefusalCode.ALREADY_IN_CHARGE, adopt("jobs"));
        groups.refuse(RefusalCode.NOT_IN_CHARGE, release("cache"));

        groups.accept(release("jobs"));
        assertThat(groups.group("jobs").state()).isEqualTo(ShardState.OBSERVED);
        assertThat(groups.server("a1").commands).last().isInstanceOf(AgentCommand.Release.class);
        assertThat(groups.server("b1").commands).isEmpty();
    }

    @Test
    void anObservedGroupFollowsTheSentinelsWhileTheOldPrimaryStillHasItsRole() {
        groups.observe("jobs", "a1", "a2");
        FakeServer promoted = groups.server("a2");
        promoted.primary = Optional.empty();
        groups.settle();
        assertThat(groups.members("jobs")).containsExactly("a1", "a2");

        groups.server("a1").sentinelChoice = choice(groups.server("a1"), 0);
        promoted.sentinelChoice = choice(promoted, 1);
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a2", "a1");
    }

    private static Optional<GroupReport.SentinelChoice> choice(FakeServer primary, long epoch) {
        return Optional.of(new GroupReport.SentinelChoice(NodeId.ofAddress("10.0.0.1", primary.port), epoch));
    }

    @Test
    void adoptionWaitsUntilTheSentinelsAreGone() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a2").sentinels = List.of("10.0.0.9:26379");
        groups.settle();
        assertThat(groups.refuse(RefusalCode.SENTINELS_ACTIVE, adopt("jobs"))).contains("10.0.0.9:26379");

        groups.server("a2").sentinels = List.of();
        groups.settle();
        groups.accept(adopt("jobs"));
    }

    @Test
    void twoPrimariesWithKeysAreNeitherPublishedNorAdopted() {
        groups.start("a1", "jobs").withKeys(100);
        groups.start("a2", "jobs").withKeys(5);
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, adopt("jobs"))).contains("(a1)", "(a2)");
        assertThat(groups.state().map().shards()).isEmpty();
    }

    @Test
    void aSecondPrimaryWithKeysPreventsTheAdoption() {
        groups.observe("jobs", "a1", "a2");
        FakeServer second = groups.start("a3", "jobs").withKeys(5);
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, adopt("jobs"))).contains("both primaries");
        assertThat(second.commands).isEmpty();
    }

    @Test
    void aChainedReplicaPreventsTheAdoption() {
        groups.observe("jobs", "a1", "a2");
        groups.start("a3", "jobs").replicaOf(groups.server("a2"));
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, adopt("jobs"))).contains("chained");
    }

    @Test
    void aReplicaWithoutAnAgentPreventsTheAdoption() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a1").replicasWithoutAgent = 1;
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, adopt("jobs"))).contains("start an agent");
    }

    @Test
    void aManagedMemoryLimitThatWouldEvictKeysPreventsTheAdoption() {
        groups.form("cache", "b1", "b2");
        groups.accept(new MaintenanceRequest.Declare("setting:maxmemory", Optional.of("10mb"), false, false, false));
        groups.observe("jobs", "a1", "a2");

        groups.server("a1").usedMemory = 50 << 20;
        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, adopt("jobs"))).contains("uses 50.0 MiB");
        groups.server("a1").usedMemory = 5 << 20;
        groups.accept(adopt("jobs"));
    }

    @Test
    void aGroupWithoutAgentsIsRemovedAndReturnsWithAHigherEpoch() {
        groups.form("jobs", "a1", "a2");
        Stream.of("a1", "a2").forEach(agent -> groups.server(agent).agentRunning = false);
        groups.advance(15_000);
        groups.accept(release("jobs"));
        assertThat(groups.state().map().shards()).isEmpty();

        Stream.of("a1", "a2").forEach(agent -> groups.server(agent).agentRunning = true);
        groups.settle();
        assertThat(groups.group("jobs").epoch()).isGreaterThan(1);
    }

    @Test
    void aChangeThatSawAnOlderGroupIsRejected() {
        groups.observe("jobs", "a1", "a2");
        Shard observed = groups.group("jobs");
        groups.accept(adopt("jobs"));

        assertThat(change("jobs", Optional.of(observed), observed)
                        .applyTo(groups.state())
                        .rejection())
                .isPresent();
        assertThat(change("jobs", Optional.of(groups.group("jobs")), observed)
                        .applyTo(groups.state())
                        .rejection())
                .isEmpty();
    }

    @Test
    void aChangeCannotTakeTheNodesOfAnotherGroupOrJoinACluster() {
        groups.form("jobs", "a1", "a2");
        Shard thief = new Shard(
                "cache",
                1,
                SlotSet.all(),
                ShardState.OBSERVED,
                groups.group("jobs").primary(),
                List.of());
        GroupChanged change = change("cache", Optional.empty(), thief);

        assertThat(change.applyTo(groups.state()).rejection().orElseThrow().text())
                .contains("another group");
        assertThat(change.applyTo(Samples.formed()).rejection().orElseThrow().text())
                .contains("manage a cluster");
    }

    @Test
    void theStateOfGroupsSurvivesASnapshot() {
        groups.form("cache", "b1", "b2");
        groups.observe("jobs", "a1", "a2");

        assertThat(StateCodec.decode(StateCodec.encode(groups.state()))).isEqualTo(groups.state());
    }

    private static GroupChanged change(String name, Optional<Shard> before, Shard after) {
        return new GroupChanged(
                name,
                before,
                Optional.of(after),
                new TreeMap<>(),
                new ManagementModeChanged.Reason("OBSERVED", "Seen."),
                Samples.AT);
    }
}
