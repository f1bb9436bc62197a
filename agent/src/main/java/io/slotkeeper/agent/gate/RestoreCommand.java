package io.slotkeeper.agent.gate;

import io.vertx.core.buffer.Buffer;
import java.util.Locale;

/**
 * One command that a source node sends during a key migration. Only a fingerprint of the payload is kept.
 *
 * @param name the command name as the source sent it
 * @param key the key of a {@code RESTORE}; empty for other commands
 * @param keyTooLong whether the key was too long to keep, in which case {@code key} is empty
 * @param fingerprint the payload's fingerprint; {@link Fingerprint#NONE} if there is no payload
 */
record RestoreCommand(String name, Buffer key, boolean keyTooLong, Fingerprint fingerprint) {
    /** Returns whether the command restores a key. */
    boolean isRestore() {
        return isRestore(name);
    }

    /** Returns whether the command restores a key whose name is known. The name may be the empty string. */
    boolean hasKnownKey() {
        return isRestore() && !keyTooLong;
    }

    /**
     * Returns whether this is a {@code RESTORE} without a value, which a source's agent sends to cut off its earlier
     * connections.
     */
    boolean isFence() {
        return isRestore() && fingerprint.equals(Fingerprint.NONE);
    }

    static boolean isRestore(String name) {
        return name.toUpperCase(Locale.ROOT).startsWith("RESTORE");
    }
}
