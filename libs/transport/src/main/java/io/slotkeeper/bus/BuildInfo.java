package io.slotkeeper.bus;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * Identifies the running build, for {@code --version} and the {@code slotkeeper_build_info} metric. Immutable.
 *
 * <p>The values come from a class path resource that the build of the {@code cli} module writes. The resource is not in
 * this module because every commit would then change this jar and force all dependent modules to be recompiled.
 *
 * @param version the release, such as {@code 0.3.0}, or {@code unknown}
 * @param commit the abbreviated Git commit, or {@code unknown}
 */
public record BuildInfo(String version, String commit) {
    private static final String RESOURCE = "/META-INF/slotkeeper-build.properties";
    private static final String UNKNOWN = "unknown";

    /**
     * Reads the build information from the class path. Both values are {@code unknown} if the resource is missing.
     *
     * @throws UncheckedIOException if the resource exists but cannot be read
     */
    public static BuildInfo current() {
        Properties properties = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream(RESOURCE)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + RESOURCE, e);
        }
        return of(properties);
    }

    static BuildInfo of(Properties properties) {
        return new BuildInfo(value(properties, "version"), value(properties, "commit"));
    }

    private static String value(Properties properties, String key) {
        String value = properties.getProperty(key, "");
        // An IDE may copy the resource without replacing Maven's placeholders.
        return value.isBlank() || value.startsWith("${") ? UNKNOWN : value;
    }

    /** Registers the {@code slotkeeper_build_info} gauge. */
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("slotkeeper.build.info", () -> 1)
                .description("Always 1; the labels are the version and commit of this process")
                .tags("version", version, "commit", commit)
                .register(registry);
    }
}
