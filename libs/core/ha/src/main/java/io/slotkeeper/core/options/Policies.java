package io.slotkeeper.core.options;

import io.slotkeeper.core.plan.Grouping;

/**
 * The behavior that operators can choose. It must be the same on all coordinators.
 *
 * @param writeSafety how acknowledged writes are protected
 * @param shardLoss how to handle a shard whose nodes are all down
 * @param foreignChange how to handle slots and managed configuration that were changed outside Slotkeeper
 * @param spares how to use nodes that are in no shard
 * @param grouping how the nodes of a new cluster are grouped into shards
 * @param uncleanRecovery whether a shard continues with the newest data when all nodes are back, and none provably has all confirmed writes
 * @param backupMaxAgeMillis the age at which the newest good backup is overdue; 0 for never
 * @param disposableData the groups and shards that give up their data to serve again
 */
public record Policies(
        WriteSafety writeSafety,
        ShardLoss shardLoss,
        ForeignChangePolicy foreignChange,
        SparePolicy spares,
        Grouping grouping,
        boolean uncleanRecovery,
        long backupMaxAgeMillis,
        DisposableData disposableData) {
    /** The default policies. */
    public static final Policies DEFAULTS = new Policies(
            WriteSafety.LEASE,
            ShardLoss.waiting(),
            ForeignChangePolicy.REVERT,
            SparePolicy.WAIT,
            Grouping.SPREAD,
            false,
            0,
            DisposableData.NONE);

    /** Returns a copy with another write safety mode. */
    public Policies with(WriteSafety other) {
        return new Policies(
                other, shardLoss, foreignChange, spares, grouping, uncleanRecovery, backupMaxAgeMillis, disposableData);
    }
}
