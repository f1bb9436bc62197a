package io.slotkeeper.transfer.rdb;

/**
 * Whether a server writes an extra length byte behind a listpack element of exactly 2^14 - 1 or 2^21 - 1 bytes, such as a string of 16,378
 * bytes. The RDB type does not reveal this. A server accepts the other form in {@code RESTORE} and crashes when the element is read.
 */
public enum ListpackPadding {
    /** Redis up to 7.0. */
    PADDED,
    /** Redis 8.8, Valkey 9.1 and later. */
    COMPACT,
    /** A mixed cluster, or a release in between, whose patch releases may have either form. Listpacks stay as they are. */
    UNKNOWN
}
