package io.slotkeeper.core.safety;

/** Where a node's data comes from, judged by the {@link DataSet} of its shard. */
public enum Origin {
    /** It is the shard's data, of whatever age. */
    OWN,
    /** The node has replicated it from another shard, whose running primary has all of it. */
    OTHER_SHARD,
    /** It comes from a server or a file outside the shard. */
    FOREIGN,
    /** The node's agent is about to report the history marker, which will decide. */
    UNREAD,
    /** Nothing shows it: the node is empty or has no marker, or the Raft log has no data set for the shard. */
    UNKNOWN;

    /** Returns whether the data must not be served as the shard's. */
    public boolean isForeign() {
        return this == OTHER_SHARD || this == FOREIGN;
    }
}
