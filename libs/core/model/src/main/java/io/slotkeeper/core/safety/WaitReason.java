package io.slotkeeper.core.safety;

/** Why the {@link Gate} does not permit an action yet. */
public enum WaitReason {
    OLD_PRIMARY_MAY_WRITE,
    /** The old primary may hold a peer lease that the candidate's agent does not know of. */
    NO_LEASE_PEER,
    OTHER_PRIMARY,
    LEADERSHIP_UNCONFIRMED,
    MAY_LACK_CONFIRMED_WRITES,
    NOT_THE_OWNER,
    /** A report is missing. No timeout replaces it. */
    NOT_COMPARED,
    /** Another node has newer data, and should be promoted. */
    NEWER_DATA,
    FOREIGN_DATA,
    /** The data has diverged, or its age is unknown. */
    DATA_CONFLICT;

    /** Returns whether the data stays as it is until the operator decides or another node is promoted. */
    public boolean protectsData() {
        return this == NEWER_DATA || this == FOREIGN_DATA || this == DATA_CONFLICT;
    }
}
