package io.slotkeeper.agent.process;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files of another process, resolved as that process sees them: it may have another root directory.
 *
 * @param proc its directory in {@code /proc}
 */
public record ProcessFiles(long pid, Path proc) {
    /**
     * Resolves an absolute path of the process. Its root is hidden when it runs in a user namespace of its own, as with systemd's {@code PrivateUsers};
     * the agent's root is used then. Blocks.
     */
    public Path resolve(String path) {
        Path root = proc.resolve("root");
        return Files.isDirectory(root) ? root.resolve(path.replaceFirst("^/+", "")) : Path.of(path);
    }

    /** What its standard output is connected to. */
    Path standardOutput() {
        return proc.resolve("fd/1");
    }
}
