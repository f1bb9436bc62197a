package io.slotkeeper.cli.quickstart;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.local.RedisDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes a CDS archive from a class list, using a separate JVM. Unlike a dynamic archive, which a JVM writes on exit,
 * this archive also contains the classes of the JDK and of old libraries, and does not depend on the JDK's own archive.
 */
final class CdsArchive {
    private static final long DUMP_TIMEOUT_SECONDS = 120;
    private static final int QUOTED_LINES = 10;

    private final Path file;
    private final Path unfinished;
    private final Process writer;

    private CdsArchive(Path file, ClassList classes, String classPath) throws IOException {
        this.file = file;
        this.unfinished = withSuffix(file, ".new");

        Files.deleteIfExists(unfinished);
        Files.write(classListFile(file), classes.lines());
        List<String> command = new ArrayList<>(List.of(ClassList.JAVA));
        // This option affects interpreter speed. It is inherited, because a JVM refuses a value that does not suit its
        // platform.
        ClassList.options()
                .filter(option -> option.startsWith("-XX:StackShadowPages="))
                .forEach(command::add);
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classListFile(file),
                "-XX:SharedArchiveFile=" + unfinished,
                "-cp",
                classPath));
        this.writer = startJvm(file, command);
    }

    /**
     * Starts writing the archive. Classes that are not on the class path are skipped.
     *
     * @param classPath the class path of the JVMs that will use the archive
     */
    static CdsArchive startDump(Path file, ClassList classes, String classPath) {
        try {
            return new CdsArchive(file, classes, classPath);
        } catch (IOException e) {
            throw failure(file, e.toString(), e);
        }
    }

    /** Starts a helper JVM. Its output is kept in a file beside the archive, so that a failure can show its cause. */
    static Process startJvm(Path archive, List<String> command) throws IOException {
        return ProcessReaper.start(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(withSuffix(archive, ".log").toFile()));
    }

    /** Returns the name of that file and its last lines, for an error message. */
    static String outputTail(Path archive) {
        Path log = withSuffix(archive, ".log");
        return "Its output is in " + log + ", and ends with:\n" + RedisDirectory.lastLines(log, QUOTED_LINES);
    }

    private static Path classListFile(Path file) {
        return withSuffix(file, ".classes");
    }

    static Path withSuffix(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** Waits until the archive is written, then replaces the previous archive with it. */
    void await() {
        try {
            if (!writer.waitFor(DUMP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                writer.destroyForcibly();
                throw failure(
                        file,
                        "java -Xshare:dump did not finish within " + DUMP_TIMEOUT_SECONDS
                                + " s; the machine may be overloaded",
                        null);
            }
            if (writer.exitValue() != 0) {
                Files.deleteIfExists(unfinished);
                throw failure(
                        file,
                        "java -Xshare:dump exited with code " + writer.exitValue() + ". " + outputTail(file),
                        null);
            }
            flush();
            Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
            Files.delete(classListFile(file));
            Files.deleteIfExists(withSuffix(file, ".log"));
        } catch (IOException e) {
            throw failure(file, e.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(
                    ExitCode.INTERRUPTED, "Interrupted while writing the CDS archive " + file + ".", e);
        }
    }

    /**
     * Syncs the archive to disk. Otherwise the kernel would write it about 30 s later, and delay the Raft commits of a
     * cluster that has started by then. Also, a JVM does not validate the archive that it maps, so a power loss must
     * not leave a partial archive under the final name.
     */
    private void flush() throws IOException {
        try (FileChannel written = FileChannel.open(unfinished)) {
            written.force(true);
        }
    }

    private static CommandFailure failure(Path file, String reason, Exception cause) {
        return new CommandFailure(ExitCode.FAILED, "Cannot write the CDS archive " + file + ": " + reason, cause);
    }
}
