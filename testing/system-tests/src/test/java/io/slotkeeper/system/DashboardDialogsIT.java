package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.Browser;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Maintains, releases and adopts a real cluster through the dashboard. {@code DashboardDialogsTest} in the coordinator
 * module covers the other dialogs.
 */
@OnSharedCluster
class DashboardDialogsIT {
    private static final String CLUSTER_MENU = "Cluster actions";
    private static final String SHARD_MENU = "More actions for s1";
    private static final String NODE_MENU = "Actions for ";

    @BeforeAll
    static void requireBrowser() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
    }

    @Test
    void eachActionRunsAfterOneConfirmation(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            soon().until(() -> browser.all(".shard").size() == 3);
            maintain(cluster, browser);

            choose(browser, CLUSTER_MENU, "Release the cluster");
            assertThat(confirm(browser, "Release")).contains("get back cluster-");
            soon().until(() -> browser.one("header.top").getText().contains("observe only"));
            browser.press("header.top", "Adopt");
            assertThat(confirm(browser, "Adopt")).contains("Slotkeeper is adopting the cluster.");
            soon().until(() -> browser.one("header.top").getText().contains("healthy"));
        }
    }

    private static void maintain(SystemCluster cluster, Browser browser) {
        String first = cluster.primary("s1");
        String second = cluster.replicas("s1").get(0);
        choose(browser, SHARD_MENU, "Fail over");
        soon().until(() -> browser.one("dialog").getText().contains(second + " becomes the primary of s1"));
        assertThat(browser.one("dialog .plan").getText()).contains("last heartbeat");
        assertThat(confirm(browser, "Fail over")).contains(second + " is now the primary");

        choose(browser, NODE_MENU + second, "Drain");
        confirm(browser, "Drain");
        soon().until(() -> cluster.primary("s1").equals(first));
        choose(browser, NODE_MENU + second, "Undo drain");
        soon().until(() -> !browser.all(".notice").isEmpty());

        choose(browser, SHARD_MENU, "Pause failovers");
        confirm(browser, "Pause");
        soon().until(() -> browser.one(".state").getText().contains("Failovers of s1 are paused for another 10 min"));
        browser.run("scrollTo(0, 0)");
        browser.press(".state", "Resume");
        soon().until(() -> !browser.one(".state").getText().contains("paused"));
    }

    /** Opens the menu with the given accessible name and clicks one of its items. */
    private static void choose(Browser browser, String menu, String choice) {
        soon().untilAsserted(
                        () -> browser.one("summary[aria-label='" + menu + "']").click());
        soon().untilAsserted(() -> browser.press(".choices", choice));
    }

    /** Waits for the dry run, confirms the action, and returns the result that the dialog shows. */
    private static String confirm(Browser browser, String label) {
        soon().untilAsserted(() -> browser.press("dialog", label));
        soon().until(() -> browser.one("dialog .actions").getText().equals("Close"));
        String answer = browser.one("dialog .plan").getText();
        browser.press("dialog", "Close");
        return answer;
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(SystemCluster.SOON).ignoreExceptions();
    }
}
