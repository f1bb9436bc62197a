package io.slotkeeper.transfer.rdb;

import io.slotkeeper.core.slot.KeySlot;
import java.util.Set;

/** A key of an RDB. Callers must not change the arrays that it returns. */
public final class RdbKey {
    private final int database;
    private final byte[] name;
    private final long expiresAtMillis;
    private final long size;
    private final ValueType type;
    private final Set<ValueFeature> features;
    private final byte[] payload;

    RdbKey(
            int database,
            byte[] name,
            long expiresAtMillis,
            long size,
            ValueType type,
            Set<ValueFeature> features,
            byte[] payload) {
        this.database = database;
        this.name = name;
        this.expiresAtMillis = expiresAtMillis;
        this.size = size;
        this.type = type;
        this.features = features;
        this.payload = payload;
    }

    /** Returns the database, which is 0 except in the RDB of a server with several databases. */
    public int database() {
        return database;
    }

    public byte[] name() {
        return name;
    }

    public int slot() {
        return KeySlot.of(name);
    }

    /**
     * Returns the expiry time in milliseconds since 1970, or 0 for none, as in {@code RESTORE}. A time of 0 or below in
     * the file is returned as 1.
     */
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /** Returns whether {@code RESTORE} would discard the key at that time. */
    public boolean isExpiredAt(long epochMillis) {
        return expiresAtMillis != 0 && expiresAtMillis <= epochMillis;
    }

    /** Returns the size in bytes of the key's name, value and metadata in the RDB. */
    public long size() {
        return size;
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

    /** Returns the value as {@code RESTORE} takes it; empty if the reader was created without payloads. */
    public byte[] payload() {
        return payload;
    }

    ValueType type() {
        return type;
    }

    Set<ValueFeature> features() {
        return features;
    }
}
