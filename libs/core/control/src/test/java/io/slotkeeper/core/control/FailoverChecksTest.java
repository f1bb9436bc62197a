package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.protocol.FailoverCheck;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailoverChecksTest {
    private static final String CODE = "FAILOVER_CHECK_FAILED";

    private final FakeGroups groups = new FakeGroups();

    @Test
    void aMissingRoleCommandRefusesTheAdoption() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a2").failedChecks = Map.of(FailoverCheck.ROLE_COMMANDS, "REPLICAOF");
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, FakeGroups.adopt("jobs")))
                .contains("(a2) cannot run REPLICAOF");
    }

    @Test
    void otherFailedChecksAreAWarningUntilTheyPass() {
        groups.observe("jobs", "a1", "a2");
        groups.server("a1").failedChecks = Map.of(FailoverCheck.REPAIR_COMMANDS, "FLUSHALL", FailoverCheck.KILL, "");

        groups.accept(FakeGroups.adopt("jobs"));

        assertThat(groups.warnings().get(CODE)).contains("cannot run FLUSHALL", "cannot see or kill");
        assertThat(groups.codes()).contains(CODE);
        groups.server("a1").failedChecks = Map.of();
        groups.settle();
        assertThat(groups.warnings()).doesNotContainKey(CODE);
    }

    @Test
    void loopbackAddressesWorkOnlyOnOneHost() {
        groups.start("a2", "jobs").replicaOf(groups.start("a1", "jobs").withKeys(100));
        groups.server("a2").announcedHost = "127.0.0.1";
        groups.server("a1").agentHost = "10.0.0.1";
        groups.server("a2").agentHost = "10.0.0.1";
        groups.settle();
        assertThat(groups.warnings()).doesNotContainKey(CODE);

        groups.server("a2").agentHost = "10.0.0.2";
        groups.settle();

        assertThat(groups.refuse(RefusalCode.ADOPTION_REFUSED, FakeGroups.adopt("jobs")))
                .contains("127.0.0.1", "--announce");
    }
}
