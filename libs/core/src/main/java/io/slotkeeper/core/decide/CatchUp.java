package io.slotkeeper.core.decide;

/**
 * Tells when a replica has read all that its former primary has sent. A takeover closes their link, and drops the acknowledged writes that are
 * still in it. The server reads some kilobytes between two questions, so its offset moves as long as anything is left.
 *
 * <pre>
 * the link is down                              caught up: the server has read up to its end
 * the first two answers are prompt and equal    caught up
 * else, it is behind or was busy                caught up after {@link #STILL_ANSWERS} equal answers: more may be on the network
 * it refuses the question                       it runs a script and reads nothing: as one that was busy, or given up in the end
 * the time is over                              as if caught up: a fenced primary goes on sending the deletions of expired keys
 * </pre>
 *
 * Reads no clock and does no I/O; belongs to one order to promote.
 */
public final class CatchUp {
    /** The node is asked about every millisecond. */
    static final int STILL_ANSWERS = 20;

    static final long PROMPT_NANOS = 5_000_000;
    static final long LONGEST_NANOS = 1_000_000_000;

    private final long askedNanos;
    private final long patienceNanos;
    private boolean answered;
    /** Since the last answer. */
    private boolean refused;

    private long firstAnswerNanos;
    private long offset;
    private int equalAnswersLeft;

    /**
     * The node is asked for the first time.
     *
     * @param remainingNanos until the order expires; half of that is left for the takeover
     */
    public CatchUp(long remainingNanos, long now) {
        this.askedNanos = now;
        this.patienceNanos = Math.min(LONGEST_NANOS, remainingNanos / 2);
    }

    /**
     * Takes the next answer; the time counts from the first, before which the node has read nothing.
     *
     * @param readOffset how far the node has read the stream, in bytes
     * @return whether the node may take over now
     */
    public boolean isOverAfter(boolean linkUp, long readOffset, long now) {
        if (answered) {
            equalAnswersLeft = readOffset == offset ? equalAnswersLeft - 1 : STILL_ANSWERS;
        } else {
            answered = true;
            firstAnswerNanos = now;
            equalAnswersLeft = now - askedNanos <= PROMPT_NANOS ? 1 : STILL_ANSWERS;
        }
        if (refused) {
            equalAnswersLeft = STILL_ANSWERS;
            refused = false;
        }
        offset = readOffset;
        return !linkUp || equalAnswersLeft <= 0 || now - firstAnswerNanos >= patienceNanos;
    }

    /**
     * Takes a refusal in place of an answer. The script may end before a takeover arrives, so none may follow.
     *
     * @return whether the node has refused for too long
     */
    public boolean isInVainAfterRefusal(long now) {
        refused = true;
        return now - askedNanos >= patienceNanos;
    }
}
