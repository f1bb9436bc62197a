package io.slotkeeper.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The class path of a server: the full class path without the libraries that the server does not use. A JVM keeps the
 * directory of every jar on its heap, and the unused jars would take 5 MiB.
 */
public enum ServerClassPath {
    AGENT("ratis"),
    COORDINATOR("vertx-redis-client");

    private static final String UNUSED_BY_SERVERS = "kubernetes|commons|embedded-redis|slotkeeper-client"
            // The AWS SDK.
            + "|s3|sts|aws|sdk-core|annotations|arns|auth|checksums|crt-core|endpoints-spi|eventstream|http-auth|http-client-spi"
            + "|identity-spi|metrics-spi|profiles|protocol-core|regions|retries|third-party-jackson-core|url-connection-client|utils";

    private final Pattern unusedJars;

    ServerClassPath(String otherServerJars) {
        this.unusedJars = Pattern.compile("(" + otherServerJars + "|" + UNUSED_BY_SERVERS + ")[-/].*");
    }

    /**
     * Returns the name of the server's jar, which lies next to {@code slotkeeper.jar} and contains only a manifest with
     * the class path.
     */
    public String jar() {
        return name().toLowerCase(Locale.ROOT) + ".jar";
    }

    /** Returns the entries of a manifest class path that the server needs. */
    public String filter(String names) {
        return Arrays.stream(names.split(" "))
                .filter(name -> !unusedJars.matcher(name).matches())
                .collect(Collectors.joining(" "));
    }

    /**
     * Returns the server's class path, given the full one. Falls back to the full class path if the build has not
     * created the server's jar.
     */
    public String resolve(String classPath) {
        Path jar = Path.of(classPath).resolveSibling(jar());
        return classPath.endsWith("slotkeeper.jar") && Files.exists(jar) ? jar.toString() : classPath;
    }
}
