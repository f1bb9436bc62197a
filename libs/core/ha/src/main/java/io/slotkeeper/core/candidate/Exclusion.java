package io.slotkeeper.core.candidate;

/**
 * The reasons why a replica cannot be promoted. The names are stable. Each text is a clause that follows the replica's
 * name.
 */
public enum Exclusion {
    AGENT_SILENT("its agent has stopped sending heartbeats"),
    NOT_UP("it does not answer"),
    NOT_A_REPLICA("it is not a replica at the moment"),
    FOLLOWS_ANOTHER("it replicates from another primary"),
    NOT_SYNCED("it has not completed a sync since it started; a manual `failover` can promote it as a last resort"),
    STALE("it lacks writes that the primary has had for several seconds, and the primary may come back with them"),
    LAGGING("its replication lag is too large"),
    DRAINED("it is drained for a restart; `drain --undo` makes it eligible again"),
    FORMER_HOLDS_MORE(
            "a former primary may have newer data and is about to rejoin as a replica; the node with the most data is promoted after that"),
    JOINING("it has just joined or has diverged, and the primary's agent has not acknowledged it yet"),
    STANDBY("it has priority 0, so it is promoted only by a request that names it"),
    MAY_LACK_CONFIRMED_WRITES("it may lack confirmed writes"),
    DIVERGED("it has failed to apply commands of its primary"),
    FOREIGN_DATA("its data does not come from this shard"),
    DATA_UNREAD("its agent has not read its history marker yet"),
    FAILED_RECENTLY("its promotion failed a moment ago");

    private final String text;

    Exclusion(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
