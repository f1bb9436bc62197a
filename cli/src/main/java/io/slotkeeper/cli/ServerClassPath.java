package io.slotkeeper.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The class path of a server: the program's, without the libraries of its other parts. A JVM keeps the directory of every jar
 * on its heap, and these would take 5 MiB.
 */
public enum ServerClassPath {
    AGENT("ratis"),
    COORDINATOR("jna|vertx-redis-client");

    private static final String OF_NO_SERVER = "kubernetes|embedded-redis|slotkeeper-client"
            // The AWS SDK.
            + "|s3|sts|aws|sdk-core|annotations|arns|auth|checksums|crt-core|endpoints-spi|eventstream|http-auth|http-client-spi"
            + "|identity-spi|metrics-spi|profiles|protocol-core|regions|retries|third-party-jackson-core|url-connection-client|utils";

    private final Pattern ofOtherParts;

    ServerClassPath(String ofTheOtherServer) {
        this.ofOtherParts = Pattern.compile("(" + ofTheOtherServer + "|" + OF_NO_SERVER + ")[-/].*");
    }

    /** Its name beside {@code slotkeeper.jar}; it holds nothing but the names of other jars. */
    public String jar() {
        return name().toLowerCase(Locale.ROOT) + ".jar";
    }

    /** What the server needs of a manifest's class path. */
    public String within(String names) {
        return Arrays.stream(names.split(" "))
                .filter(name -> !ofOtherParts.matcher(name).matches())
                .collect(Collectors.joining(" "));
    }

    /** For a server that a program with this class path starts; the same where no build has made one. */
    public String of(String classPath) {
        Path jar = Path.of(classPath).resolveSibling(jar());
        return classPath.endsWith("slotkeeper.jar") && Files.exists(jar) ? jar.toString() : classPath;
    }
}
