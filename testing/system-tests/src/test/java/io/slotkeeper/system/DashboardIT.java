package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.testkit.Browser;
import io.slotkeeper.testkit.check.SlotData;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the dashboard of a real cluster in a real browser. With {@code -Dslotkeeper.page.rounds=20}, the failover test
 * measures 20 times how long the dashboard takes to show the new primary after a kill.
 */
@OnSharedCluster
class DashboardIT {
    private static final int ROUNDS = Integer.getInteger("slotkeeper.page.rounds", 1);
    private static final String S1 = "[aria-label='Shard s1']";
    private static final String PRIMARY = S1 + " .node .name";
    private static final int KEYS = 400;

    /** Records the wall-clock time, in milliseconds, at which the displayed primary changes. */
    private static final String WATCH_PRIMARY = """
            const name = () => document.querySelector("%s").textContent;
            const before = name();
            new MutationObserver((changes, observer) => {
              if (name() === before) return;
              window.changedAt = performance.timeOrigin + performance.now();
              observer.disconnect();
            }).observe(document.querySelector("main"), {subtree: true, childList: true, characterData: true});
            window.changedAt = 0;
            """.formatted(PRIMARY);

    /** Returns the visible texts that overlap another text, or that extend beyond the viewport. */
    private static final String FIND_COLLISIONS = """
            const boxes = [];
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
              const node = texts.currentNode;
              if (!node.data.trim() || !node.parentElement.checkVisibility()) continue;
              const range = document.createRange();
              range.selectNode(node);
              for (const box of range.getClientRects()) boxes.push({text: node.data, box});
            }
            const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
              && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
            return boxes
              .filter((a) => a.box.right > document.documentElement.clientWidth
                || boxes.some((b) => a !== b && overlap(a.box, b.box)))
              .map(({text}) => text);
            """;

    @BeforeAll
    static void requireBrowser() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
    }

    /** Ignores exceptions, because an element may not exist yet or may be re-rendered while it is read. */
    private static ConditionFactory soon() {
        return Awaitility.await().atMost(SystemCluster.SOON).ignoreExceptions();
    }

    @Test
    void aFailoverIsShownWithItsPhasesSeverityAndEstimatedLoss(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            for (int i = 0; i < ROUNDS; i++) {
                cluster.heal();
                String primary = cluster.primary("s1");
                soon().until(() -> browser.one(PRIMARY).getText().equals(primary));
                long since = cluster.historyEnd();
                browser.run(WATCH_PRIMARY);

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
                assertThat(browser.one("#entry-" + entry).getText()).contains("critical", "lost writes: ", " in total");
            }
        }
    }

    @Test
    void aSwitchoverTakesOneClickAndOneConfirmation(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            String replica = cluster.replicas("s1").get(0);
            soon().until(() -> !browser.all(PRIMARY).isEmpty());

            browser.press(S1, "Switch over");
            assertThat(browser.one("dialog").getText()).contains("No acknowledged write is lost");
            soon().until(() -> browser.one("dialog").getText().contains(replica + " becomes the primary of s1"));
            browser.press("dialog", "Switch over");
            soon().until(() -> browser.one("dialog").getText().contains(replica + " is now the primary"));
            soon().until(() -> browser.one(PRIMARY).getText().equals(replica));
            assertThat(cluster.primary("s1")).isEqualTo(replica);
        }
    }

    @Test
    void aRebalanceCanBePreviewedPausedResumedAndAborted(SystemCluster cluster) {
        try (SlotData data = cluster.slotData()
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
            browser.press("dialog", "Preview");
            soon().until(() -> !browser.all("dialog .plan td").isEmpty());
            assertThat(browser.one("dialog .plan").getText()).contains("Rebalance by moving 2731 slots");
            browser.press("dialog", "Rebalance");
            soon().until(() -> browser.one("dialog").getText().contains("has started"));
            browser.press("dialog", "Close");

            soon().until(() -> browser.one(".live").getText().contains("throttled to 10"));
            browser.press(".live", "Pause");
            soon().until(() -> browser.one(".live").getText().contains("Paused: the operator paused it."));
            browser.press(".live", "Resume");
            soon().until(() -> browser.one(".live .badge").getText().equals("running"));
            browser.press(".live", "Abort");
            browser.press("dialog", "Abort");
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

    @Test
    void theHeaderAndTheTabIdentifyTheCluster(SystemCluster cluster) {
        JsonNode status = cluster.rest().get("/v1/status");
        String name = status.path("clusterName")
                .asText(status.path("clusterId").asText().substring(0, 8));
        try (Browser browser = Browser.open(cluster.rest().base())) {
            soon().until(() -> browser.one("header.top .cluster").getText().equals(name));
            assertThat((String) browser.run("return document.title")).endsWith(name + " · Slotkeeper");
        }
    }

    @Test
    void routineEventsAreFoldedUntilTheyAreExpandedOrLinked(SystemCluster cluster) {
        JsonNode first = cluster.rest().get("/v1/history?limit=1000").at("/history/0");
        assertThat(first.path("severity").asText()).isEqualTo("routine");
        String entry = "#entry-" + first.path("sequence").asLong();
        try (Browser browser = Browser.open(cluster.rest().base())) {
            soon().until(() -> !browser.all(".history button, .entry").isEmpty());
            assertThat(browser.all(".entry .badge"))
                    .noneMatch(badge -> badge.getText().equals("routine"));

            browser.run("location.hash = '" + entry + "'");
            soon().until(() -> browser.one(entry + ".marked .badge").getText().equals("routine"));
            browser.one(".history > .routine:last-child button").sendKeys(Browser.ENTER);
            soon().until(() -> browser.all(entry).isEmpty());
            browser.type(Browser.ENTER);
            soon().until(() -> !browser.all(entry).isEmpty());
        }
    }

    /** The dashboard parses {@code docs/troubleshooting.md}, so this test fails if the format of that page changes. */
    @Test
    void aReasonCodeOpensItsTroubleshootingEntry(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            soon().untilAsserted(() -> browser.one("select[aria-label='All reasons'] option[value=SHARD_FORMED]")
                    .click());
            soon().until(() -> browser.one(".entry .reason").getText().equals("SHARD_FORMED"));
            assertThat(browser.one(".entry .reason").getDomAttribute("href")).endsWith("#shard_formed");
            browser.one(".entry .reason").sendKeys(Browser.ENTER);
            soon().until(() -> !browser.one("dialog .help").getText().startsWith("Loading"));
            assertThat(browser.one("dialog h2").getText()).isEqualTo("Troubleshooting: SHARD_FORMED");
            assertThat(browser.one("dialog .help").getText())
                    .containsIgnoringCase("shard")
                    .doesNotContain("troubleshooting guide", "`", "#");
        }
    }

    @Test
    void chartsHaveAxesAndASelectableTimeRange(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            soon().untilAsserted(() -> browser.one("select[aria-label='Time range'] option[value='60']")
                    .click());
            soon().until(() -> browser.one("figure svg").getAccessibleName().contains("in the last 60 minutes"));
            assertThat(browser.all("figure .values"))
                    .hasSize(5)
                    .allSatisfy(axis -> assertThat(axis.getText()).matches("[1-9].*\\n[1-9].*\\n0"));
            String[] times = browser.one("figure:last-child .times").getText().split("\\s+", -1);
            assertThat(LocalTime.parse(times[0]).plusHours(1)).isEqualTo(LocalTime.parse(times[times.length - 1]));
        }
    }

    @Test
    void noLabelsCollideOnAPhone(SystemCluster cluster) {
        try (Browser browser = Browser.open(cluster.rest().base())) {
            browser.emulateViewport(375, 800);
            soon().until(() -> !browser.all(PRIMARY).isEmpty()
                    && !browser.all("figure").isEmpty()
                    && !browser.all(".history button, .entry").isEmpty());
            assertThat(browser.run(FIND_COLLISIONS)).isEqualTo(List.of());
        }
    }

    @Test
    void eachNodeReportsItsLoad(SystemCluster cluster) {
        soon().pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(cluster.rest().get("/v1/nodes").path("nodes"))
                        .allSatisfy(node -> {
                            assertThat(node.at("/load/memoryBytes").asLong()).isPositive();
                            assertThat(node.at("/load/operationsPerSecond").isNumber())
                                    .isTrue();
                        }));
        assertThat(cluster.rest().get("/v1/trends").at("/figures/memoryBytes"))
                .anySatisfy(value -> assertThat(value.asLong()).isPositive());
    }
}
