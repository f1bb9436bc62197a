package io.slotkeeper.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.request.RefusalCode;
import org.junit.jupiter.api.Test;

/** Tests that no group takes on a server whose next start nothing would guard. */
class UnguardedServersTest {
    private final FakeGroups groups = new FakeGroups();

    @Test
    void anAdoptionIsRefusedWithTheLinesToAdd() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a2").bootGuard = BootGuard.MISSING;
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, FakeGroups.adopt("jobs")))
                .contains("(a2)", "`min-replicas-to-write 255`", "`replicaof 127.0.0.1 0`")
                .doesNotContain("(a1)");

        groups.server("a2").bootGuard = BootGuard.IN_CONFIG_FILE;
        groups.settle();
        groups.accept(FakeGroups.adopt("jobs"));
        assertThat(groups.group("jobs").state()).isEqualTo(ShardState.ACTIVE);
    }

    @Test
    void aGroupIsNotFormed() {
        groups.start("a1", "jobs");
        groups.start("a2", "jobs").bootGuard = BootGuard.MISSING;
        groups.settle();

        assertThat(groups.state().map().shards()).isEmpty();
        assertThat(groups.overview().text()).contains("(a2) would restart without the boot guard");

        groups.server("a2").bootGuard = BootGuard.IN_CONFIG_FILE;
        groups.settle();
        assertThat(groups.members("jobs")).containsExactly("a1", "a2");
    }

    @Test
    void anEmptyServerDoesNotJoin() {
        groups.form("jobs", "a1", "a2");
        groups.start("a3", "jobs").bootGuard = BootGuard.MISSING;
        groups.settle();

        assertThat(groups.members("jobs")).containsExactly("a1", "a2");
        assertThat(groups.overview().nodes()).anyMatch(node -> node.note().contains("without the boot guard"));
    }
}
