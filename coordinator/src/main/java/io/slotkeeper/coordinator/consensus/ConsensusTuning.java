package io.slotkeeper.coordinator.consensus;

/**
 * Raft parameters that only tests change.
 *
 * @param snapshotEvery the number of entries between two snapshots
 * @param proposeTimeoutMillis the time after which the outcome of a proposal counts as unknown
 * @param segmentBytes the size at which a log segment is closed; only closed segments are purged after a snapshot
 * @param electionTimeoutMillis the minimum election timeout: how long a follower waits for a silent leader before it starts an
 *     election
 */
record ConsensusTuning(long snapshotEvery, long proposeTimeoutMillis, int segmentBytes, long electionTimeoutMillis) {

    static final ConsensusTuning DEFAULT = new ConsensusTuning(10_000, 5_000, 8 << 20, 300);
}
