package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.raftlog.ClusterState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Converts the coordinator state to a backup, and restores a data directory from a backup.
 *
 * <p>A restored directory belongs to a new group, so that no vote of the old group counts. Restore all coordinators of
 * a group from the same backup, and only once: the same backup and the same peers always produce the same group name.
 *
 * <p>Stateless; {@link #restore} blocks.
 */
public final class LogBackup {
    private LogBackup() {}

    /** Encodes the state in the format of a snapshot file. */
    public static byte[] of(ClusterState state) {
        return SnapshotFile.encode(state);
    }

    /**
     * Decodes a backup.
     *
     * @param file the source of the backup, for error messages
     * @throws DataDirectoryException if the bytes were not produced by {@link #of}
     */
    public static ClusterState read(Path file, byte[] backup) {
        return SnapshotFile.decode(file, backup);
    }

    /**
     * Creates a coordinator's data directory from a state. The restored coordinator only observes the nodes at first,
     * because they may have changed since the backup.
     *
     * @throws DataDirectoryException if the directory is not empty, or cannot be written
     */
    public static void restore(ConsensusOptions options, ClusterState state) {
        ClusterState observing = state.asRestoredFromBackup();
        // Include the peers, so that different groups restored from the same backup get different names.
        String content = UUID.nameUUIDFromBytes(of(observing)) + "/" + options.peers();
        String group = "slotkeeper-" + UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8));
        DataDirectory.create(options, group, observing);
    }
}
