package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;

/** Reads the group size from a data directory before the directory is opened. Stateless; methods block. */
public final class KnownGroup {
    private KnownGroup() {}

    /**
     * Returns the number of voters recorded in the directory. Returns empty if the directory belongs to no group, or if
     * its coordinator is not a voter. Errors are ignored here, and reported when the directory is opened.
     */
    public static OptionalInt size(Path dataDir) {
        try {
            GroupManifest manifest = GroupManifest.read(dataDir);
            return manifest.state() == GroupManifest.State.SETTLED
                    ? OptionalInt.of(manifest.peers().split(",").length)
                    : OptionalInt.empty();
        } catch (IOException | DataDirectoryException e) {
            return OptionalInt.empty();
        }
    }
}
