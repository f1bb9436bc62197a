package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.codec.LaterReleaseException;
import java.nio.file.Path;

/**
 * Signals that the data directory cannot be used in its current state. The error is fatal, because starting anyway
 * could lose committed records. The coordinator never falls back to an empty log.
 */
public final class DataDirectoryException extends RuntimeException {
    private static final String RESTORE =
            "restore the whole directory from a backup; or, in a group of 3 or 5, move it away and start once with --replace;"
                    + " or, for a single coordinator whose records may be discarded, move it away to start with an empty log";

    private DataDirectoryException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Creates the exception for a file that is missing, truncated or corrupt. */
    static DataDirectoryException damaged(Path file, String problem, Throwable cause) {
        return new DataDirectoryException("refusing to start: " + file + " " + problem + "; " + RESTORE, cause);
    }

    static DataDirectoryException damaged(Path file, String problem) {
        return damaged(file, problem, null);
    }

    /** Creates the exception for a file that a later release wrote. The file is intact and must not be modified. */
    static DataDirectoryException fromLaterRelease(Path file, LaterReleaseException problem) {
        return new DataDirectoryException("cannot use " + file + ": " + problem.getMessage(), problem);
    }

    /** Creates the exception for a directory that is intact, but that this coordinator cannot use now. */
    static DataDirectoryException unusable(Path file, String problem, String remedy, Throwable cause) {
        return new DataDirectoryException("cannot use " + file + ": " + problem + "; " + remedy, cause);
    }

    static DataDirectoryException unusable(Path file, String problem, String remedy) {
        return unusable(file, problem, remedy, null);
    }
}
