package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.Browser;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A cluster is maintained, handed back and adopted by clicks alone. What else can be clicked is tested with the coordinator. */
@OnSharedCluster
class DashboardDialogsIT {
    private static final String CLUSTER = "What can be done to the cluster";
    private static final String SHARD = "More for s1";
    private static final String NODE = "What can be done to ";

    @BeforeAll
    static void needsABrowser() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
    }

    @Test
    void everythingIsAskedOnceAndDone(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            soon().until(() -> browser.all(".shard").size() == 3);
            maintain(cluster, browser);

            choose(browser, CLUSTER, "Hand the cluster back");
            assertThat(confirm(browser, "Hand it back")).contains("get back cluster-");
            soon().until(() -> browser.one("header.top").getText().contains("observed only"));
            browser.press("header.top", "Adopt");
            assertThat(confirm(browser, "Adopt it")).contains("Slotkeeper takes over now.");
            soon().until(() -> browser.one("header.top").getText().contains("all well"));
        }
    }

    private static void maintain(SystemCluster cluster, Browser browser) {
        String first = cluster.primary("s1");
        String second = cluster.replicas("s1").get(0);
        choose(browser, SHARD, "Fail over");
        soon().until(() -> browser.one("dialog").getText().contains(second + " becomes the primary of s1"));
        assertThat(confirm(browser, "Fail over")).contains(second + " is the primary now");

        choose(browser, NODE + second, "Drain it");
        confirm(browser, "Drain it");
        soon().until(() -> cluster.primary("s1").equals(first));
        choose(browser, NODE + second, "Undo the drain");
        soon().until(() -> !browser.all(".notice").isEmpty());

        choose(browser, SHARD, "Pause its failovers");
        confirm(browser, "Pause");
        soon().until(() -> browser.one(".state").getText().contains("Failovers of s1 are paused for 10 min"));
        browser.run("scrollTo(0, 0)");
        browser.press(".state", "Resume");
        soon().until(() -> !browser.one(".state").getText().contains("paused"));
    }

    /** By the name that a screen reader tells. */
    private static void choose(Browser browser, String menu, String choice) {
        soon().untilAsserted(
                        () -> browser.one("summary[aria-label='" + menu + "']").click());
        soon().untilAsserted(() -> browser.press(".choices", choice));
    }

    /** Waits for the plan, agrees, and returns what came of it. */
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
