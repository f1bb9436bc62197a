package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeclaredTest {
    private static final String LIMIT = "setting:maxclients";

    private final Declared all = Declared.NONE
            .with(LIMIT, Optional.of("1"))
            .with(Declared.inGroup("a", LIMIT), Optional.of("2"))
            .with(Declared.inGroup("a.b", "user:x"), Optional.of("on"));

    @Test
    void aGroupGetsTheCommonEntriesAndItsOwn() {
        assertThat(all.ofGroup("a").values()).isEqualTo(Map.of(LIMIT, "2"));
        assertThat(all.ofGroup("a.b").values()).isEqualTo(Map.of(LIMIT, "1", "user:x", "on"));
    }

    @Test
    void aChangeInOneGroupKeepsTheRevisionOfTheOthers() {
        Declared next = all.with(Declared.inGroup("a", LIMIT), Optional.of("3"));

        assertThat(next.ofGroup("a.b")).isEqualTo(all.ofGroup("a.b"));
        assertThat(next.ofGroup("a").revision()).isNotEqualTo(all.ofGroup("a").revision());
    }

    @Test
    void aRemovedGroupLeavesNoEntryForASuccessorOfItsName() {
        assertThat(all.afterRemovalOf("a").ofGroup("a").values()).isEqualTo(Map.of(LIMIT, "1"));
        assertThat(all.afterRemovalOf("c")).isSameAs(all);
    }
}
