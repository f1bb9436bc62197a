package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.analysis.Views;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.LooseEnds;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.Redundancy;
import io.slotkeeper.core.protocol.Resumed;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataMemoryTest {
    private static final String HISTORY = "aaaaaaaaaaaa";

    /** The process before was at offset 900 of its history. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a dump of a clean stop,        aaaaaaaaaaaa, 901, false",
        "a dump of some time before,    aaaaaaaaaaaa, 500, true",
        "a dump of before a promotion,  bbbbbbbbbbbb, 901, true",
        "a file that names no history,  '',           -1,  false",
    })
    void knowsAProcessThatBeganWithLess(String what, String dump, long firstMissing, boolean older) {
        DataMemory memory = new DataMemory();
        memory.seen(view("run-1", HISTORY, Resumed.UNKNOWN));
        memory.seen(view("run-2", "cccccccccccc", new Resumed(dump, firstMissing)));
        assertThat(memory.isOlder("run-2")).isEqualTo(older);
        assertThat(memory.isOlder("run-3")).isFalse();
    }

    /** Redis 6.2 has no functions, and names no history in the dump of a primary. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"a file that names no history, '', -1, true", "a dump of a clean stop, aaaaaaaaaaaa, 901, false"})
    void withoutALineageOnlyTheDumpCanVouchForARestart(String what, String dump, long firstMissing, boolean older) {
        DataMemory memory = new DataMemory();
        memory.seen(view("run-1", HISTORY, Resumed.UNKNOWN));
        memory.told(new DataReport("a1", "run-1", HISTORY, Optional.empty(), 1, -1, 0, ""), 900);
        assertThat(memory.isOlder("run-1")).isFalse();

        memory.seen(view("run-2", "cccccccccccc", new Resumed(dump, firstMissing)));

        assertThat(memory.isOlder("run-2")).isEqualTo(older);
    }

    @Test
    void notesTheElectionThatMadeTheDataCount() {
        DataMemory memory = new DataMemory();
        memory.ordered(new Order.Fence(), 9);
        assertThat(memory.next(HISTORY, 5).text()).isEqualTo(HISTORY + ":5:0");
        memory.ordered(new Order.AllowSync(), 4);
        assertThat(memory.next(HISTORY, 5).text())
                .as("an order between two elections has the number of the next")
                .isEqualTo(HISTORY + ":5:3");
    }

    @Test
    void aNodeTakesNoElectionIntoItsNextShard() {
        DataMemory memory = new DataMemory();
        memory.ordered(new Order.AllowSync(), 9);
        memory.ordered(new Order.Unfence(), 11);
        memory.ordered(new Order.Retire(), 0);
        memory.ordered(new Order.AllowSync(), 2);
        assertThat(memory.next(HISTORY, 5).text()).isEqualTo(HISTORY + ":5:1");
    }

    /** Both nodes may die in the next moment, and then only the data tells whose counts. */
    @Test
    void aPrimaryThatGoesOnAfterAnotherElectionNotesThatSoon() {
        DataMemory memory = new DataMemory();
        NodeView view = view("run-1", HISTORY, Resumed.UNKNOWN);
        memory.seen(view);
        memory.told(report(memory.next(HISTORY, 5)), 900);
        assertThat(memory.isUnmarked()).isFalse();

        memory.ordered(new Order.ResumeWrites(false), 7);

        assertThat(memory.isUnmarked()).isTrue();
        assertThat(memory.isDue(view, 300_000_000)).isTrue();
        memory.told(report(memory.next(HISTORY, 5)), 900);
        assertThat(memory.isUnmarked()).isFalse();
        assertThat(memory.isDue(view, 300_000_000)).isFalse();
        assertThat(memory.next(HISTORY, 5).outlived()).isEqualTo(7);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "written to,           PRIMARY, 950, 500,  true",
        "just asked,           PRIMARY, 950, 400,  false",
        "at rest,              PRIMARY, 900, 900,  false",
        "at rest for a second, PRIMARY, 900, 1000, true",
        "a replica notes none, REPLICA, 950, 900,  false",
    })
    void writesAreNotedWithinHalfASecond(String what, NodeRole role, long offset, long millis, boolean due) {
        DataMemory memory = new DataMemory();
        memory.seen(view("run-1", HISTORY, Resumed.UNKNOWN, role, 900));
        memory.told(report(memory.next(HISTORY, 900)), 900);

        NodeView later = view("run-1", HISTORY, Resumed.UNKNOWN, role, offset);
        memory.seen(later);

        assertThat(memory.isDue(later, millis * 1_000_000)).isEqualTo(due);
    }

    /** It draws another history when its replica connects, and is asked about its data only afterwards. */
    @Test
    void aRestartedPrimarySaysSoWhateverItsHistory() {
        DataMemory memory = new DataMemory();
        memory.seen(Views.starting(Views.with(Views.view(1), "first", 50, 0)));
        assertThat(memory.restart()).contains(new EndorseRequest.Restart("first", ""));

        Lineage file = Lineage.NONE.reached(HISTORY, 900, 1);
        memory.told(new DataReport("a1", Views.view(1).runId(), "first", Optional.of(file), 1, -1, 0, ""), 0);
        memory.seen(Views.fenced(Views.with(Views.view(1), "second", 50, 0)));
        assertThat(memory.restart()).contains(new EndorseRequest.Restart("second", file.text()));

        memory.seen(Views.with(Views.view(1), "second", 50, 0));
        memory.seen(Views.fenced(Views.with(Views.view(1), "second", 50, 0)));
        assertThat(memory.restart()).as("once it has served").isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the file has its note and nothing came since,  900,  0,  0, false",
        "a write came after the note,                   900, 40, 40, true",
        "the file has an earlier note,                  500,  0,  0, true",
        "the file has a later note,                    2000, 40, 40, false",
        "the link was up again since it was asked,     2000,  0, 40, true",
    })
    void aReplicaKnowsWhetherAFileMayLackItsWrites(String what, long fileAt, long asked, long now, boolean more) {
        Lineage noted = Lineage.NONE.reached(HISTORY, 900, 1);
        long end = 900 + LineageNote.bytes(noted);
        NodeView cutOff = Views.following(2, 1, false, true);
        DataMemory memory = new DataMemory();
        memory.seen(Views.with(cutOff, HISTORY, 50, end + asked));
        memory.told(new DataReport("a2", cutOff.runId(), HISTORY, Optional.of(noted), 60, 1, 0, ""), end + asked);
        memory.seen(Views.with(cutOff, HISTORY, 50, end + now));

        String file = Lineage.NONE.reached(HISTORY, fileAt, 1).text();
        assertThat(memory.mayHoldMoreThan(new EndorseRequest.Restart("other", file)))
                .isEqualTo(more);
    }

    private static DataReport report(Lineage lineage) {
        return new DataReport("a1", "run-1", HISTORY, Optional.of(lineage), 1, -1, 0, "");
    }

    private static NodeView view(String runId, String history, Resumed resumed) {
        return view(runId, history, resumed, NodeRole.PRIMARY, 900);
    }

    private static NodeView view(String runId, String history, Resumed resumed, NodeRole role, long offset) {
        return new NodeView(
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
                LooseEnds.NONE,
                true,
                false,
                false,
                true,
                NodeConfig.DEFAULTS,
                new Redundancy(0, 0),
                resumed);
    }
}
