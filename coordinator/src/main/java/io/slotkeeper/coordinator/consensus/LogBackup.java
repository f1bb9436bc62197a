package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.record.ClusterState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;

/**
 * What a coordinator's log has led to, as bytes for a safe place, and back. A directory that is made from a backup belongs to a new
 * group, so that no vote of the former one counts. All coordinators of a group are made from the same backup, once: the same
 * backup and peers make the same group.
 *
 * <p>Stateless; {@link #restore} blocks.
 */
public final class LogBackup {
    private LogBackup() {}

    /** As a snapshot on disk. */
    public static byte[] of(ClusterState state) {
        return SnapshotFile.encode(state);
    }

    /**
     * Reads a backup.
     *
     * @param file where it was, for messages
     * @throws DataDirectoryException if it is not what {@link #of} returned
     */
    public static ClusterState read(Path file, byte[] backup) {
        return SnapshotFile.decode(file, backup);
    }

    /**
     * Makes the data directory of a coordinator, which observes the nodes at first: they may have changed since the backup.
     *
     * @throws DataDirectoryException if the directory holds anything, or cannot be written
     */
    public static void restore(ConsensusOptions options, ClusterState state) {
        ClusterState begun = state.observing();
        // The peers count too: another group made from the same backup is another one.
        String content = UUID.nameUUIDFromBytes(of(begun)) + "/" + options.peers();
        String group = "slotkeeper-" + UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8));
        try (DataDirectory directory = DataDirectory.ofNobody(options)) {
            directory.begin(options, group, begun);
        } catch (IOException e) {
            throw DataDirectory.inaccessible(options.dataDir(), e);
        }
    }
}
