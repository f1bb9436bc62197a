package io.slotkeeper.cli.quickstart;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.JavaCommand;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A class-data archive that a JVM of its own writes, of the classes that another one has listed. Unlike one that a JVM writes as it
 * exits, it holds the classes of the JDK and of old libraries too, and needs no archive of the JDK.
 */
final class ClassArchive {
    private static final long WRITING_SECONDS = 120;

    private final Path file;
    private final Path unfinished;
    private final Process writer;

    private ClassArchive(Path file, ClassList classes, String classPath) throws IOException {
        this.file = file;
        this.unfinished = beside(file, ".new");
        Files.deleteIfExists(unfinished);
        Files.write(list(file), classes.lines());
        List<String> command = JavaCommand.begin();
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + list(file),
                "-XX:SharedArchiveFile=" + unfinished,
                "-cp",
                classPath));
        this.writer = ProcessReaper.start(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD));
    }

    /**
     * Begins to write it; classes that are not on the class path are passed over.
     *
     * @param classPath of those who will use the archive
     */
    static ClassArchive begin(Path file, ClassList classes, String classPath) {
        try {
            return new ClassArchive(file, classes, classPath);
        } catch (IOException e) {
            throw failure(file, e.toString(), e);
        }
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static Path list(Path file) {
        return beside(file, ".classes");
    }

    private static Path beside(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    /** Waits until it is written, and puts it in the place of the one before. */
    void await() {
        try {
            if (!writer.waitFor(WRITING_SECONDS, TimeUnit.SECONDS)) {
                writer.destroyForcibly();
                throw failure(
                        file,
                        "java -Xshare:dump has not ended within " + WRITING_SECONDS + " s; is the machine busy?",
                        null);
            }
            if (writer.exitValue() != 0) {
                throw failure(file, "java -Xshare:dump has failed; is there room for 100 MB?", null);
            }
            flush();
            Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
            Files.delete(list(file));
        } catch (IOException e) {
            throw failure(file, e.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while classes were noted in " + file + ".", e);
        }
    }

    /**
     * Left to itself the system writes it half a minute later, and a commit of the cluster that has started by then waits behind it. And a JVM does not
     * check what it maps, so a power loss must leave no half archive under the final name.
     */
    private void flush() throws IOException {
        try (FileChannel written = FileChannel.open(unfinished)) {
            written.force(true);
        }
    }

    private static CommandFailure failure(Path file, String why, Exception cause) {
        return new CommandFailure(ExitCode.FAILED, "The classes are not noted in " + file + ": " + why, cause);
    }
}
