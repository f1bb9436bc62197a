package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.Browser;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the dashboard for users who rely on a keyboard, a screen reader or sufficient contrast. */
@Tag("full")
class DashboardAccessibilityTest {
    private static final String MENU = "summary[aria-label='More actions for s1']";

    /** A script that returns the texts whose contrast with their background is below 4.5 (WCAG 2.2, 1.4.3). */
    private static final String LOW_CONTRAST = """
            const parts = (colour) => colour.match(/[\\d.]+/g).map(Number);
            const linear = (part) => (part <= 10 ? part / 3294.6 : ((part / 255 + 0.055) / 1.055) ** 2.4);
            const light = ([red, green, blue]) => 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
            const ground = (element) => {
              const colour = parts(getComputedStyle(element).backgroundColor);
              return colour[3] === 0 ? ground(element.parentElement) : colour;
            };
            const contrast = (element) => {
              const [dark, bright] = [parts(getComputedStyle(element).color), ground(element)].map(light).sort((a, b) => a - b);
              return (bright + 0.05) / (dark + 0.05);
            };
            return [...document.querySelectorAll("body *")]
              .filter((element) => element.checkVisibility() && [...element.childNodes].some((node) => node.nodeType === 3 && node.data.trim()))
              .filter((element) => !element.closest("[aria-busy=true]") && contrast(element) < 4.5)
              .map((element) => `${element.outerHTML.slice(0, 120)} has ${contrast(element)}`);
            """;

    private static final String DUPLICATE_IDS = """
            const ids = [...document.querySelectorAll("[id]")].map(({id}) => id);
            return ids.filter((id, index) => ids.indexOf(id) !== index);
            """;

    /**
     * A script that returns the focused element, unless it is inside the dialog and has a visible outline. After the
     * last control, the focus moves to the browser's own toolbar.
     */
    private static final String MISPLACED_FOCUS = """
            const element = document.activeElement;
            const fine = element === document.body
              || (document.querySelector("dialog").contains(element) && getComputedStyle(element).outlineStyle !== "none");
            return fine ? "" : element.outerHTML;
            """;

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }

    @Test
    void everythingHasANameAndContrastAndDialogsKeepTheFocus() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
        try (RunningApi api = RunningApi.formed();
                Browser browser = Browser.open(api.uri("/").toString())) {
            soon().until(() -> browser.text().contains("Shards (3)"));
            browser.one(MENU).sendKeys(Browser.ENTER);
            soon().until(() -> !browser.all(".choices button").isEmpty());
            assertNamed(browser, "");
            browser.type(Browser.TAB);
            browser.type(Browser.ENTER);
            soon().until(() -> !browser.all("dialog").isEmpty());

            assertNamed(browser, "dialog, dialog ");
            assertThat(browser.run(DUPLICATE_IDS)).isEqualTo(List.of());
            assertThat(browser.all("main [role=status], dialog [role=status]")).hasSizeGreaterThan(1);
            for (String scheme : List.of("light", "dark")) {
                browser.emulateColorScheme(scheme);
                assertThat(browser.run(LOW_CONTRAST)).as(scheme).isEqualTo(List.of());
            }

            for (int i = 0; i < 10; i++) {
                browser.type(Browser.TAB);
                assertThat(browser.run(MISPLACED_FOCUS)).isEqualTo("");
            }
            browser.type(Browser.ESCAPE);
            soon().until(() -> browser.all("dialog").isEmpty());
            assertThat(browser.run("return document.activeElement.getAttribute('aria-label')"))
                    .isEqualTo("More actions for s1");
        }
    }

    /** Asserts that every control has an accessible name for screen readers. Controls behind a dialog have none. */
    private static void assertNamed(Browser browser, String within) {
        List<String> nameless = browser.visible(within + ":is(button, a, input, select, summary, canvas, svg)").stream()
                .filter(control -> control.getAccessibleName().isBlank())
                .map(control -> control.getDomProperty("outerHTML"))
                .toList();
        assertThat(nameless).isEmpty();
    }
}
