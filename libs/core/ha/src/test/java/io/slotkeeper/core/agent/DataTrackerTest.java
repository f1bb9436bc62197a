package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.diagnosis.Views;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataTrackerTest {
    private static final String HISTORY = "aaaaaaaaaaaa";

    /** The previous process had reached offset 900 of its history. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the RDB of a clean shutdown,    aaaaaaaaaaaa, 901, false",
        "an older RDB,                   aaaaaaaaaaaa, 500, true",
        "an RDB from before a promotion, bbbbbbbbbbbb, 901, true",
        "a file with no replication ID,  '',           -1,  false",
    })
    void detectsAProcessThatRestartedWithOlderData(
            String description, String rdbHistory, long firstMissing, boolean older) {
        DataTracker tracker = new DataTracker();
        tracker.onProbe(nodeState("run-1", HISTORY, ResumePoint.UNKNOWN));
        tracker.onProbe(nodeState("run-2", "cccccccccccc", new ResumePoint(rdbHistory, firstMissing)));
        assertThat(tracker.mayHaveLostData("run-2")).isEqualTo(older);
        assertThat(tracker.mayHaveLostData("run-3")).isFalse();
    }

    /** Redis 6.2 has no functions, and it stores no replication ID in the RDB of a primary. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"a file with no replication ID, '', -1, true", "the RDB of a clean shutdown, aaaaaaaaaaaa, 901, false"})
    void withoutAReplicationHistoryOnlyTheRdbCanVerifyARestart(
            String description, String rdbHistory, long firstMissing, boolean older) {
        DataTracker tracker = new DataTracker();
        tracker.onProbe(nodeState("run-1", HISTORY, ResumePoint.UNKNOWN));
        tracker.onDataRead(new DataReport("a1", "run-1", HISTORY, Optional.empty(), 1, -1, 0, ""), 900);
        assertThat(tracker.mayHaveLostData("run-1")).isFalse();

        tracker.onProbe(nodeState("run-2", "cccccccccccc", new ResumePoint(rdbHistory, firstMissing)));

        assertThat(tracker.mayHaveLostData("run-2")).isEqualTo(older);
    }

    @Test
    void recordsTheElectionThatMadeTheDataAuthoritative() {
        DataTracker tracker = new DataTracker();
        tracker.onCommand(new AgentCommand.Fence(), 9);
        assertThat(tracker.nextHistory(HISTORY, 5).text()).isEqualTo(HISTORY + ":5:0");
        tracker.onCommand(new AgentCommand.AllowSync(), 4);
        assertThat(tracker.nextHistory(HISTORY, 5).text())
                .as("a command between two elections carries the epoch of the next election")
                .isEqualTo(HISTORY + ":5:3");
    }

    @Test
    void aRetiredNodeForgetsItsElections() {
        DataTracker tracker = new DataTracker();
        tracker.onCommand(new AgentCommand.AllowSync(), 9);
        tracker.onCommand(new AgentCommand.Unfence(), 11);
        tracker.onCommand(new AgentCommand.Retire(), 0);
        tracker.onCommand(new AgentCommand.AllowSync(), 2);
        assertThat(tracker.nextHistory(HISTORY, 5).text()).isEqualTo(HISTORY + ":5:1");
    }

    /** Both nodes may crash at any moment. After that, only the data shows which node's data is authoritative. */
    @Test
    void aPrimaryThatSurvivesAnElectionWritesAMarkerSoon() {
        DataTracker tracker = new DataTracker();
        ReportedNodeState nodeState = nodeState("run-1", HISTORY, ResumePoint.UNKNOWN);
        tracker.onProbe(nodeState);
        tracker.onDataRead(report(tracker.nextHistory(HISTORY, 5)), 900);
        assertThat(tracker.isUnmarked()).isFalse();

        tracker.onCommand(new AgentCommand.ResumeWrites(false), 7);

        assertThat(tracker.isUnmarked()).isTrue();
        assertThat(tracker.isDue(nodeState, 300_000_000)).isTrue();
        tracker.onDataRead(report(tracker.nextHistory(HISTORY, 5)), 900);
        assertThat(tracker.isUnmarked()).isFalse();
        assertThat(tracker.isDue(nodeState, 300_000_000)).isFalse();
        assertThat(tracker.nextHistory(HISTORY, 5).survivedElection()).isEqualTo(7);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "after a write,        PRIMARY, 950, 500,  true",
        "read recently,        PRIMARY, 950, 400,  false",
        "idle,                 PRIMARY, 900, 900,  false",
        "idle for a second,    PRIMARY, 900, 1000, true",
        "on a replica,         REPLICA, 950, 900,  false",
    })
    void aMarkerFollowsAWriteWithinHalfASecond(
            String description, NodeRole role, long offset, long millis, boolean due) {
        DataTracker tracker = new DataTracker();
        tracker.onProbe(nodeState("run-1", HISTORY, ResumePoint.UNKNOWN, role, 900));
        tracker.onDataRead(report(tracker.nextHistory(HISTORY, 900)), 900);

        ReportedNodeState later = nodeState("run-1", HISTORY, ResumePoint.UNKNOWN, role, offset);
        tracker.onProbe(later);

        assertThat(tracker.isDue(later, millis * 1_000_000)).isEqualTo(due);
    }

    /**
     * The primary generates a new replication ID when its replica connects, and the agent reads its data only
     * afterwards.
     */
    @Test
    void aRestartIsReportedEvenIfTheReplicationIdChanges() {
        DataTracker tracker = new DataTracker();
        tracker.onProbe(Views.starting(Views.with(Views.nodeState(1), "first", 50, 0)));
        assertThat(tracker.restart()).contains(new PeerLeaseRequest.Restart("first", ""));

        ReplicationHistory file = ReplicationHistory.NONE.advancedTo(HISTORY, 900, 1);
        tracker.onDataRead(
                new DataReport("a1", Views.nodeState(1).runId(), "first", Optional.of(file), 1, -1, 0, ""), 0);
        tracker.onProbe(Views.fenced(Views.with(Views.nodeState(1), "second", 50, 0)));
        assertThat(tracker.restart()).contains(new PeerLeaseRequest.Restart("second", file.text()));

        tracker.onProbe(Views.with(Views.nodeState(1), "second", 50, 0));
        tracker.onProbe(Views.fenced(Views.with(Views.nodeState(1), "second", 50, 0)));
        assertThat(tracker.restart()).as("after the primary has served clients").isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the file has the marker and no write followed, 900,  0,  0, false",
        "a write followed the marker,                   900, 40, 40, true",
        "the file has an older marker,                   500,  0,  0, true",
        "the file has a newer marker,                   2000, 40, 40, false",
        "the link was up again after the last read,    2000,  0, 40, true",
    })
    void aReplicaKnowsWhetherAFileMayLackItsWrites(
            String description, long fileAt, long bytesAtRead, long now, boolean more) {
        ReplicationHistory marked = ReplicationHistory.NONE.advancedTo(HISTORY, 900, 1);
        long end = 900 + HistoryMarker.bytes(marked);
        ReportedNodeState cutOff = Views.following(2, 1, false, true);
        DataTracker tracker = new DataTracker();
        tracker.onProbe(Views.with(cutOff, HISTORY, 50, end + bytesAtRead));
        tracker.onDataRead(
                new DataReport("a2", cutOff.runId(), HISTORY, Optional.of(marked), 60, 1, 0, ""), end + bytesAtRead);
        tracker.onProbe(Views.with(cutOff, HISTORY, 50, end + now));

        String file = ReplicationHistory.NONE.advancedTo(HISTORY, fileAt, 1).text();
        assertThat(tracker.mayHoldMoreThan(new PeerLeaseRequest.Restart("other", file)))
                .isEqualTo(more);
    }

    private static DataReport report(ReplicationHistory history) {
        return new DataReport("a1", "run-1", HISTORY, Optional.of(history), 1, -1, 0, "");
    }

    private static ReportedNodeState nodeState(String runId, String history, ResumePoint resumed) {
        return nodeState(runId, history, resumed, NodeRole.PRIMARY, 900);
    }

    private static ReportedNodeState nodeState(
            String runId, String history, ResumePoint resumed, NodeRole role, long offset) {
        return new ReportedNodeState(
                new NodeId("0".repeat(39) + "1"),
                runId,
                "7.0.15",
                role,
                Optional.empty(),
                history,
                offset,
                role == NodeRole.REPLICA,
                role == NodeRole.REPLICA,
                50,
                1,
                SlotSet.all(),
                0,
                2,
                TopologyAnomalies.NONE,
                true,
                false,
                false,
                true,
                NodeConfig.DEFAULTS,
                new ReplicaRequirement(0, 0),
                resumed);
    }
}
