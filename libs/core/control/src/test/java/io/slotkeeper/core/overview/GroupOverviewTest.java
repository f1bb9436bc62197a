package io.slotkeeper.core.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.ReasonCodes;
import io.slotkeeper.core.raftlog.Severity;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the status of groups. */
class GroupOverviewTest {
    private final FakeGroups groups = new FakeGroups();

    @Test
    void healthyGroupsHaveNoWarningsAlthoughTheyDifferFromEachOther() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        for (String agent : List.of("b1", "b2")) {
            groups.server(agent).release = "Valkey 9.1.0";
            groups.server(agent).users = Map.of("app", "12");
        }
        groups.settle();

        assertThat(groups.overview().ready()).isTrue();
        assertThat(groups.overview().phase()).isEqualTo("active");
        assertThat(groups.overview().text()).isEqualTo("All 2 groups are serving clients.");
        assertThat(groups.state().history())
                .extracting(entry -> ReasonCodes.severityOf(entry.code()))
                .containsOnly(Severity.ROUTINE);
    }

    @Test
    void differencesWithinAGroupAreWarnings() {
        groups.form("jobs", "a1", "a2");
        groups.server("a2").release = "Redis 8.8.0";
        groups.server("a2").users = Map.of("app", "12");
        groups.settle();

        assertThat(groups.warnings()).containsOnlyKeys("USERS_DIFFER", "MIXED_VERSIONS");
        assertThat(groups.overview().text()).contains("jobs: ACL users differ").doesNotContain("slot ", "shard");
    }

    @Test
    void aMissingBootGuardNamesTheArguments() {
        groups.form("jobs", "a1", "a2");
        groups.server("a2").bootGuard = BootGuard.MISSING;
        groups.settle();

        assertThat(groups.warnings().get("BOOT_GUARD_MISSING"))
                .contains("(a2)", "--replicaof 127.0.0.1 0")
                .contains("--min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay 999999999");
    }

    @Test
    void anObservedGroupIsHealthyAndSaysHowToAdoptIt() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a1").sentinels = List.of("10.0.0.9:26379");
        groups.server("a1").bootGuard = BootGuard.MISSING;
        groups.server("a2").primaryHost = "redis.example";
        groups.settle();

        assertThat(groups.overview().ready()).isTrue();
        assertThat(groups.overview().phase()).isEqualTo("observing");
        assertThat(groups.overview().shards().get(0).findings()).isEmpty();
        assertThat(groups.warnings()).isEmpty();
        assertThat(groups.overview().text()).contains("not managed", "adopt --group jobs --sentinel 10.0.0.9:26379");
        assertThat(groups.overview().nodes().get(0).sentinels()).containsExactly("10.0.0.9:26379");

        groups.form("cache", "b1", "b2");
        assertThat(groups.overview().phase()).isEqualTo("active");
    }

    @Test
    void aSentinelMakesAManagedGroupUnhealthy() {
        groups.form("jobs", "a1", "a2");
        groups.server("a2").sentinels = List.of("10.0.0.9:26379");
        groups.settle();

        assertThat(groups.overview().phase()).isEqualTo("degraded");
        assertThat(groups.overview().shards().get(0).findings())
                .extracting(ShardStatus.Finding::code)
                .containsExactly("FOREIGN_SENTINEL");
        assertThat(groups.state().history())
                .filteredOn(entry -> entry.code().equals("FOREIGN_SENTINEL"))
                .extracting(HistoryEntry::shard)
                .containsExactly("jobs");
    }

    @Test
    void replicasWithoutAnAgentAreWarnings() {
        groups.form("jobs", "a1", "a2");
        groups.server("a1").replicasWithoutAgent = 1;
        groups.server("a2").replicasWithoutAgent = 1;
        groups.settle();

        assertThat(groups.warnings()).containsOnlyKeys("REPLICA_WITHOUT_AGENT", "CHAINED_REPLICA");
    }

    @Test
    void groupsOutsideTheMapExplainWhy() {
        groups.start("a1", "few");
        groups.start("b1", "twice").withKeys(1);
        groups.start("b2", "twice").withKeys(2);
        FakeServer withoutAgent = groups.start("c1", "headless").withKeys(3);
        withoutAgent.agentRunning = false;
        groups.start("c2", "headless").replicaOf(withoutAgent);
        groups.settle();

        assertThat(groups.overview().ready()).isFalse();
        assertThat(groups.overview().phase()).isEqualTo("gathering");
        assertThat(groups.overview().text())
                .contains(
                        "Group few is not formed yet: 1 of 2 servers", "it has 2 primaries", "runs beside its primary")
                .doesNotContain("shard");
        assertThat(groups.warnings()).containsOnlyKeys("GROUP_CONFLICT");
    }

    @Test
    void aSecondDataSetInAnObservedGroupIsAConflict() {
        groups.observe("jobs", "a1", "a2");
        groups.start("a3", "jobs").withKeys(5);
        groups.settle();

        assertThat(groups.warnings().get("GROUP_CONFLICT")).contains("(a3)").doesNotContain("(a2)");
    }

    @Test
    void mixedModesAreReportedBeforeAndAfterTheGroupForms() {
        groups.start("a1", "jobs");
        groups.start("a2", "").clusterEnabled = true;
        groups.settle();
        assertThat(groups.warnings().get("MIXED_MODES")).contains("(a2)");

        groups.start("a3", "jobs");
        groups.settle();
        assertThat(groups.members("jobs")).containsExactly("a1", "a3");
        assertThat(groups.warnings()).containsOnlyKeys("MIXED_MODES");
    }

    @Test
    void aLostGroupIsDescribedWithoutSlots() {
        groups.form("jobs", "a1", "a2");
        Stream.of("a2", "a1").forEach(agent -> groups.server(agent).running = false);
        groups.advance(15_000);

        assertThat(groups.overview().ready()).isFalse();
        assertThat(groups.overview().text()).contains("restore --group jobs").doesNotContain("slots", "shard");
    }
}
