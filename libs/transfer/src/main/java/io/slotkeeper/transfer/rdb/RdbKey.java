package io.slotkeeper.transfer.rdb;

import io.slotkeeper.core.slot.KeySlot;
import java.util.Set;

/**
 * A key of an RDB. Callers must not change its arrays.
 *
 * @param database 0, except in the RDB of a server with several databases
 * @param expiresAtMillis the expiry time in milliseconds since 1970, or 0 for none, as in {@code RESTORE}. A time of 0
 *     or below in the file becomes 1.
 * @param size the size in bytes of the key's name, value and metadata in the RDB
 * @param payload the value as {@code RESTORE} takes it; empty if the reader was created without payloads
 */
@SuppressWarnings("ArrayRecordComponent") // Keys are never compared, and values are too large to copy.
public record RdbKey(
        int database,
        byte[] name,
        long expiresAtMillis,
        long size,
        ValueType type,
        Set<ValueFeature> features,
        byte[] payload) {

    public int slot() {
        return KeySlot.of(name);
    }

    /** Returns whether {@code RESTORE} would discard the key at that time. */
    public boolean isExpiredAt(long epochMillis) {
        return expiresAtMillis != 0 && expiresAtMillis <= epochMillis;
    }

    /** Returns whether the key is a hash in which some fields expire. */
    public boolean hasFieldTtls() {
        return features.contains(ValueFeature.FIELD_TTL);
    }

    /**
     * Returns whether the key needs a module to be loaded: it is a module value, or has key metadata that may not be
     * ignored.
     */
    public boolean needsModule() {
        return type == ValueType.MODULE_2 || features.contains(ValueFeature.MANDATORY_KEY_METADATA);
    }
}
