package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.options.DisposableData;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.options.ShardLoss;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.Grouping;
import io.slotkeeper.core.request.MaintenanceRequest.ReportBackup;
import io.slotkeeper.core.request.MaintenanceRequest.ReportBackup.Outcome;
import io.slotkeeper.core.request.RefusalCode;
import org.junit.jupiter.api.Test;

class BackupReportTest {
    private static final long MAX_AGE_MILLIS = 60_000;
    private static final String OVERDUE = "BACKUP_OVERDUE";

    private final FakeGroups groups = new FakeGroups(options -> options.withPolicies(new Policies(
            WriteSafety.LEASE,
            ShardLoss.waiting(),
            ForeignChangePolicy.REVERT,
            SparePolicy.WAIT,
            Grouping.SPREAD,
            false,
            MAX_AGE_MILLIS,
            DisposableData.NONE)));

    @Test
    void onlyAGoodBackupOfTheSameGroupEndsTheWarning() {
        groups.form("jobs", "a1", "a2");
        groups.form("cache", "b1", "b2");
        assertThat(groups.warnings()).doesNotContainKey(OVERDUE);
        groups.advance(MAX_AGE_MILLIS);

        groups.accept(new ReportBackup("cache", Outcome.GOOD, 0, ""));
        groups.accept(new ReportBackup("jobs", Outcome.SUSPECT, 0, "It has\nno keys."));
        groups.accept(new ReportBackup("jobs", Outcome.FAILED, 0, ""));

        assertThat(groups.warnings().get(OVERDUE))
                .contains("No good backup of group jobs")
                .doesNotContain("cache");
        assertThat(groups.codes()).contains(OVERDUE, "BACKUP_SUSPECT", "BACKUP_FAILED");
        groups.accept(new ReportBackup("jobs", Outcome.GOOD, 0, ""));
        assertThat(groups.warnings()).doesNotContainKey(OVERDUE);
    }

    @Test
    void theAgeCountsFromTheStartOfTheBackup() {
        groups.form("jobs", "a1", "a2");

        groups.accept(new ReportBackup("jobs", Outcome.GOOD, MAX_AGE_MILLIS, ""));

        assertThat(groups.warnings().get(OVERDUE)).startsWith("The newest good backup of group jobs is from");
    }

    @Test
    void aReportMustNameAnExistingGroup() {
        groups.form("jobs", "a1", "a2");

        groups.refuse(RefusalCode.UNKNOWN_SHARD, new ReportBackup("", Outcome.GOOD, 0, ""));
        groups.refuse(RefusalCode.UNKNOWN_SHARD, new ReportBackup("other", Outcome.GOOD, 0, ""));
        assertThat(groups.state().maintenance().goodBackups()).isEmpty();
    }
}
