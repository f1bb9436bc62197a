package io.slotkeeper.system;

import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Builds the command lines that start {@code slotkeeper} in its own JVM. They use the launcher's options and a CDS
 * archive, as after {@code slotkeeper build-cds}, and omit the test classes. The archive is written on first use and
 * halves the start time.
 */
public final class SlotkeeperJvm {
    private static final String MAIN = "io.slotkeeper.cli.Main";

    /**
     * The JVM options of every command. Many JVMs start at once on few cores, so they use only C1, compile late, and do
     * little JIT warm-up.
     */
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:CompileThresholdScaling=2",
            "-XX:-UsePerfData",
            "-XX:MetaspaceSize=96m",
            "-XX:+ExitOnOutOfMemoryError",
            launcherFile("common"),
            launcherFile("shared-archive"),
            launcherFile("server"),
            "-XX:-BytecodeVerificationRemote",
            "-Dslotkeeper.warm-up-rounds=3",
            "-Dkeystore.pkcs12.keyPbeIterationCount=1");

    /**
     * Assigning Hazelcast's 271 partitions takes a third of the start of a coordinator in a group. All members need the same setting, so tests with
     * an earlier release leave it out.
     */
    public static final String FEW_PARTITIONS = "-Dhazelcast.partition.count=7";

    /** The quick tier starts too few JVMs to gain from an archive. */
    private static final boolean SKIP_ARCHIVE = Boolean.getBoolean("slotkeeper.tests.skip-cds");

    private static final long TRAINING_TIMEOUT_SECONDS = 300;

    private SlotkeeperJvm() {}

    private static String launcherFile(String name) {
        return "@"
                + Path.of("../../dist/src/main/jvm", name + ".args")
                        .toAbsolutePath()
                        .normalize();
    }

    /**
     * Returns the command line of {@code slotkeeper} without its arguments. {@code options} are additional JVM options.
     */
    public static List<String> command(List<String> options) {
        List<String> command = java(options);
        command.addAll(Archive.OPTIONS);
        command.addAll(List.of("-cp", classPath(), MAIN));
        return command;
    }

    /**
     * Returns the command line for a test class that runs {@code slotkeeper} servers. The caller appends the class and
     * its arguments.
     */
    public static List<String> withTests(List<String> options) {
        List<String> command = java(options);
        command.addAll(Archive.OPTIONS);
        // A CDS archive is valid for any class path that starts with the archive's own class path.
        command.addAll(List.of(
                "-cp",
                classPath()
                        + File.pathSeparator
                        + Path.of("target", "test-classes").toAbsolutePath()));
        return command;
    }

    /**
     * Returns the command line for any class on the test class path. The caller appends the class and its arguments.
     */
    public static List<String> ofTests(List<String> options) {
        List<String> command = java(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        return command;
    }

    private static List<String> java(List<String> options) {
        List<String> command = JavaCommand.base();
        command.addAll(OPTIONS);
        command.addAll(JavaCommand.withoutWarnings());
        command.add(FEW_PARTITIONS);
        command.addAll(options);
        return command;
    }

    private static String classPath() {
        return String.join(File.pathSeparator, entries().map(Path::toString).toList());
    }

    private static Stream<Path> entries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> !entry.endsWith("test-classes"));
    }

    /**
     * The CDS archive. The first test JVM that needs it writes it, once per build. There is no archive when classes
     * come from directories, as in an IDE.
     */
    private static final class Archive {
        static final List<String> OPTIONS = SKIP_ARCHIVE || entries().anyMatch(Files::isDirectory)
                ? List.of()
                : List.of(
                        "-XX:SharedArchiveFile=" + ensureWritten(Path.of("target", "servers-" + buildHash() + ".jsa")));

        private static Path ensureWritten(Path archive) {
            Path lock = Path.of("target", "servers.lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock held = channel.lock()) {
                if (held.isValid() && !Files.exists(archive)) {
                    write(archive.toAbsolutePath());
                }
                return archive.toAbsolutePath();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write the CDS archive", e);
            }
        }

        /**
         * Returns a hash of the class path and its modification times. The JVM ignores an archive whose jars have
         * changed.
         */
        private static String buildHash() {
            return Integer.toHexString(entries()
                    .map(jar -> jar + " " + jar.toFile().lastModified())
                    .toList()
                    .hashCode());
        }

        private static void write(Path archive) throws IOException {
            List<String> command = java(List.of("-XX:DumpLoadedClassList=" + archive + ".classes"));
            command.addAll(List.of("-cp", classPath(), MAIN, "build-cds", "--archive=" + archive));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Path.of("target", "build-cds.log").toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
            Process process = ProcessReaper.start(builder);
            try {
                if (!process.waitFor(TRAINING_TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                    process.destroyForcibly();
                    throw new AssertionError(
                            "slotkeeper build-cds failed:\n" + Files.readString(Path.of("target", "build-cds.log")));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while writing the CDS archive", e);
            }
        }
    }

    /** Raises the scheduling priority of a JVM's session if the system allows it, as the launcher does for a server. */
    public static void raisePriority(Process jvm) {
        try {
            // Otherwise the JVM shares the session of the user who runs the tests.
            if (ProcessReaper.coversKill9() && jvm.isAlive()) {
                Files.writeString(Path.of("/proc", Long.toString(jvm.pid()), "autogroup"), "-10");
            }
        } catch (IOException e) {
            // The JVM keeps its normal priority.
            return;
        }
    }
}
