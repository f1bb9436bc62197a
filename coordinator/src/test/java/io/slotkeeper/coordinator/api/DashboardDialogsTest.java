package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.testkit.Browser;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the dialogs, including the feedback for invalid input. The CLI's tests cover valid input against real clusters.
 */
@Tag("full")
class DashboardDialogsTest {
    private static final String CLUSTER = "Cluster actions";
    private static final String SHOW = "Preview";

    private RunningApi api;
    private Browser browser;

    @BeforeEach
    void open() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
        api = RunningApi.formed();
        browser = Browser.open(api.uri("/").toString());
        soon().until(() -> browser.text().contains("Shards (3)"));
    }

    @AfterEach
    void close() {
        if (browser != null) {
            browser.close();
        }
        if (api != null) {
            api.close();
        }
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions();
    }

    /** Opens a menu by its accessible name and selects an entry. */
    private void choose(String menu, String choice) {
        browser.one("summary[aria-label='" + menu + "']").click();
        soon().untilAsserted(() -> browser.press(".choices", choice));
    }

    private void put(String field, String value) {
        browser.one("dialog input[name='" + field + "']").clear();
        browser.one("dialog input[name='" + field + "']").sendKeys(value);
    }

    private void awaitDialog(String text) {
        soon().until(() -> browser.one("dialog").getText().contains(text));
    }

    private boolean isInvalid(String field) {
        return (boolean)
                browser.run("return !document.querySelector(\"dialog input[name='" + field + "']\").validity.valid");
    }

    /** An empty field must not count as 0, which would empty the shard. */
    @Test
    void aWeightMustBeANumberAndAnEmptyPlanIsReported() {
        choose(CLUSTER, "Rebalance");
        put("weight s1", "");
        browser.press("dialog", SHOW);
        assertThat(isInvalid("weight s1")).isTrue();
        put("weight s1", "1");
        browser.press("dialog", SHOW);
        awaitDialog("No slots need to move");
        assertThat(browser.one("dialog .primary").getText()).isEqualTo(SHOW);
    }

    @Test
    void anOperationCanBePausedThrottledResumedAndAborted() {
        choose(CLUSTER, "Move slots");
        put("slots", "all");
        browser.press("dialog", SHOW);
        awaitDialog("'all' is not a slot or slot range");
        put("slots", "16000-16383");
        browser.press("dialog", SHOW);
        awaitDialog("384");
        browser.press("dialog", "Move slots");
        awaitDialog("Operation 1 has started");
        browser.press("dialog", "Close");

        soon().untilAsserted(() -> browser.press(".live", "Pause"));
        soon().until(() -> browser.text().contains("Operation 1 is paused."));
        soon().untilAsserted(() -> browser.press(".live", "Throttle"));
        put("keysPerSecond", "");
        browser.press("dialog", "Throttle");
        assertThat(isInvalid("keysPerSecond"))
                .as("an empty field does not mean unlimited")
                .isTrue();
        put("keysPerSecond", "500");
        browser.press("dialog", "Throttle");
        awaitDialog("The new rate is in effect.");
        browser.press("dialog", "Close");
        soon().untilAsserted(() -> browser.press(".live", "Resume"));
        soon().until(() -> browser.text().contains("Operation 1 has resumed."));
        browser.press(".live", "Abort");
        browser.press("dialog", "Abort");
        awaitDialog("The operation stops as soon as");
        assertThat(api.operations.state().operations().find(1).orElseThrow().state())
                .isEqualTo(OperationState.ABORTING);
    }

    @Test
    void aDoubleClickOnPauseDoesNotResume() {
        api.post(
                "/v1/operations",
                "{\"kind\":\"move\",\"slots\":\"0-99\",\"shard\":\"s2\"}",
                "Content-Type",
                "application/json");
        soon().untilAsserted(() -> browser.press(".live", "Pause"));
        soon().until(() -> browser.one(".live").getText().contains("Resume"));

        Object requests = browser.run("""
                let requests = 0;
                const send = window.fetch;
                window.fetch = (...all) => (requests++, send(...all));
                [...document.querySelectorAll('.live button')].find((button) => button.textContent === 'Resume')
                    .dispatchEvent(new MouseEvent('click', {bubbles: true, detail: 2}));
                return requests;""");

        assertThat(requests).isEqualTo(0L);
        assertThat(api.operations.state().operations().find(1).orElseThrow().state())
                .isEqualTo(OperationState.PAUSED);
    }

    @Test
    void aSwitchoverIsRefusedIfThePrimaryHasChangedSinceItsPreview() {
        browser.press("[aria-label='Shard s1']", "Switch over");
        awaitDialog("becomes the primary of s1");
        api.post("/v1/shards/s1/switchover", "{}", "Content-Type", "application/json");
        long version = api.operations.state().map().version();

        browser.press("dialog", "Switch over");

        awaitDialog("has had another promotion since the preview");
        assertThat(api.operations.state().map().version()).isEqualTo(version);
    }

    @Test
    void failoversArePausedForTheEnteredDuration() {
        choose(CLUSTER, "Pause failovers");
        awaitDialog("is not replaced automatically");
        put("minutes", "0");
        soon().until(() -> !browser.one("dialog").getText().contains("is not replaced automatically"));
        browser.press("dialog", SHOW);
        assertThat(isInvalid("minutes")).isTrue();
        put("minutes", "5");
        put("reason", "new <b>kernel</b>");
        soon().untilAsserted(() -> browser.press("dialog", "Pause"));
        awaitDialog("It is paused.");
        assertThat(api.operations.maintenanceRequests)
                .filteredOn(MaintenanceRequest.Pause.class::isInstance)
                .containsExactly(new MaintenanceRequest.Pause("", 300_000, "new <b>kernel</b>"));
        browser.type(Browser.ESCAPE);
        soon().until(() -> browser.one(".state").getText().contains("paused for another 5 min: new <b>kernel</b>"));
    }

    @Test
    void aFaultIsChosenByKeyboardAndDescribedBeforeItIsInjected() {
        choose("Actions for a2", "Run a failure drill");
        awaitDialog("a2: Kill the server");
        browser.one("dialog select").sendKeys(Browser.DOWN);
        awaitDialog("a2: Freeze the server for 5 seconds");
        browser.press("dialog", "Inject the fault");
        awaitDialog("The fault was injected.");
    }

    /** The first removal takes the second into account and moves no slots to that shard. */
    @Test
    void shardsAreRemovedSequentially() {
        choose(CLUSTER, "Remove shards");
        browser.press("dialog", SHOW);
        awaitDialog("Select the shards to remove.");
        browser.one("dialog input[value=s2]").click();
        browser.one("dialog input[value=s3]").click();
        browser.press("dialog", SHOW);
        soon().untilAsserted(() -> browser.press("dialog", "Remove shards"));
        awaitDialog("Operations 1, 2 will run one after the other.");
        assertThat(api.operations.state().operations().all())
                .extracting(operation -> operation.plan().shard())
                .containsExactly("s2", "s3");
    }

    @Test
    void removingTheLastReplicaShowsAWarning() {
        choose("Actions for a2", "Remove");
        awaitDialog("If its primary is then lost, its keys are lost too");
        soon().untilAsserted(() -> browser.press("dialog", "Remove a2"));
        awaitDialog("Operation 1 has started");
    }

    @Test
    void theNodeDialogShowsItsDetails() {
        browser.press("[aria-label='Shard s1']", "a1");
        awaitDialog("redis-cli -c -h 127.0.0.1 -p 7000");
        assertThat(browser.one("dialog").getText()).contains("primary of s1", "7.0.15");
        browser.type(Browser.ENTER);
        soon().until(() -> browser.all("dialog").isEmpty());
    }
}
