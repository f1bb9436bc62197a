package io.slotkeeper.core.protocol;

/** A fault that a drill injects. The names are part of the agent protocol and, in lower case, of the REST API. */
public enum DrillFault {
    /** Sends SIGKILL to the server process. */
    CRASH(Target.NODE),
    /**
     * Sends SIGSTOP to the server process, and SIGCONT after a delay, even if the agent or the leader dies in between.
     */
    HANG(Target.NODE),
    /** Makes the node's agent exit abruptly. The node keeps running. */
    KILL_AGENT(Target.NODE),
    /** Performs a planned promotion. */
    SWITCHOVER(Target.SHARD),
    /** Makes the leader transfer its leadership to another coordinator. */
    HAND_OVER(Target.LEADER),
    /** Makes the leader exit abruptly. */
    KILL_LEADER(Target.LEADER);

    /** The kind of component that a fault affects. */
    public enum Target {
        NODE,
        SHARD,
        LEADER
    }

    private final Target target;

    DrillFault(Target target) {
        this.target = target;
    }

    public Target target() {
        return target;
    }
}
