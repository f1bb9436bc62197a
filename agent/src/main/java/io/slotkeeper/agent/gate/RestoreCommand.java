package io.slotkeeper.agent.gate;

import io.vertx.core.buffer.Buffer;
import java.util.Locale;

/**
 * One command that a source sends while it migrates keys. Of the payload only what tells it apart is kept.
 *
 * @param name as the source sent it
 * @param key of a {@code RESTORE}; empty for other commands
 * @param nameless the key is too long to be kept, and stands here as an empty one
 * @param print of the payload; {@link Fingerprint#NONE} when there is none
 */
record RestoreCommand(String name, Buffer key, boolean nameless, Fingerprint print) {
    /** Whether it brings a key. */
    boolean isRestore() {
        return isRestore(name);
    }

    /** Whether it brings a key whose name is known, be it the empty one. */
    boolean namesKey() {
        return isRestore() && !nameless;
    }

    /** Whether it names a key without a value: a source's agent cuts off earlier connections that way. */
    boolean isFence() {
        return isRestore() && print.equals(Fingerprint.NONE);
    }

    static boolean isRestore(String name) {
        return name.toUpperCase(Locale.ROOT).startsWith("RESTORE");
    }
}
