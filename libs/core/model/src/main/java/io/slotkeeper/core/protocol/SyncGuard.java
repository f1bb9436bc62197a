package io.slotkeeper.core.protocol;

import java.util.List;

/**
 * Whether a node serves full syncs, and if not, why. The node itself stores this state in its
 * {@code repl-diskless-sync-delay}, so the state survives an agent restart and protects the replicas while no agent
 * runs. Only this class knows the values, which are part of the agent protocol.
 *
 * <pre>
 * state                  event                                                   next state
 * any                    the process starts with the boot guard                  UNVERIFIED
 * UNVERIFIED             the node is promoted                                    ELECTED
 * UNVERIFIED, ELECTED    the leader has compared the primary with its replicas   OPEN
 * OPEN, ON_DEMAND        a standalone primary is paused for a switchover   FENCED
 *   OPEN, ON_DEMAND       the leader bars absent replicas                    BARRED
 *   BARRED                the leader lifts the bar                           FENCED
 * </pre>
 *
 * <p>{@code SyncGuardPolicy} has the transitions that the agent makes by itself.
 */
public enum SyncGuard {
    /** Full syncs start at once. */
    OPEN(0),
    /**
     * The primary of a group starts a full sync when its agent has seen the request. {@code REPLICAOF} could otherwise pass
     * another server's data on to all replicas within milliseconds. Without an agent, a sync starts after a minute.
     */
    ON_DEMAND(61),
    /** The process runs on data from its own disk, which may be old or empty. */
    UNVERIFIED(999_999_999),
    /** The node was promoted, so its data is authoritative. The leader has not compared it with the other nodes yet. */
    ELECTED(999_999_998),
    /** The primary is fenced. It may have been replaced, and must not overwrite its successor. Also a replica of a group. */
    FENCED(999_999_997),
    /** The primary admits no replica that the leader counts as unable to answer {@code WAIT}. */
    BARRED(999_999_996);

    /** The setting that stores the state. */
    public static final String SETTING = "repl-diskless-sync-delay";

    /**
     * A delay of this length is too long to be meant for batching replicas, so it counts as a guard, regardless of who
     * set it.
     */
    private static final long SHORTEST_GUARD_SECONDS = 600;

    private final int delaySeconds;

    SyncGuard(int delaySeconds) {
        this.delaySeconds = delaySeconds;
    }

    /** Returns the state that a delay stands for. */
    public static SyncGuard of(long delaySeconds) {
        for (SyncGuard guard : List.of(ELECTED, ON_DEMAND, FENCED, BARRED)) {
            if (delaySeconds == guard.delaySeconds) {
                return guard;
            }
        }
        return delaySeconds >= SHORTEST_GUARD_SECONDS ? UNVERIFIED : OPEN;
    }

    /** Returns the state that a value of {@link #SETTING} stands for; {@link #OPEN} if it is not a number. */
    public static SyncGuard parse(String value) {
        return value.matches("[0-9]{1,18}") ? of(Long.parseLong(value)) : OPEN;
    }

    /** The delay that stores this state, in seconds. */
    public int delaySeconds() {
        return delaySeconds;
    }

    /** The value of {@link #SETTING} that stores this state. */
    public String value() {
        return Integer.toString(delaySeconds);
    }

    /** Whether full syncs stay blocked until the leader sends {@link AgentCommand.AllowSync}. */
    public boolean awaitsLeader() {
        return this == UNVERIFIED || this == ELECTED;
    }
}
