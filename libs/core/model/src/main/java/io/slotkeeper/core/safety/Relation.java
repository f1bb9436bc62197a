package io.slotkeeper.core.safety;

/** How the data of one node relates to that of another; see {@link Position#compareTo}. */
public enum Relation {
    /** Both have the same writes. */
    SAME,
    /** It has all of the other's writes, except those that a reported failover has given up. */
    AHEAD,
    /** The other is ahead. */
    BEHIND,
    /** Both continue the same data set, and each has writes that the other lacks. */
    DIVERGED,
    /** They have no stream in common, so their ages mean nothing. */
    FOREIGN,
    /** The positions are too uncertain for any other answer. */
    UNKNOWN;

    /** Returns whether the other's data may be replaced by this data. */
    public boolean includesOther() {
        return this == SAME || this == AHEAD;
    }

    /** Returns whether neither may replace the other, so that the operator has to choose. */
    public boolean isConflict() {
        return this == DIVERGED || this == FOREIGN || this == UNKNOWN;
    }
}
