package io.slotkeeper.core.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.agent.BacklogAdvice;
import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostWritesNoticesTest {
    private final FakeGroups groups = new FakeGroups();

    @BeforeEach
    void form() {
        groups.form("jobs", "a1", "a2");
    }

    @Test
    void aRecordIsANoticeUntilItIsReviewed() {
        LostWrites saved = new LostWrites(
                "a2-1", 1, 214, 87, true, List.of(), 0, new LostWrites.Successor("jobs", "", -1, 0), false);
        groups.server("a2").lostWrites = Optional.of(List.of(saved));
        groups.settle();

        assertThat(groups.overview().text()).contains("214 writes to 87 keys were not replicated; saved as a2-1.");
        assertThat(groups.overview().phase()).isEqualTo("active");
        assertThat(groups.warnings()).isEmpty();

        groups.server("a2").lostWrites = Optional.of(List.of(saved.asReviewed()));
        groups.settle();
        assertThat(groups.overview().text()).doesNotContain("a2-1");
    }

    @Test
    void aBacklogThatHoldsOneSecondOfWritesIsTooSmall() {
        FakeServer primary = groups.server("a1");
        BacklogAdvice advice = new BacklogAdvice();
        assertThat(advice.check(stateOfPrimary(), 1 << 20, 0)).isEmpty();
        primary.offset += 60L << 20;
        groups.settle();
        assertThat(advice.check(stateOfPrimary(), 4 << 20, 60_000)).isEmpty();

        primary.lostWrites = Optional.of(List.of());
        primary.advisedBacklog = advice.check(stateOfPrimary(), 1 << 20, 61_000);
        groups.settle();

        assertThat(groups.overview().text()).contains("repl-backlog-size 4mb");
    }

    private ReportedNodeState stateOfPrimary() {
        return groups.overview().nodes().get(0).reportedState().orElseThrow();
    }
}
