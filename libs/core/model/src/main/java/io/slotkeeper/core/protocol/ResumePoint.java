package io.slotkeeper.core.protocol;

/**
 * The end of the data that a primary loaded from disk at startup. A replica that is past this point has writes that the
 * primary has lost. The value applies until a full sync replaces the data.
 *
 * @param replicationId the replication id of the loaded data ({@code master_replid2}). It is empty if unknown: the
 *     process was a replica before, loaded nothing, or is older than Redis 7.0
 * @param offset the offset of the first missing byte ({@code second_repl_offset})
 */
public record ResumePoint(String replicationId, long offset) {
    /** The value when the end of the loaded data is unknown. */
    public static final ResumePoint UNKNOWN = new ResumePoint("", -1);
}
