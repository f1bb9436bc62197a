package io.slotkeeper.core.failover;

import io.slotkeeper.core.request.RefusalCode;

/** The reasons why an election is aborted. The names are stable, because they are stored in the history. */
public enum AbortCode {
    PROMOTION_FAILED("The replica could not be promoted", RefusalCode.REPLICA_DOWN),
    CANDIDATE_GONE("The replica that was chosen for promotion has failed", RefusalCode.REPLICA_DOWN),
    CANDIDATE_BEHIND(
            "The replica that was chosen for promotion may lack confirmed writes",
            RefusalCode.CONFIRMED_WRITES_AT_RISK),
    FENCE_FAILED("The old primary could not be fenced", RefusalCode.PRIMARY_NOT_FENCED),
    PAUSE_FAILED("Writes on the primary could not be paused", RefusalCode.PRIMARY_DOWN),
    HISTORY_CHANGED("The replica is not in sync with the primary's current process", RefusalCode.REPLICA_NOT_IN_SYNC),
    SWITCHOVER_TIMED_OUT(
            "The switchover missed its deadline and was rolled back, so the old primary keeps its role",
            RefusalCode.TIMED_OUT),
    /** The only outcome of a switchover that may lose acknowledged writes. */
    CANDIDATE_CUT_OFF(
            "The replica crashed or became unreachable during its promotion, so the old primary keeps its role. Writes that the replica"
                    + " accepted as a primary, if any, are lost",
            RefusalCode.TIMED_OUT);

    private final String text;
    private final RefusalCode refusal;

    AbortCode(String text, RefusalCode refusal) {
        this.text = text;
        this.refusal = refusal;
    }

    public String text() {
        return text;
    }

    /**
     * Returns whether the replica itself caused the abort, so that another replica should be tried first. A replica
     * that was down and has come back is judged only by its data.
     */
    boolean blamesCandidate() {
        return this == PROMOTION_FAILED;
    }

    /** Returns the refusal code for the request that asked for the promotion. */
    public RefusalCode refusal() {
        return refusal;
    }
}
