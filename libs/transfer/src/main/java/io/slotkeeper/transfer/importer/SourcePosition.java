package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;

/**
 * The position up to which the data of one source server has been imported. The import marker stores it as JSON.
 *
 * @param address the address of the server, for messages
 * @param runId identifies the server process
 * @param replicationId identifies its replication history
 * @param offset the newest replication offset whose data may be in the cluster
 */
record SourcePosition(String address, String runId, String replicationId, long offset) {
    /** Returns the current position of a server, from its {@code INFO replication}. */
    static SourcePosition of(String address, String runId, ServerReply replication) {
        return new SourcePosition(
                address, runId, replication.infoField("master_replid"), replication.infoNumber("master_repl_offset"));
    }

    /**
     * Returns whether a server with this run ID and this {@code INFO replication} has received every write up to this
     * position.
     */
    boolean isContinuedBy(String otherRunId, ServerReply replication) {
        boolean sameProcess = runId.equals(otherRunId);
        String current = replication.infoField("master_replid");
        String previous = replication.infoField("master_replid2");
        if (replicationId.isEmpty()) {
            return sameProcess;
        }
        if (current.equals(replicationId)) {
            return sameProcess || replication.infoNumber("master_repl_offset") >= offset;
        }
        if (previous.equals(replicationId)) {
            return replication.infoNumber("second_repl_offset") > offset;
        }
        // A primary generates a new replication ID when it creates or frees its backlog.
        return sameProcess && replication.infoField("role").equals("master") && previous.matches("0*");
    }

    SourcePosition advancedTo(long newer) {
        return newer > offset ? new SourcePosition(address, runId, replicationId, newer) : this;
    }
}
