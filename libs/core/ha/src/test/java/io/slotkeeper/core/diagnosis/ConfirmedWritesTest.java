package io.slotkeeper.core.diagnosis;

import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.ReplicaProcess;
import io.slotkeeper.core.raftlog.Safeguards;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the proof for replica 2, which is at offset 1000, after primary 1 has crashed. The checkpoint is at offset 900. */
class ConfirmedWritesTest {
    private static final ReplicaProcess SECOND = Views.up(2).asReplicaProcess();
    private static final ReplicaProcess THIRD = Views.up(3).asReplicaProcess();
    private static final ReplicaProcess THIRD_BEFORE_RESTART = new ReplicaProcess(id(3), "earlier", "history", "i1", 0);

    /** Replica 3, as the checkpoint has it and as it is now. */
    record Row(String name, ReplicaProcess before, ObservedNode now, boolean mayBeAhead) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Row> table() {
        ObservedNode unconnected = replica(3, "own", 5000);
        return Stream.of(
                new Row("down since before the checkpoint", THIRD, absent(ProcessState.GONE, "i1", 10_000), false),
                new Row("frozen since before the checkpoint", THIRD, absent(ProcessState.HUNG, "i1", 10_000), false),
                new Row("unresponsive, but not known to be frozen", THIRD, absent(ProcessState.HUNG, "i1", 0), true),
                new Row("hidden from its agent", THIRD, absent(ProcessState.SILENT, "i1", 0), true),
                new Row("down since after the checkpoint", THIRD, absent(ProcessState.GONE, "i1", 9000), true),
                new Row(
                        "down according to another agent process",
                        THIRD,
                        absent(ProcessState.GONE, "i2", 10_000),
                        true),
                new Row("never connected", unconnected.asReplicaProcess(), unconnected, false),
                new Row("connected to another primary since", THIRD, replica(3, "other", 500), true),
                new Row("same offset", THIRD, replica(3, "history", 1000), false),
                new Row("lower offset", THIRD, replica(3, "history", 999), false),
                new Row("higher offset", THIRD, replica(3, "history", 1001), true),
                new Row("silent", THIRD, Views.silent(3, false), true),
                new Row("restarted", THIRD_BEFORE_RESTART, Views.up(3), true),
                new Row("unknown at the checkpoint", ReplicaProcess.unknown(id(3)), Views.up(3), true),
                new Row(
                        "in a full sync",
                        THIRD,
                        Views.observed(3, ProcessState.UP, Views.following(3, 1, false, false)),
                        true),
                new Row("at offset 1 after an aborted full sync", THIRD, replica(3, "history", 1), true));
    }

    @ParameterizedTest
    @MethodSource("table")
    void aReplicaOutsideTheSetMustBeRuledOut(Row row) {
        ShardView view = view(checkpoint(1, List.of(id(2)), row.before(), 0), Views.down(1), Views.up(2), row.now());

        assertThat(ConfirmedWrites.doubt(view, Views.up(2)))
                .isEqualTo(Optional.of(row.now().name() + " may have acknowledged writes that it lacks")
                        .filter(text -> row.mayBeAhead()));
    }

    @ParameterizedTest
    @MethodSource("table")
    void aMemberNeedsNoReportWhileClientsWaitForAllReplicas(Row row) {
        ShardView view =
                view(checkpoint(2, List.of(id(2), id(3)), row.before(), 0), Views.down(1), Views.up(2), row.now());

        assertThat(ConfirmedWrites.doubt(view, Views.up(2), replica -> false)).isEmpty();
    }

    @Test
    void onlyAFinalReportRulesOutAReplica() {
        ShardView view = view(checkpoint(1, List.of(id(2)), THIRD, 0), Views.down(1), Views.up(2), Views.up(3));

        assertThat(ConfirmedWrites.doubt(view, Views.up(2), replica -> true)).isEmpty();
        assertThat(ConfirmedWrites.doubt(view, Views.up(2), replica -> false)).isPresent();
    }

    @Test
    void aForeignReplicaCountsAsAhead() {
        Checkpoint checkpoint = checkpoint(2, List.of(id(2), id(3)), THIRD, 1);

        assertThat(ConfirmedWrites.doubt(view(checkpoint, Views.down(1), Views.up(2), Views.up(3)), Views.up(2)))
                .isEmpty();
        assertThat(ConfirmedWrites.doubt(
                        view(checkpoint, Views.down(1), Views.up(2), Views.silent(3, false)), Views.up(2)))
                .hasValueSatisfying(text -> assertThat(text).contains("(a3) and a foreign replica"));
    }

    @Test
    void aRemovedReplicaCountsAsAhead() {
        ShardView view = view(checkpoint(1, List.of(id(2)), THIRD, 0), Views.down(1), Views.up(2));

        assertThat(ConfirmedWrites.doubt(view, Views.up(2)))
                .contains("a removed replica may have acknowledged writes that it lacks");
    }

    @Test
    void aReplicaOutsideTheSetQualifiesIfItHasCaughtUp() {
        Checkpoint checkpoint = checkpoint(1, List.of(id(3)), THIRD, 0);

        assertThat(ConfirmedWrites.doubt(view(checkpoint, Views.down(1), Views.up(2), Views.up(3)), Views.up(2)))
                .isEmpty();
        ObservedNode behind = replica(2, "history", 899);
        assertThat(ConfirmedWrites.doubt(view(checkpoint, Views.down(1), behind, Views.up(3)), behind))
                .contains("it is not in the in-sync set");
    }

    @Test
    void aMemberThatHasLostItsOffsetHasNoProof() {
        for (ObservedNode member :
                List.of(replica(2, "history", 1), replica(2, "history", 899), replica(2, "new", 1000))) {
            ShardView view = view(checkpoint(2, List.of(id(2), id(3)), THIRD, 0), Views.down(1), member, Views.up(3));

            assertThat(ConfirmedWrites.doubt(view, member))
                    .hasValueSatisfying(text -> assertThat(text).contains("has restarted or resynced"));
        }
    }

    @Test
    void aDemotedPrimaryHasAllWritesUntilItSyncsFromAnotherNode() {
        Checkpoint checkpoint = checkpoint(1, List.of(id(2)), THIRD, 0);
        ObservedNode demoted = Views.observed(1, ProcessState.UP, Samples.replicaView(1, 3));
        ObservedNode overwritten =
                Views.observed(1, ProcessState.UP, Views.with(Samples.replicaView(1, 3), "other", 50, 1000));

        assertThat(ConfirmedWrites.doubt(view(checkpoint, demoted, Views.up(2)), demoted))
                .isEmpty();
        assertThat(ConfirmedWrites.doubt(view(checkpoint, overwritten, Views.up(2)), overwritten))
                .contains("it has synced from another node");
    }

    @Test
    void nothingIsProvedBeforeTheFirstCheckpointOfANewPrimary() {
        assertThat(ConfirmedWrites.doubt(view(Checkpoint.pending(1), Views.down(1), Views.up(2)), Views.up(2)))
                .isPresent();
    }

    @Test
    void thePrimaryHasAllWritesUntilItRestarts() {
        Checkpoint current = checkpoint(1, List.of(id(2)), THIRD, 0);
        Checkpoint earlier =
                new Checkpoint("earlier", "history", 900, 1, current.members(), current.replicas(), 0, Safeguards.NONE);

        assertThat(ConfirmedWrites.doubt(view(current, Views.up(1), Views.up(2)), Views.up(1)))
                .isEmpty();
        assertThat(ConfirmedWrites.doubt(view(earlier, Views.up(1), Views.up(2)), Views.up(1)))
                .isPresent();
    }

    @Test
    void writesOfThePreviousPrimaryDoNotMakeUpForThoseOfTheNewOne() {
        Checkpoint provisional = new Checkpoint(
                "run1",
                "new",
                900,
                1,
                List.of(),
                List.of(SECOND, THIRD),
                0,
                Safeguards.NONE.withPredecessor("history", List.of(id(2))));
        ObservedNode follower = replica(3, "new", 950);
        ShardView view = view(provisional, Views.down(1), Views.up(2), follower);

        assertThat(ConfirmedWrites.doubt(view, Views.up(2)))
                .contains(follower.name() + " may have acknowledged writes that it lacks");
        assertThat(ConfirmedWrites.doubt(view, follower)).isEmpty();
    }

    @Test
    void aShardWithoutACheckpointHasNoDoubts() {
        assertThat(ConfirmedWrites.doubt(Views.shard(Views.down(1), Views.up(2), Views.silent(3, false)), Views.up(2)))
                .isEmpty();
    }

    private static Checkpoint checkpoint(int minAcks, List<NodeId> members, ReplicaProcess third, int foreign) {
        return new Checkpoint(
                "run1", "history", 900, minAcks, members, List.of(SECOND, third), foreign, Safeguards.NONE);
    }

    private static ShardView view(Checkpoint checkpoint, ObservedNode primary, ObservedNode... replicas) {
        return new ShardView(
                Samples.s1().withState(ShardState.ACTIVE),
                primary,
                List.of(replicas),
                SlotSet.empty(),
                SlotSet.empty(),
                false,
                Optional.of(checkpoint),
                Views.NOTHING_COMMITTED);
    }

    private static ObservedNode replica(int number, String replicationId, long offset) {
        return Views.observed(number, ProcessState.UP, Views.with(Views.nodeState(number), replicationId, 50, offset));
    }

    /** Returns replica 3, as its agent reports it 10 s after the checkpoint. */
    private static ObservedNode absent(ProcessState process, String agentInstance, long forMillis) {
        AgentReport report = new AgentReport(
                Samples.identity(3, agentInstance),
                2,
                THIRD.agentNanos() + 10_000_000_000L,
                process,
                forMillis * 1000,
                process == ProcessState.GONE ? 0 : 10_000_000,
                NodeProblem.NONE,
                GuardStatus.NONE,
                Optional.of(Views.nodeState(3)));
        return Views.withoutDetails(
                Samples.node(3), Optional.of(report), true, false, Optional.empty(), Optional.empty());
    }
}
