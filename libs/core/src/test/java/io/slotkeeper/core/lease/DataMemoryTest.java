package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.analysis.Views;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReplicationHistory;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataMemoryTest {
    private static final String HISTORY = "aaaaaaaaaaaa";

    /** The previous process had reached offset 900 of its history. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the RDB of a clean shutdown,    aaaaaaaaaaaa, 901, false",
        "an older RDB,                   aaaaaaaaaaaa, 500, true",
        "an RDB from before a promotion, bbbbbbbbbbbb, 901, true",
        "a file with no replication ID,  '',           -1,  false",
    })
    void knowsAProcessThatBeganWithLess(String what, String dump, long firstMissing, boolean older) {
        DataTracker memory = new DataTracker();
        memory.onProbe(view("run-1", HISTORY, ResumePoint.UNKNOWN));
        memory.onProbe(view("run-2", "cccccccccccc", new ResumePoint(dump, firstMissing)));
        assertThat(memory.mayHaveLostData("run-2")).isEqualTo(older);
        assertThat(memory.mayHaveLostData("run-3")).isFalse();
    }

    /** Redis 6.2 has no functions, and it stores no replication ID in the RDB of a primary. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"a file with no replication ID, '', -1, true", "the RDB of a clean shutdown, aaaaaaaaaaaa, 901, false"})
    void withoutALineageOnlyTheDumpCanVouchForARestart(String what, String dump, long firstMissing, boolean older) {
        DataTracker memory = new DataTracker();
        memory.onProbe(view("run-1", HISTORY, ResumePoint.UNKNOWN));
        memory.onDataRead(new DataReport("a1", "run-1", HISTORY, Optional.empty(), 1, -1, 0, ""), 900);
        assertThat(memory.mayHaveLostData("run-1")).isFalse();

        memory.onProbe(view("run-2", "cccccccccccc", new ResumePoint(dump, firstMissing)));

        assertThat(memory.mayHaveLostData("run-2")).isEqualTo(older);
    }

    @Test
    void notesTheElectionThatMadeTheDataCount() {
        DataTracker memory = new DataTracker();
        memory.onCommand(new AgentCommand.Fence(), 9);
        assertThat(memory.nextHistory(HISTORY, 5).text()).isEqualTo(HISTORY + ":5:0");
        memory.onCommand(new AgentCommand.AllowSync(), 4);
        assertThat(memory.nextHistory(HISTORY, 5).text())
                .as("a command between two elections carries the epoch of the next election")
                .isEqualTo(HISTORY + ":5:3");
    }

    @Test
    void aNodeTakesNoElectionIntoItsNextShard() {
        DataTracker memory = new DataTracker();
        memory.onCommand(new AgentCommand.AllowSync(), 9);
        memory.onCommand(new AgentCommand.Unfence(), 11);
        memory.onCommand(new AgentCommand.Retire(), 0);
        memory.onCommand(new AgentCommand.AllowSync(), 2);
        assertThat(memory.nextHistory(HISTORY, 5).text()).isEqualTo(HISTORY + ":5:1");
    }

    /** Both nodes may crash at any moment. After that, only the data shows which node's data is authoritative. */
    @Test
    void aPrimaryThatGoesOnAfterAnotherElectionNotesThatSoon() {
        DataTracker memory = new DataTracker();
        ReportedNodeState view = view("run-1", HISTORY, ResumePoint.UNKNOWN);
        memory.onProbe(view);
        memory.onDataRead(report(memory.nextHistory(HISTORY, 5)), 900);
        assertThat(memory.isUnmarked()).isFalse();

        memory.onCommand(new AgentCommand.ResumeWrites(false), 7);

        assertThat(memory.isUnmarked()).isTrue();
        assertThat(memory.isDue(view, 300_000_000)).isTrue();
        memory.onDataRead(report(memory.nextHistory(HISTORY, 5)), 900);
        assertThat(memory.isUnmarked()).isFalse();
        assertThat(memory.isDue(view, 300_000_000)).isFalse();
        assertThat(memory.nextHistory(HISTORY, 5).survivedElection()).isEqualTo(7);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "after a write,        PRIMARY, 950, 500,  true",
        "read recently,        PRIMARY, 950, 400,  false",
        "idle,                 PRIMARY, 900, 900,  false",
        "idle for a second,    PRIMARY, 900, 1000, true",
        "on a replica,         REPLICA, 950, 900,  false",
    })
    void writesAreNotedWithinHalfASecond(String what, NodeRole role, long offset, long millis, boolean due) {
        DataTracker memory = new DataTracker();
        memory.onProbe(view("run-1", HISTORY, ResumePoint.UNKNOWN, role, 900));
        memory.onDataRead(report(memory.nextHistory(HISTORY, 900)), 900);

        ReportedNodeState later = view("run-1", HISTORY, ResumePoint.UNKNOWN, role, offset);
        memory.onProbe(later);

        assertThat(memory.isDue(later, millis * 1_000_000)).isEqualTo(due);
    }

    /**
     * The primary generates a new replication ID when its replica connects, and the agent reads its data only
     * afterwards.
     */
    @Test
    void aRestartedPrimarySaysSoWhateverItsHistory() {
        DataTracker memory = new DataTracker();
        memory.onProbe(Views.starting(Views.with(Views.view(1), "first", 50, 0)));
        assertThat(memory.restart()).contains(new PeerLeaseRequest.Restart("first", ""));

        ReplicationHistory file = ReplicationHistory.NONE.advancedTo(HISTORY, 900, 1);
        memory.onDataRead(new DataReport("a1", Views.view(1).runId(), "first", Optional.of(file), 1, -1, 0, ""), 0);
        memory.onProbe(Views.fenced(Views.with(Views.view(1), "second", 50, 0)));
        assertThat(memory.restart()).contains(new PeerLeaseRequest.Restart("second", file.text()));

        memory.onProbe(Views.with(Views.view(1), "second", 50, 0));
        memory.onProbe(Views.fenced(Views.with(Views.view(1), "second", 50, 0)));
        assertThat(memory.restart()).as("after the primary has served clients").isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the file has the marker and no write followed, 900,  0,  0, false",
        "a write followed the marker,                   900, 40, 40, true",
        "the file has an older marker,                   500,  0,  0, true",
        "the file has a newer marker,                   2000, 40, 40, false",
        "the link was up again after the last read,    2000,  0, 40, true",
    })
    void aReplicaKnowsWhetherAFileMayLackItsWrites(String what, long fileAt, long asked, long now, boolean more) {
        ReplicationHistory noted = ReplicationHistory.NONE.advancedTo(HISTORY, 900, 1);
        long end = 900 + HistoryMarker.bytes(noted);
        ReportedNodeState cutOff = Views.following(2, 1, false, true);
        DataTracker memory = new DataTracker();
        memory.onProbe(Views.with(cutOff, HISTORY, 50, end + asked));
        memory.onDataRead(new DataReport("a2", cutOff.runId(), HISTORY, Optional.of(noted), 60, 1, 0, ""), end + asked);
        memory.onProbe(Views.with(cutOff, HISTORY, 50, end + now));

        String file = ReplicationHistory.NONE.advancedTo(HISTORY, fileAt, 1).text();
        assertThat(memory.mayHoldMoreThan(new PeerLeaseRequest.Restart("other", file)))
                .isEqualTo(more);
    }

    private static DataReport report(ReplicationHistory history) {
        return new DataReport("a1", "run-1", HISTORY, Optional.of(history), 1, -1, 0, "");
    }

    private static ReportedNodeState view(String runId, String history, ResumePoint resumed) {
        return view(runId, history, resumed, NodeRole.PRIMARY, 900);
    }

    private static ReportedNodeState view(String runId, String history, ResumePoint resumed, NodeRole role, long offset) {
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
