package io.slotkeeper.simulation.loss;

/** A documented limit of the product or of the model, under which a check does not apply. Every run counts and prints its exemptions. */
public enum Exemption {
    SLOTS_MOVED_AWAY("a shard gave away all its slots, and the model does not follow single writes into other shards"),
    RESTART_DURING_OTHER_FAULT(
            "a primary restarted during another fault, and served old data before it was compared with the other nodes"),
    SAME_LINEAGE_NOTE(
            "primary and replica both restarted, from files that were written between the same two replication history markers"),
    NO_LINEAGE("a primary of Redis 6.2, which stores no replication history, restarted and its data was kept"),
    PRIMARY_FOLLOWS_NO_NODE(
            "a demoted primary of Redis 7.2 or 8 could not be promoted again, and the operator ran a failover"),
    RESTART_WHILE_RELEASED(
            "a node restarted while its group was released, so Slotkeeper neither prevented nor reported a loss"),
    HOST_LOST_WITHOUT_TIMER(
            "a primary's host was lost while no candidate held a lease timer that counts, and the operator forced a failover");

    private final String description;

    Exemption(String description) {
        this.description = description;
    }

    /** Returns when the exemption applies, and what is not checked then. */
    public String description() {
        return description;
    }
}
