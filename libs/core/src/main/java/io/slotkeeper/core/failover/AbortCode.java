package io.slotkeeper.core.failover;

import io.slotkeeper.core.request.RefusalCode;

/** Why an election was given up. The names are stable: they stand in the history. */
public enum AbortCode {
    PROMOTION_FAILED("The replica could not be promoted", RefusalCode.REPLICA_DOWN),
    CANDIDATE_GONE("The replica to be promoted is gone itself", RefusalCode.REPLICA_DOWN),
    FENCE_FAILED("The old primary could not be made to refuse writes", RefusalCode.PRIMARY_NOT_FENCED),
    PAUSE_FAILED("The primary's writes could not be paused", RefusalCode.PRIMARY_DOWN),
    HISTORY_CHANGED("The replica does not follow the process that the primary is now", RefusalCode.REPLICA_NOT_IN_SYNC),
    SWITCHOVER_TIMED_OUT(
            "The switchover did not finish before its deadline and was undone; the old primary goes on",
            RefusalCode.TIMED_OUT),
    /** The only end of a switchover that may lose acknowledged writes. */
    CANDIDATE_CUT_OFF(
            "The replica died or was cut off in the moment of its promotion; the old primary goes on. Writes that the replica"
                    + " accepted in that moment, if any, are lost",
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

    /** The replica itself is to blame, so another one should be tried first. One that was gone and is back is judged by what it holds. */
    boolean blamesCandidate() {
        return this == PROMOTION_FAILED;
    }

    /** What the person who asked for the promotion is told. */
    public RefusalCode refusal() {
        return refusal;
    }
}
