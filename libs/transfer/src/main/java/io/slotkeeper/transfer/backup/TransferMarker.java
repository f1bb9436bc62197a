package io.slotkeeper.transfer.backup;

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

    static Optional<TransferMarker> of(byte[] key) {
        for (TransferMarker marker : ALL) {
            if (Arrays.equals(marker.keyBytes, key)) {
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
