package io.slotkeeper.agent.process;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Resolves the files of another process as that process sees them, because it may have a different root directory.
 *
 * @param proc the process's directory in {@code /proc}
 */
public record ProcessFiles(long pid, Path proc) {
    /**
     * Resolves an absolute path of the process. Falls back to the agent's root if the process's root is hidden, which
     * happens in a separate user namespace such as systemd's {@code PrivateUsers}. Blocks.
     */
    public Path resolve(String path) {
        Path root = proc.resolve("root");
        return Files.isDirectory(root) ? root.resolve(path.replaceFirst("^/+", "")) : Path.of(path);
    }

    /** Returns the path of the process's standard output. */
    Path standardOutput() {
        return proc.resolve("fd/1");
    }
}
