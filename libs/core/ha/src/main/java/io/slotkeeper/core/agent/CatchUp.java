package io.slotkeeper.core.agent;

/**
 * Determines when a replica has read everything that its old primary has sent. A takeover closes the replication link
 * and drops any acknowledged writes that are still unread. The agent polls the replica's offset. The server reads
 * several kilobytes between two polls, so the offset advances as long as any data is left.
 *
 * <pre>
 * observation                            result
 * the link is down                       caught up: the server has read the stream to its end
 * the first two replies are prompt       caught up
 * and have the same offset
 * the replica is behind or was busy      caught up after {@link #STABLE_REPLIES} equal replies, because more
 *                                        data may be in transit
 * the replica replies BUSY               it runs a script and reads nothing; treated as busy, and given
 *                                        up after the timeout
 * the timeout has expired                treated as caught up, because a fenced primary keeps sending
 *                                        deletions of expired keys
 * </pre>
 *
 * <p>This class reads no clock and does no I/O. An instance belongs to one promote command.
 */
public final class CatchUp {
    /** The number of replies with an unchanged offset that ends the wait. The agent polls about once a millisecond. */
    static final int STABLE_REPLIES = 20;

    static final long PROMPT_NANOS = 5_000_000;
    static final long MAX_WAIT_NANOS = 1_000_000_000;

    private final long firstPollNanos;
    private final long timeoutNanos;
    private boolean answered;
    /** Whether the node has rejected a poll since its last reply. */
    private boolean refused;

    private long firstAnswerNanos;
    private long offset;
    private int equalAnswersLeft;

    /**
     * Starts the wait, at the time of the first poll.
     *
     * @param remainingNanos the time until the command's deadline; at least half of it is reserved for the takeover
     */
    public CatchUp(long remainingNanos, long now) {
        this.firstPollNanos = now;
        this.timeoutNanos = Math.min(MAX_WAIT_NANOS, remainingNanos / 2);
    }

    /**
     * Processes the next reply. The timeout counts from the first reply, because the node has read nothing before it.
     *
     * @param readOffset the replication offset up to which the node has read, in bytes
     * @return whether the node may take over now
     */
    public boolean checkCaughtUp(boolean linkUp, long readOffset, long now) {
        if (answered) {
            equalAnswersLeft = readOffset == offset ? equalAnswersLeft - 1 : STABLE_REPLIES;
        } else {
            answered = true;
            firstAnswerNanos = now;
            equalAnswersLeft = now - firstPollNanos <= PROMPT_NANOS ? 1 : STABLE_REPLIES;
        }
        if (refused) {
            equalAnswersLeft = STABLE_REPLIES;
            refused = false;
        }
        offset = readOffset;
        return !linkUp || equalAnswersLeft <= 0 || now - firstAnswerNanos >= timeoutNanos;
    }

    /**
     * Processes a poll that the node has rejected. The takeover must not be sent yet, because the script could end
     * before the takeover arrives.
     *
     * @return whether the node has been rejecting polls for too long
     */
    public boolean checkTimedOutAfterRefusal(long now) {
        refused = true;
        return now - firstPollNanos >= timeoutNanos;
    }
}
