package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.safety.ReplicationHistory;

/**
 * A data set stored in an RDB or AOF.
 *
 * @param data null if the data set is empty
 * @param replicationId the replication ID stored in the file; only an RDB has one
 * @param offset the replication offset at which the data ends
 * @param history the replication history that agents stored in the data
 */
public record DataFile(Write data, long keys, String replicationId, long offset, ReplicationHistory history) {
    static final DataFile NOTHING = new DataFile(null, 0, "", 0, ReplicationHistory.NONE);
}
