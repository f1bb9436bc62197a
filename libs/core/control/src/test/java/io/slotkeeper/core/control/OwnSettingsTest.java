package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.fixture.FakeServer;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnSettingsTest {
    private static final String GROUP = "jobs";
    private static final OwnSettings WRITABLE = new OwnSettings(new TreeMap<>(Map.of("replica-read-only", "no")));

    private final FakeGroups groups = new FakeGroups();
    private FakeServer replica;

    @BeforeEach
    void observe() {
        groups.observe(GROUP, "a1", "a2");
        replica = groups.server("a2");
        report(WRITABLE);
    }

    @Test
    void theDryRunAndTheHistoryShowTheChange() {
        String change = "10.0.0.1:7002 gets replica-read-only yes (now no)";
        assertThat(groups.accept(new ManagementRequest(ManagementAction.ADOPT, true, Optional.of(GROUP)))
                        .toString())
                .contains(change);

        groups.accept(FakeGroups.adopt(GROUP));

        assertThat(groups.state().history())
                .filteredOn(entry -> entry.code().equals("SETTINGS_REPLACED"))
                .singleElement()
                .satisfies(entry -> assertThat(entry.text()).contains(change));
    }

    @Test
    void aReleaseRestoresWhatTheAgentHasForgottenButNotTheValuesOfAnEarlierAdoption() {
        groups.accept(FakeGroups.adopt(GROUP));
        report(OwnSettings.NONE);
        groups.accept(FakeGroups.release(GROUP));
        assertThat(lastRelease(replica).ownSettings()).contains(WRITABLE);

        groups.accept(FakeGroups.adopt(GROUP));
        groups.accept(FakeGroups.release(GROUP));
        assertThat(lastRelease(replica).settings()).doesNotContainKey("replica-read-only");
    }

    private void report(OwnSettings own) {
        replica.ownSettings = own;
        groups.settle();
    }

    private static AgentCommand.Release lastRelease(FakeServer server) {
        return server.commands.stream()
                .filter(AgentCommand.Release.class::isInstance)
                .map(AgentCommand.Release.class::cast)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }
}
