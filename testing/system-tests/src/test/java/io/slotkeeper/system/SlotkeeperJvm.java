package io.slotkeeper.system;

import io.slotkeeper.local.JavaCommand;
import io.slotkeeper.local.ProcessReaper;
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
 * How tests start {@code slotkeeper} in a JVM of its own: with the launcher's options, without the tests' classes, and from an
 * archive of the classes, as after {@code slotkeeper rehearse}. The archive is written at the first use and halves every start.
 */
public final class SlotkeeperJvm {
    private static final String MAIN = "io.slotkeeper.cli.Main";

    /** Those of every command. The compiler's first tier only, and late, and hardly a warm-up, since many JVMs start at once on few cores. */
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

    private static final long REHEARSAL_SECONDS = 300;

    private SlotkeeperJvm() {}

    private static String launcherFile(String name) {
        return "@"
                + Path.of("../../dist/src/main/jvm", name + ".args")
                        .toAbsolutePath()
                        .normalize();
    }

    /** The command line of {@code slotkeeper}, to which its words are added; {@code options} are further ones of the JVM. */
    public static List<String> command(List<String> options) {
        List<String> command = java(options);
        command.addAll(Archive.OPTIONS);
        command.addAll(List.of("-cp", classPath(), MAIN));
        return command;
    }

    /** The command line of a class of the tests that runs parts of {@code slotkeeper}, to which class and arguments are added. */
    public static List<String> withTests(List<String> options) {
        List<String> command = java(options);
        command.addAll(Archive.OPTIONS);
        // An archive is good for every class path that begins with its own.
        command.addAll(List.of(
                "-cp",
                classPath()
                        + File.pathSeparator
                        + Path.of("target", "test-classes").toAbsolutePath()));
        return command;
    }

    /** The command line of any class of the tests' class path, to which class and arguments are added. */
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

    /** Written once per build, by the first test JVM that needs it; there is none when classes come from directories, as in an IDE. */
    private static final class Archive {
        static final List<String> OPTIONS = SKIP_ARCHIVE || entries().anyMatch(Files::isDirectory)
                ? List.of()
                : List.of("-XX:SharedArchiveFile=" + written(Path.of("target", "servers-" + build() + ".jsa")));

        private static Path written(Path archive) {
            Path lock = Path.of("target", "servers.lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock held = channel.lock()) {
                if (held.isValid() && !Files.exists(archive)) {
                    write(archive.toAbsolutePath());
                }
                return archive.toAbsolutePath();
            } catch (IOException e) {
                throw new UncheckedIOException("no archive of the classes", e);
            }
        }

        /** The JVM passes over the archive of a jar that has changed since. */
        private static String build() {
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
                    .redirectOutput(Path.of("target", "rehearse.log").toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
            Process process = ProcessReaper.start(builder);
            try {
                if (!process.waitFor(REHEARSAL_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                    process.destroyForcibly();
                    throw new AssertionError(
                            "slotkeeper rehearse failed:\n" + Files.readString(Path.of("target", "rehearse.log")));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while classes are archived", e);
            }
        }
    }

    /** Has the session of a JVM go before others, as the launcher has that of a server, where the system allows it. */
    public static void givePrecedence(Process jvm) {
        try {
            // Else the session is that of whoever runs the tests.
            if (ProcessReaper.coversKill9() && jvm.isAlive()) {
                Files.writeString(Path.of("/proc", Long.toString(jvm.pid()), "autogroup"), "-10");
            }
        } catch (IOException e) {
            // It runs as all others do.
            return;
        }
    }
}
