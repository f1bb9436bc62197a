package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.testkit.Browser;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Opens the dashboard of groups in a real browser. */
@Tag("full")
class DashboardGroupsTest {
    @Test
    void groupsHaveTheirStatesAndSentinelsButNoSlots() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
        try (RunningApi api = new RunningApi()) {
            api.operations.servers().publish("Jobs.eu", ShardState.ACTIVE, 7000, 7001);
            api.operations.servers().publish("mymaster", ShardState.OBSERVED, 7002, 7003);
            api.operations.servers().publish("old", ShardState.RELEASING, 7004, 7005);
            try (Browser browser = Browser.open(api.uri("/").toString())) {
                soon().until(() -> browser.text().contains("Groups (3)"));
                assertThat(browser.one("[aria-label='Group mymaster']").getText())
                        .contains("observed", "Adopt", FakeServers.SENTINEL)
                        .doesNotContain("Switch over");
                assertThat(browser.one("[aria-label='Group old']").getText()).contains("releasing");

                browser.one("summary[aria-label='More actions for Jobs.eu']").click();
                soon().until(() -> browser.text().contains("Release the group"));
                assertThat(browser.text().replace("Slotkeeper", "")).doesNotContainIgnoringCase("slot");

                browser.press(".choices", "Release the group");
                soon().untilAsserted(() -> assertThat(api.operations.managementRequests)
                        .contains(new ManagementRequest(ManagementAction.RELEASE, true, Optional.of("Jobs.eu"))));
            }
        }
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions();
    }
}
