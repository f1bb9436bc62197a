package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisURI;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rejects a Lettuce release that is too old, before it can fail with a linkage error during a failover. */
final class LettuceVersion {
    private static final int OLDEST_MAJOR = 6;
    private static final int OLDEST_MINOR = 6;
    private static final Pattern MAJOR_MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    /** The manifest is no substitute for this file, because in a shaded jar it has the application's version. */
    private static final String MAVEN_PROPERTIES = "/META-INF/maven/io.lettuce/lettuce-core/pom.properties";

    private LettuceVersion() {}

    /** Checks the Lettuce on the class path. A release whose version is unknown is accepted. */
    static void check() {
        try (InputStream file = RedisURI.class.getResourceAsStream(MAVEN_PROPERTIES)) {
            if (file != null) {
                Properties properties = new Properties();
                properties.load(file);
                check(properties.getProperty("version", ""));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the version of Lettuce", e);
        }
    }

    static void check(String version) {
        Matcher numbers = MAJOR_MINOR.matcher(version);
        if (numbers.lookingAt()) {
            int major = Integer.parseInt(numbers.group(1));
            int minor = Integer.parseInt(numbers.group(2));
            if (major < OLDEST_MAJOR || (major == OLDEST_MAJOR && minor < OLDEST_MINOR)) {
                throw new IllegalStateException("Slotkeeper needs Lettuce " + OLDEST_MAJOR + "." + OLDEST_MINOR
                        + " or later, but the class path has Lettuce " + version + ".");
            }
        }
    }
}
