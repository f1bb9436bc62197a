package io.slotkeeper.core.protocol;

import java.util.function.Predicate;

/**
 * The behaviors in which servers differ, each with the releases that have it. The names are part of the agent protocol.
 */
public enum Capability {
    /** Scripts obey {@code min-replicas-to-write}, so the server can be fenced. Other servers are not supported. */
    FENCES_SCRIPTS(release -> release.valkey() || release.isAtLeast(6, 2, 7)),
    /** {@code CLUSTER ADDSLOTSRANGE} exists. */
    SLOT_RANGES(release -> release.valkey() || release.isAtLeast(7, 0, 0)),
    /** {@code SCRIPT LOAD} is not replicated. */
    LOCAL_SCRIPT_CACHE(release -> release.valkey() || release.isAtLeast(7, 0, 0)),
    /** A replica still reports its offset after it has given up a partial resync. */
    KEEPS_REPLICA_OFFSET(release -> release.valkey() || release.isAtLeast(7, 0, 0)),
    /** {@code CLUSTER FORGET} spreads by gossip for a minute. */
    SPREADS_BANS(release -> release.valkey() || release.isAtLeast(7, 2, 0)),
    /** A primary that loses slots by gossip replicates the deletion of their keys. */
    REPLICATES_SLOT_DELETION(release -> release.valkey() || release.isAtLeast(7, 2, 0)),
    /** The leader does not trust a key count of a slot that the node neither owns nor imports. */
    MAY_HIDE_KEYS(release -> !release.valkey() && release.isAtLeast(8, 0, 0)),
    /** The server counts no key of such a slot, and a takeover may delete them. */
    HIDES_KEYS(release -> !release.valkey() && release.isAtLeast(8, 4, 0)),
    /** The server follows Valkey's rules for gossip, failover and replicated slot states. */
    VALKEY_CLUSTER(ServerRelease::valkey),
    /** A takeover inside a transaction is announced to the cluster only after the transaction. */
    ANNOUNCES_AFTER_TRANSACTION(release -> release.valkey() && release.isAtLeast(9, 0, 0)),

    /** A replica refuses {@code CLUSTER ADDSLOTS} and {@code DELSLOTS}. */
    REPLICAS_REFUSE_SLOTS(release -> release.valkey() && release.isAtLeast(9, 2, 0));

    private final Predicate<ServerRelease> rule;

    Capability(Predicate<ServerRelease> rule) {
        this.rule = rule;
    }

    public boolean isIn(ServerRelease release) {
        return rule.test(release);
    }
}
