package io.slotkeeper.agent.command;

import io.slotkeeper.core.protocol.Guard;

/**
 * Tracks the peer leases that an agent has granted, and whether its node may accept writes. Runs on the agent's event
 * loop.
 */
public interface WriteGuard extends PromotionGuard {
    /**
     * Records that a leader is fencing the node. Only a leader may lift that fence. Called before the fence is sent to
     * the node.
     */
    void onFenceCommand(long epoch);

    /** Returns the extra time to add to the server's own {@code CLIENT PAUSE}. */
    long pauseGraceNanos();

    /**
     * Records that a leader has paused writes. The node is fenced if the deadline passes without
     * {@link #onWritesResumed}.
     *
     * @param unpause ends the rest of the grace period after the node is fenced
     */
    void onWritesPaused(long untilNanos, long graceNanos, Runnable unpause);

    /** Records that a leader has ended the pause. */
    void onWritesResumed();

    /** Records that a leader's fence has been lifted or could not be set. */
    void onUnfenceCommand();

    /** Returns whether the node is fenced or being fenced, by the leader or by this agent. */
    boolean isFenced();

    /** Returns whether the agent enforces leases, and they let the node serve now. Says nothing about the fence. */
    boolean isLeased();

    /** Returns whether a leader's command with this shard epoch may lift the node's fence now. */
    boolean mayUnfence(long epoch);

    /** Returns whether a command to allow full syncs was issued for the node's current process. */
    boolean mayAllowSync(Guard guard);

    /** Records the term of an accepted command, as a {@link io.slotkeeper.core.protocol.FencingToken}. */
    void onTermAccepted(long term);

    /** Records that the node has been released. Leases that are still in flight are ignored. */
    void onReleased();
}
