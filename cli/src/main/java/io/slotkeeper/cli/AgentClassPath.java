package io.slotkeeper.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The class path of an agent: the program's, without the largest libraries of its other parts. A JVM keeps the directory of every jar
 * on its heap, and these would take 5 MiB beside each node. Stateless.
 */
public final class AgentClassPath {
    /** Beside {@code slotkeeper.jar}; it holds nothing but the names of other jars. */
    public static final String JAR = "agent.jar";

    private static final Pattern OF_OTHER_PARTS =
            Pattern.compile("(ratis|kubernetes|operator-framework|jmh|commons-math3"
                    + "|lettuce|reactor|jedis|embedded-redis|slotkeeper-(k8s|simulation|client))[-/].*");

    private AgentClassPath() {}

    /** Writes {@link #JAR} beside the jar that the argument names; the build calls it. */
    public static void main(String[] args) throws IOException {
        Path program = Path.of(args[0]);
        Manifest manifest;
        try (JarFile jar = new JarFile(program.toFile())) {
            manifest = jar.getManifest();
        }
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.CLASS_PATH, within(main.getValue(Attributes.Name.CLASS_PATH)));
        try (OutputStream out = Files.newOutputStream(program.resolveSibling(JAR))) {
            new JarOutputStream(out, manifest).close();
        }
    }

    /** What an agent needs of a manifest's class path. */
    public static String within(String names) {
        return Arrays.stream(names.split(" "))
                .filter(name -> !OF_OTHER_PARTS.matcher(name).matches())
                .collect(Collectors.joining(" "));
    }

    /** For an agent that a program with this class path starts; the same where no build has made one. */
    public static String of(String classPath) {
        Path jar = Path.of(classPath).resolveSibling(JAR);
        return classPath.endsWith("slotkeeper.jar") && Files.exists(jar) ? jar.toString() : classPath;
    }
}
