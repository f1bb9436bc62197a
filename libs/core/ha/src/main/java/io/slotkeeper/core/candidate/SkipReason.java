package io.slotkeeper.core.candidate;

/** The reasons why a failover is skipped although a finding calls for it. The names are stable. */
public enum SkipReason {
    /** The operator has paused automatic failovers. */
    MAINTENANCE_PAUSE("failovers are paused for maintenance"),
    /** The shard's last failover is too recent. */
    MIN_INTERVAL("the shard was failed over less than failover-min-interval ago"),
    /** The primary soon had the same problem as the one that it replaced. */
    FAILOVER_DID_NOT_HELP("the previous primary was replaced for the same reason, and that did not help"),
    /** No replica is eligible for promotion. */
    NO_ELIGIBLE_REPLICA("no replica can be promoted"),
    /** The replicas that are otherwise eligible lag too far behind. */
    REPLICAS_LAG("the replication lag of every available replica is too large"),
    /** No replica provably has all confirmed writes. */
    CONFIRMED_WRITES_AT_RISK("no replica is known to have all confirmed writes"),
    /** A replica that is not up yet may have more data than the available replicas. */
    REPLICA_AWAITED("waiting for another replica that may have newer data"),
    /** The old primary may still accept writes on the other side of a partition. */
    LEASE_NOT_OVER("the old primary may still accept writes until its lease has expired"),
    /** Nothing shows that the old primary has stopped. */
    NO_LEASE_TIMER("no replica's agent holds a lease timer on the old primary, so it may still accept writes"),
    /** By policy, a primary that part of the cluster can still reach is not replaced. */
    PARTITION_POLICY("a replica still reaches the primary, and promote-partitioned is off"),
    /** The old primary hangs and cannot be fenced. */
    CANNOT_FENCE(
            "the old primary cannot be fenced, because its agent cannot kill the process; restart the process or its container manually"),
    /** A quorum of coordinators has not confirmed the leadership recently. */
    LEADER_ISOLATED("the leader may be isolated, because a quorum of coordinators has not confirmed its leadership"),
    /** The leader's own event loop is delayed. */
    LEADER_OVERLOADED("the leader is overloaded, so the missing heartbeats may only be delayed"),
    /** Too many agents are silent at once. */
    MASS_SILENCE(
            "so many hosts have stopped sending heartbeats that the leader itself may be cut off; it waits until the old primary's lease has expired"),
    /** The shard is not active, so no election can start. */
    ELECTION_OPEN("another failover or switchover of the shard is in progress");

    private final String text;

    SkipReason(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
