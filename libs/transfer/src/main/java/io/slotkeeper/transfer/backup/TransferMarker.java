package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.rdb.RdbKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The marker keys that show that a cluster's data is incomplete because an import or a restore has not finished. */
public enum TransferMarker {
    IMPORT("slotkeeper:import", "an import"),
    RESTORE("slotkeeper:restore", "a restore");

    private static final TransferMarker[] ALL = values();

    private final String key;
    private final byte[] keyBytes;
    private final String label;

    TransferMarker(String key, String label) {
        this.key = key;
        this.keyBytes = key.getBytes(StandardCharsets.US_ASCII);
        this.label = label;
    }

    /** Returns the marker that a key is. Markers exist only in database 0. */
    static Optional<TransferMarker> of(RdbKey key) {
        for (TransferMarker marker : ALL) {
            if (key.database() == 0 && Arrays.equals(marker.keyBytes, key.name())) {
                return Optional.of(marker);
            }
        }
        return Optional.empty();
    }

    /** Returns the name of the key. */
    public String key() {
        return key;
    }

    /** Returns the warning for a backup that contains this key. */
    String warning() {
        return "Warning: the backup may lack data because " + label
                + " had not finished when it was taken (it contains the key " + key + ").";
    }
}
