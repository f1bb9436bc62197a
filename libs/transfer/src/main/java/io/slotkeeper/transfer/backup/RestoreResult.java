package io.slotkeeper.transfer.backup;

import java.util.List;

/**
 * The outcome of a restore.
 *
 * @param restored keys that were written; in a dry run, the keys that were selected
 * @param present keys that already existed and were left unchanged
 * @param expired keys that were skipped because their TTL had passed
 * @param unreadable keys whose values the servers rejected
 * @param problems one sentence for each part of the backup that is not in the cluster although it was asked for
 */
public record RestoreResult(long restored, long present, long expired, long unreadable, List<String> problems) {}
