package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.testkit.Browser;
import io.slotkeeper.testkit.check.SlotData;
import java.time.Duration;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The dashboard of a real cluster in a real browser. {@code -Dslotkeeper.page.rounds=20} measures so many failovers, from the kill to the page.
 */
@OnSharedCluster
class DashboardIT {
    private static final int ROUNDS = Integer.getInteger("slotkeeper.page.rounds", 1);
    private static final String S1 = "[aria-label='Shard s1']";
    private static final String PRIMARY = S1 + " .node .name";
    private static final int KEYS = 400;

    /** Notes when the name of the primary changes: the wall clock in milliseconds. */
    private static final String WATCH = """
            const name = () => document.querySelector("%s").textContent;
            const before = name();
            new MutationObserver((changes, observer) => {
              if (name() === before) return;
              window.changedAt = performance.timeOrigin + performance.now();
              observer.disconnect();
            }).observe(document.querySelector("main"), {subtree: true, childList: true, characterData: true});
            window.changedAt = 0;
            """.formatted(PRIMARY);

    @BeforeAll
    static void needsABrowser() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
    }

    /** What is looked for may not be on the page yet, or be drawn again in that moment. */
    private static ConditionFactory soon() {
        return Awaitility.await().atMost(SystemCluster.SOON).ignoreExceptions();
    }

    @Test
    void aFailoverIsVisibleAtOnceAndExplained(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            for (int i = 0; i < ROUNDS; i++) {
                cluster.heal();
                String primary = cluster.primary("s1");
                soon().until(() -> browser.one(PRIMARY).getText().equals(primary));
                long since = cluster.historyEnd();
                browser.run(WATCH);

                long killed = System.currentTimeMillis();
                cluster.server(primary).kill9();
                soon().until(() -> ((Number) browser.run("return changedAt")).doubleValue() > 0);
                double shown = ((Number) browser.run("return changedAt")).doubleValue();
                System.out.printf("FIGURE page shows the new primary %.0f ms after the kill%n", shown - killed);
                assertThat(browser.one(PRIMARY).getText()).isEqualTo(cluster.primary("s1"));
                long entry = cluster.awaitHistory(since, "s1", "PRIMARY_ACTIVATED", "PRIMARY_CRASHED")
                        .path("sequence")
                        .asLong();
                soon().until(() -> !browser.all("#entry-" + entry + " .phases").isEmpty());
            }
        }
    }

    @Test
    void aSwitchoverIsAClickAndAConfirmation(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            String heir = cluster.replicas("s1").get(0);
            soon().until(() -> !browser.all(PRIMARY).isEmpty());

            browser.press(S1, "Switch over");
            assertThat(browser.one("dialog").getText()).contains("No acknowledged write is lost");
            soon().until(() -> browser.one("dialog").getText().contains(heir + " becomes the primary of s1"));
            browser.press("dialog", "Switch over");
            soon().until(() -> browser.one("dialog").getText().contains(heir + " is the primary now"));
            soon().until(() -> browser.one(PRIMARY).getText().equals(heir));
            assertThat(cluster.primary("s1")).isEqualTo(heir);
        }
    }

    @Test
    void aRebalanceIsPlannedWatchedSteeredAndAborted(SystemCluster cluster) {
        try (SlotData data = new SlotData(cluster.addresses())
                        .fill(
                                "page",
                                IntStream.range(0, KeySlot.SLOTS / KEYS)
                                        .mapToObj(i -> i * KEYS)
                                        .toList(),
                                10,
                                1);
                Browser browser = Browser.open(cluster.rest().base())) {
            soon().until(() -> !browser.all(PRIMARY).isEmpty());
            browser.one("header.top .menu summary").click();
            soon().until(() -> !browser.all("header.top .choices button").isEmpty());
            browser.press("header.top .menu", "Rebalance");
            fill(browser, "weight s1", "2");
            browser.one("dialog details summary").click();
            fill(browser, "keysPerSecond", "10");
            browser.press("dialog", "Show what would be done");
            soon().until(() -> !browser.all("dialog .plan td").isEmpty());
            assertThat(browser.one("dialog .plan").getText()).contains("Rebalance by moving 2731 slots");
            browser.press("dialog", "Rebalance");
            soon().until(() -> browser.one("dialog").getText().contains("has begun"));
            browser.press("dialog", "Close");

            soon().until(() -> browser.one(".live").getText().contains("throttled to 10"));
            browser.press(".live", "Pause");
            soon().until(() -> browser.one(".live").getText().contains("Paused: somebody asked for it."));
            browser.press(".live", "Resume");
            soon().until(() -> browser.one(".live .badge").getText().equals("running"));
            browser.press(".live", "Abort");
            browser.press("dialog", "Abort it");
            soon().until(() -> browser.all(".live").isEmpty());
            assertThat(browser.one(".ended").getText()).contains("aborted");
            assertThat(data.differences()).isEmpty();
        }
        assertThat(cluster.cli("rebalance").code()).isZero();
    }

    private static void fill(Browser browser, String field, String value) {
        browser.one("dialog input[name='" + field + "']").clear();
        browser.one("dialog input[name='" + field + "']").sendKeys(value);
    }

    /** Agents tell it beside their reports. */
    @Test
    void eachNodeTellsWhatItHasToDo(SystemCluster cluster) {
        soon().pollInterval(Duration.ofMillis(200)).untilAsserted(() -> assertThat(
                        cluster.rest().get("/v1/nodes").path("nodes"))
                .allSatisfy(node -> {
                    assertThat(node.at("/load/memoryBytes").asLong()).isPositive();
                    assertThat(node.at("/load/operationsPerSecond").isNumber()).isTrue();
                }));
        assertThat(cluster.rest().get("/v1/trends").at("/figures/memoryBytes"))
                .anySatisfy(value -> assertThat(value.asLong()).isPositive());
    }
}
