package io.slotkeeper.cli.quickstart;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The output of a helper JVM. It is kept in a file beside the CDS archive, so that a failure can show its cause. */
final class JvmOutput {

    private static final int QUOTED_LINES = 10;

    private final Path file;

    JvmOutput(Path archive) {
        this.file = archive.resolveSibling(archive.getFileName() + ".log");
    }

    ProcessBuilder capture(ProcessBuilder process) {
        return process.redirectErrorStream(true).redirectOutput(file.toFile());
    }

    /** Returns the name of the file and its last lines, for an error message. */
    String tail() {
        try {
            List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return "Its output is in " + file + ", and ends with:\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()));
        } catch (IOException e) {
            return "Its output cannot be read: " + e;
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
