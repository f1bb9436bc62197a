package io.slotkeeper.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * A tab in a headless Chromium, for testing pages served from this machine. It needs {@code chromium} and
 * {@code chromedriver} on the PATH. All tests in a JVM share one browser, which exits with the JVM; tabs share nothing.
 */
public final class Browser implements AutoCloseable {
    public static final CharSequence TAB = Keys.TAB;
    public static final CharSequence ENTER = Keys.ENTER;
    public static final CharSequence ESCAPE = Keys.ESCAPE;
    public static final CharSequence DOWN = Keys.ARROW_DOWN;

    private static final List<String> FLAGS = List.of(
            "--headless=new",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage");

    private static ChromeDriver shared;

    private final ChromeDriver driver;
    private final String initialWindow;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
        initialWindow = driver.getWindowHandle();
        driver.switchTo().newWindow(WindowType.TAB);
    }

    private static synchronized ChromeDriver driver() {
        if (shared == null) {
            shared = start(
                    onPath("chromium").orElseThrow(), onPath("chromedriver").orElseThrow());
        }
        return shared;
    }

    private static ChromeDriver start(Path chromium, Path driver) {
        Path profile;
        try {
            profile = Files.createTempDirectory("slotkeeper-browser-");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a profile for the browser", e);
        }
        ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium.toString());
        options.addArguments(FLAGS);
        options.setAcceptInsecureCerts(true);
        options.addArguments("--user-data-dir=" + profile);
        if (System.getProperty("user.name").equals("root")) {
            // Chromium does not start as root otherwise.
            options.addArguments("--no-sandbox");
        }
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(driver.toFile())
                .usingAnyFreePort()
                .build();
        ChromeDriver started = new ChromeDriver(service, options);
        started.manage().timeouts().pageLoadTimeout(Duration.ofSeconds(60));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(started, profile), "browser-shutdown"));
        return started;
    }

    private static void shutDown(ChromeDriver driver, Path profile) {
        driver.quit();
        try (Stream<Path> files = Files.walk(profile)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove the browser's profile " + profile, e);
        }
    }

    /** Returns why no browser can run on this machine; empty if one can. */
    public static Optional<String> missing() {
        return Stream.of("chromium", "chromedriver")
                .filter(name -> onPath(name).isEmpty())
                .findFirst()
                .map(name -> "there is no " + name + " on the PATH");
    }

    private static Optional<Path> onPath(String name) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Opens a page in a new tab. */
    public static Browser open(String url) {
        Browser browser = new Browser(driver());
        browser.driver.get(url);
        return browser;
    }

    /** Returns all elements that match a CSS selector. */
    public List<WebElement> all(String css) {
        return driver.findElements(By.cssSelector(css));
    }

    /** Returns the visible elements that match a CSS selector, in one round trip to the browser. */
    public List<WebElement> visible(String css) {
        List<?> found = (List<?>) driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].filter((element) => element.checkVisibility())",
                css);
        return found.stream().map(WebElement.class::cast).toList();
    }

    /** Returns the first element that matches a CSS selector, or throws if there is none. */
    public WebElement one(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    /** Returns the visible text of the page. */
    public String text() {
        return one("body").getText();
    }

    /**
     * Clicks the first button whose label starts with the given text, inside the element that {@code within} selects.
     */
    public void press(String within, String label) {
        one(within).findElements(By.tagName("button")).stream()
                .filter(button -> button.getText().startsWith(label))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no button " + label + " in " + within + ":\n" + text()))
                .click();
    }

    /** Runs a script in the page. */
    public Object run(String script) {
        return driver.executeScript(script);
    }

    /** Types into the focused element. */
    public void type(CharSequence... keys) {
        driver.switchTo().activeElement().sendKeys(keys);
    }

    /** Emulates a preferred colour scheme: {@code light} or {@code dark}. */
    public void emulateColorScheme(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Sets the size of this tab's viewport, in CSS pixels. */
    public void emulateViewport(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    @Override
    public void close() {
        driver.close();
        driver.switchTo().window(initialWindow);
    }
}
