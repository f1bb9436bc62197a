package io.slotkeeper.agent.command;

import io.slotkeeper.core.protocol.Guard;

/** What an agent has promised, and whether its node may accept writes. All on the agent's event loop. */
public interface Guardian extends PromotionGuardian {
    /** A leader has the node fenced: only a leader may lift that. Called before the node is told. */
    void fencedByOrder(long epoch);

    /** By how much the server's own pause is to be longer than usual. */
    long pauseGraceNanos();

    /**
     * A leader has writes paused: when that time has passed without {@link #writesResumed}, the node is fenced.
     *
     * @param unpause ends the rest of the grace then
     */
    void writesPaused(long untilNanos, long graceNanos, Runnable unpause);

    /** A leader has the pause ended. */
    void writesResumed();

    /** A leader's fence is lifted, or could not be put up. */
    void unfencedByOrder();

    /** Whether the node is fenced or just being fenced, by whomever. */
    boolean isFenced();

    /** Whether a leader's order of that shard epoch may lift the node's fence at this moment. */
    boolean mayUnfence(long epoch);

    /** Whether an order to feed replicas was given for the node's present process. */
    boolean mayFeed(Guard guard);

    /** An order of a leader's term, as a {@link io.slotkeeper.core.protocol.Rank}, is obeyed. */
    void obeyed(long term);

    /** The node is none of this agent's business any more, whatever lease is still on its way. */
    void released();
}
