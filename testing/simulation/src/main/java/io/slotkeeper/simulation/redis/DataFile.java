package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.protocol.Lineage;

/**
 * A data set in a file.
 *
 * @param data null when it is empty
 * @param replicationId of the history that it is of, if the file says so: only dumps do
 * @param offset where in that history it ends
 * @param lineage what was noted in it
 */
public record DataFile(Write data, long keys, String replicationId, long offset, Lineage lineage) {
    static final DataFile NOTHING = new DataFile(null, 0, "", 0, Lineage.NONE);
}
