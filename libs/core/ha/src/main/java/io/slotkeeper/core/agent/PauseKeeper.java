package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Tracks the write pauses that a leader requests, and ends those that nothing tracks. A pause counts only once the server
 * has confirmed it. The {@link LeaseKeeper} fences the server if it expires before the leader has ended it.
 */
public final class PauseKeeper {
    /** The length of a pause that must not end by itself. */
    public static final long UNLIMITED_MILLIS = Duration.ofDays(365).toMillis();

    /** A reply that takes longer than the pause divided by this number leaves too little of the pause. */
    private static final long LATE_REPLY_DIVISOR = 4;

    /**
     * One {@code CLIENT PAUSE} for the server.
     *
     * @param generation identifies the leader's command
     * @param serverMillis the argument of {@code CLIENT PAUSE}
     * @param blocksFullSyncs whether the sync guard must be set too, because a standalone successor that restarts with a
     *     {@code replicaof} line asks its predecessor for a full sync
     */
    public record Attempt(long generation, long sentNanos, long millis, long serverMillis, boolean blocksFullSyncs) {}

    /** What the server's confirmation of an {@link Attempt} is worth. */
    public enum Confirmation {
        PAUSED,
        /** A later command has ended or replaced the pause. */
        SUPERSEDED,
        /** Much of the pause is used up, so it has to be sent again. */
        LATE
    }

    private final GuardedNode node;
    private final AgentClock clock;
    private final Consumer<LeaseEvent> keeper;
    private long endsNanos;
    /** Incremented by every pause and resume command, so that results of earlier commands can be ignored. */
    private long generation;

    /** Whether a pause has been confirmed to the leader and not yet ended by a command. */
    private boolean confirmed;
    /** Whether the server may have a pause that nothing tracks: one from an earlier agent, or from a failed command. */
    private boolean mayLinger = true;

    private int runningCommands;

    PauseKeeper(GuardedNode node, AgentClock clock, Consumer<LeaseEvent> keeper) {
        this.node = node;
        this.clock = clock;
        this.keeper = keeper;
        this.endsNanos = clock.nanos();
    }

    /** Begins a pause command and returns its generation. The caller must call {@link #endCommand} in the end. */
    public long beginCommand() {
        mayLinger = false;
        runningCommands++;
        return ++generation;
    }

    public void endCommand(long commandGeneration) {
        runningCommands--;
        mayLinger |= commandGeneration == generation && !isActive();
    }

    /**
     * Returns what to send to the server now.
     *
     * @param switchover whether a replica may be promoted, so that the pause must not end while the agent is down
     */
    public Attempt attempt(long commandGeneration, long millis, boolean switchover) {
        long serverMillis = switchover ? UNLIMITED_MILLIS : millis + AgentCommand.PauseWrites.SERVER_MARGIN_MILLIS;
        // The view must be fresh, or the new guard could replace that of a process which has just restarted.
        boolean blocksFullSyncs = node.isStandalone()
                && node.isViewFresh()
                && node.state()
                        .nodeState()
                        .filter(state -> !state.fullSyncBlocked() && state.syncGuard() != SyncGuard.BARRED)
                        .isPresent();
        return new Attempt(commandGeneration, clock.nanos(), millis, serverMillis, blocksFullSyncs);
    }

    /** Records that a primary has confirmed the attempt. */
    public Confirmation onConfirmed(Attempt attempt) {
        long nanos = attempt.millis * 1_000_000;
        if (attempt.generation != generation) {
            return Confirmation.SUPERSEDED;
        }
        if (clock.nanos() - attempt.sentNanos > nanos / LATE_REPLY_DIVISOR) {
            return Confirmation.LATE;
        }
        endsNanos = attempt.sentNanos + nanos;
        confirmed = true;
        keeper.accept(new LeaseEvent.WritesPaused(endsNanos));
        return Confirmation.PAUSED;
    }

    /**
     * Records that {@code CLIENT UNPAUSE} is about to be sent.
     *
     * @return the action to run if the server may not have executed it
     */
    public Runnable resume() {
        generation++;
        confirmed = false;
        keeper.accept(new LeaseEvent.WritesResumed());
        return onUnpauseFailure();
    }

    /** Returns whether a pause has been sent, and has neither failed, ended nor expired. */
    public boolean isActive() {
        return runningCommands > 0 || (confirmed && clock.nanos() - endsNanos < 0);
    }

    /** Returns whether the leader relies on a pause, which a failed command must therefore leave in effect. */
    public boolean isConfirmed() {
        return confirmed;
    }

    /** Returns when the last confirmed pause expires. */
    public long endsNanos() {
        return endsNanos;
    }

    /**
     * Ends an untracked pause of a managed server, which would expire late or never. A primary stays paused until it
     * is fenced or has a lease, because a replica may have been promoted.
     */
    void endLingeringPause(ReportedNodeState nodeState, boolean leased) {
        if (!node.isManaged()) {
            return;
        }
        if (confirmed && !isActive()) {
            // A fence that precedes the deadline leaves the pause in place.
            confirmed = false;
            mayLinger = true;
        }
        if (mayLinger && (nodeState.role() == NodeRole.REPLICA || nodeState.fenced() || leased)) {
            mayLinger = false;
            node.unpause(onUnpauseFailure());
        }
    }

    private Runnable onUnpauseFailure() {
        long sentGeneration = generation;
        return () -> mayLinger |= sentGeneration == generation;
    }
}
