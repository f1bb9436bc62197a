package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.testkit.Browser;
import io.slotkeeper.testkit.Certificates;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the dashboard against a fake coordinator. The CLI's tests cover it against a real cluster. */
@Tag("full")
class DashboardTest {
    private static final int MAX_BYTES = 200 * 1024;
    private static final String READER = "0123456789abcdefREAD+/==";

    @TempDir
    Path dir;

    private static void needsABrowser() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
    }

    /** Returns a generous timeout, because a browser is slow on a busy machine. */
    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }

    @Test
    void browsersGetThePageAndProgramsTheListOfPaths() {
        try (RunningApi api = RunningApi.formed()) {
            HttpResponse<String> page = api.get("/", "Accept", "text/html,application/xhtml+xml,*/*;q=0.8");
            assertThat(page.body()).startsWith("<!doctype html>");
            assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .contains("default-src 'none'", "script-src 'self'")
                    .doesNotContain("unsafe");
            assertThat(api.get("/").body()).startsWith("Slotkeeper coordinator");
            assertThat(api.get("/dashboard/secrets.js").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void everyFileThatThePageNamesIsServedAndAllAreSmall() {
        try (RunningApi api = RunningApi.formed()) {
            String page = api.get("/", "Accept", "text/html").body();
            List<String> files = matches("href=\"(/dashboard/[^\"]+)\"", page);
            int bytes = page.length();
            for (String file : files) {
                HttpResponse<String> answer = api.get(file);
                assertThat(answer.statusCode()).as(file).isEqualTo(200);
                assertThat(matches("from '\\./([a-z]+\\.js)'", answer.body()))
                        .as("the imports of %s are preloaded in parallel", file)
                        .allSatisfy(imported -> assertThat(files).contains("/dashboard/" + imported));
                bytes += answer.body().length();
            }
            assertThat(bytes).isBetween(10_000, MAX_BYTES);
        }
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void aPageFromAnotherCoordinatorPassesItsToken() {
        try (RunningApi api = RunningApi.formed()) {
            assertThat(enter(api, "token=" + URLEncoder.encode(READER, StandardCharsets.UTF_8)))
                    .contains("<meta name=\"slotkeeper-token\" content=\"" + READER + "\">");
            assertThat(enter(api, "token=%22%3E%3Cscript%3E"))
                    .startsWith("<!doctype html>")
                    .doesNotContain("slotkeeper-token");
            assertThat(enter(api, "")).startsWith("<!doctype html>").doesNotContain("slotkeeper-token");
        }
    }

    /** Submits the form as a browser does when it sends no referrer. */
    private static String enter(RunningApi api, String form) {
        HttpResponse<String> page = api.post(
                "/dashboard/enter", form, "Content-Type", "application/x-www-form-urlencoded", "Origin", "null");
        assertThat(page.statusCode()).isEqualTo(200);
        return page.body();
    }

    @Test
    void aReadOnlyTokenShowsEverythingAndChangesNothing() throws IOException {
        needsABrowser();
        Path tokens = Files.writeString(dir.resolve("tokens"), "admin 0123456789abcdefADMIN\nread " + READER + "\n");
        try (RunningApi api = new RunningApi(new AccessOptions(Optional.of(tokens), Optional.empty()))) {
            api.operations.form(3);
            try (Browser browser = Browser.open(api.uri("/").toString())) {
                soon().until(() -> browser.text().contains("requires an API token"));
                browser.one("input[name=token]").sendKeys("0123456789abcdefWRONG");
                browser.press("form", "Log in");
                soon().until(() -> browser.text().contains("The token is not valid for this coordinator"));
                browser.one("input[name=token]").sendKeys(READER);
                browser.press("form", "Log in");

                soon().until(() -> browser.text().contains("Shards (3)"));
                browser.press(".shard", "Switch over");
                soon().until(() -> browser.text().contains("This token has read-only access"));
                assertThat(browser.all("dialog")).isEmpty();
                soon().untilAsserted(() -> assertThat(browser.text()).doesNotContain("connecting"));
            }
        }
    }

    @Test
    void anAnonymousReaderCanLogInAndAMalformedTokenIsRefused() throws IOException {
        needsABrowser();
        Path tokens = Files.writeString(dir.resolve("tokens"), "admin 0123456789abcdefADMIN\nread *\n");
        try (RunningApi api = new RunningApi(new AccessOptions(Optional.of(tokens), Optional.empty()))) {
            api.operations.form(3);
            try (Browser browser = Browser.open(api.uri("/").toString())) {
                soon().until(() -> browser.text().contains("read only"));
                browser.press(".top", "Log in");
                soon().until(() -> browser.text().contains("Changes require"));

                browser.one("input[name=token]").sendKeys("“0123456789abcdefADMIN”\n");
                soon().until(() -> browser.text().contains("The token is not valid"));
                browser.one("input[name=token]").sendKeys("0123456789abcdefADMIN\n");

                soon().untilAsserted(() ->
                        assertThat(browser.text()).contains("Log out").doesNotContain("read only"));
            }
        }
    }

    @Test
    void aPageWithoutItsCoordinatorSaysSoAndDimsItsFigures() {
        needsABrowser();
        try (Browser browser = Browser.open("about:blank")) {
            try (RunningApi api = RunningApi.formed()) {
                browser.run("location.href = '" + api.uri("/") + "'");
                soon().until(() -> browser.text().contains("Shards (3)"));
            }

            soon().until(() -> browser.one(".top").getText().contains("disconnected, last update"));
            assertThat((String) browser.run("return document.title")).startsWith("disconnected");
            assertThat(browser.all("main.outdated")).hasSize(1);
        }
    }

    @Test
    void savedLostWritesAreListedWithTheCommandThatShowsThem() {
        needsABrowser();
        try (RunningApi api = RunningApi.formed()) {
            LostWrites.Successor successor = new LostWrites.Successor("s1", "", 0, 0);
            api.operations.lostWrites.add(
                    new LostWrites("a1-20270115-080000", 0, 214, 87, true, List.of(), 0, successor, false));
            try (Browser browser = Browser.open(api.uri("/").toString())) {
                soon().until(() -> browser.text().contains("slotkeeper lost-writes show a1-20270115-080000"));
                assertThat(browser.text()).contains("214 writes");
            }
        }
    }

    @Test
    void thePageFollowsChangesOverHttps() {
        needsABrowser();
        Certificates files = Certificates.in(dir);
        AccessOptions.Identity identity = new AccessOptions.Identity(files.certificate(), files.key());
        try (RunningApi api = new RunningApi(new AccessOptions(Optional.empty(), Optional.of(identity)));
                Browser browser = Browser.open("https://127.0.0.1:" + api.http.port())) {
            soon().until(() -> !browser.all(".top").isEmpty());

            api.operations.form(3);

            soon().until(() -> browser.text().contains("Shards (3)"));
        }
    }

    @Test
    void userTextIsNeverRenderedAsMarkup() {
        needsABrowser();
        String markup = "<img src=x onerror=\"document.title='hacked'\"><b>bold</b>";
        try (RunningApi api = RunningApi.formed()) {
            api.operations.apply(new DecisionRecorded("s1", "NOTED", markup, 0));
            try (Browser browser = Browser.open(api.uri("/").toString())) {
                soon().until(() -> browser.text().contains(markup));
                assertThat(browser.all(".history img, .history b b")).isEmpty();
                soon().untilAsserted(() ->
                        assertThat(browser.run("return document.title")).isEqualTo("01234567 · Slotkeeper"));
            }
        }
    }

    @Test
    void aClickShowsASlotsContentAndAKeyCanBeLocated() {
        needsABrowser();
        try (RunningApi api = RunningApi.formed();
                Browser browser = Browser.open(api.uri("/").toString())) {
            soon().until(() -> browser.text().contains("Shards (3)"));
            browser.one(".band").click();
            soon().until(() -> browser.one(".found").getText().contains("The slot holds 3 keys, 300 B"));
            browser.one("input[name=key]").sendKeys("foo\n");
            soon().until(() -> browser.one(".found").getText().startsWith("Key foo is in slot 12182 of s3"));

            browser.one("input[name=key]").clear();
            browser.one("input[name=key]").sendKeys("5000\n");
            soon().until(() -> browser.one(".found").getText().startsWith("Slot 5000 of s1"));
            browser.press(".found", "Find the key of that name");
            soon().until(() -> browser.one(".found").getText().startsWith("Key 5000 is in slot"));
            assertThat(browser.one("[aria-label='Shard s1'] header").getText()).contains("slots: 0-546");
        }
    }

    /** Uses 3,000 nodes. A frame counts as late when it is a long task for the browser, which means more than 50 ms. */
    @Test
    void onlyVisibleShardsOfFiveHundredAreRendered() {
        needsABrowser();
        try (RunningApi api = new RunningApi()) {
            api.operations.form(500, 5);
            try (Browser browser = Browser.open(api.uri("/").toString())) {
                soon().until(() -> browser.text().contains("Shards (500)"));
                browser.run("window.tasks = []; new PerformanceObserver((list) => tasks.push(...list.getEntries()"
                        + ".map((task) => task.duration))).observe({type: 'longtask'})");
                for (int i = 0; i < 10; i++) {
                    api.operations.change();
                    browser.run("scrollBy(0, 3000)");
                    soon().until(() -> !browser.all(".shard").isEmpty());
                }
                browser.run("document.querySelector('[aria-labelledby=shards]').lastElementChild.scrollIntoView()");
                soon().until(() -> !browser.all("[aria-label='Shard s500']").isEmpty());
                assertThat(browser.all(".shard")).hasSizeLessThan(50);
                browser.one("input[type=search]").sendKeys("s499");
                soon().until(() -> browser.all(".shard").size() == 1);
                System.out.println("FIGURE long tasks with 500 shards, ms: "
                        + browser.run("return tasks.map(Math.round).join(' ')"));
            }
        }
    }

    /** Each open page polls every two seconds. */
    @Test
    void shardsAndNodesAreSentOnlyWhenTheyHaveChanged() {
        try (RunningApi api = RunningApi.formed()) {
            JsonObject first = state(api, "");
            assertThat(first.getJsonArray("nodes")).hasSize(6);
            assertThat(first.getJsonArray("shards")).hasSize(3);
            String known = first.getString("digest");
            JsonObject next = state(api, known);
            assertThat(next.fieldNames()).contains("phase", "figures").doesNotContain("nodes", "shards");
            assertThat(next.getJsonObject("figures").getJsonArray("keys")).hasSize(6);

            api.operations.move("a1", 7100);
            JsonObject changed = state(api, known);
            assertThat(changed.getJsonArray("nodes").getJsonObject(0).getInteger("port"))
                    .isEqualTo(7100);
            assertThat(changed.getLong("lastEntry")).isGreaterThanOrEqualTo(first.getLong("lastEntry"));
        }
    }

    private static JsonObject state(RunningApi api, String known) {
        return new JsonObject(api.get("/dashboard/state?known=" + known).body());
    }
}
