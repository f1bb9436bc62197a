package io.slotkeeper.transfer.rdb;

import io.slotkeeper.core.slot.KeySlot;
import java.util.Set;

/** A key of an RDB. Callers must not change the arrays that it returns. */
public final class DumpedKey {
    private final int database;
    private final byte[] name;
    private final long expiresAtMillis;
    private final long size;
    private final ValueType type;
    private final Set<ValueFeature> features;
    private final byte[] payload;

    DumpedKey(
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

    /** 0, except in the RDB of a server with several databases. */
    public int database() {
        return database;
    }

    public byte[] name() {
        return name;
    }

    public int slot() {
        return KeySlot.of(name);
    }

    /** Milliseconds since 1970; 0 for never, as in {@code RESTORE}. A time of 0 or below in the file is returned as 1. */
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /** Whether {@code RESTORE} would discard the key at that time. */
    public boolean isExpiredAt(long epochMillis) {
        return expiresAtMillis != 0 && expiresAtMillis <= epochMillis;
    }

    /** Bytes of its name, value and metadata in the RDB. */
    public long size() {
        return size;
    }

    /** Whether it is a hash of which some fields expire. */
    public boolean hasFieldTtls() {
        return features.contains(ValueFeature.FIELD_TTL);
    }

    /** Whether only a server with the right module loads it: a module value, or key metadata that may not be ignored. */
    public boolean needsModule() {
        return type == ValueType.MODULE_2 || features.contains(ValueFeature.MANDATORY_KEY_METADATA);
    }

    /** Its value, as {@code RESTORE} takes it; empty if the reader was created without payloads. */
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
