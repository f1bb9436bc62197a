package io.slotkeeper.simulation.comparison;

/** An action that a schedule performs on a node. */
public enum NodeAction {
    /** A client writes one key. */
    WRITE(30, Condition.RUNNING),
    /** {@code SAVE}: the node writes an RDB. */
    SAVE(10, Condition.RUNNING),
    /** The node's data files are backed up. */
    BACK_UP(8, Condition.RUNNING),
    /** {@code kill -9}. */
    KILL(18, Condition.RUNNING),
    /** The node starts from its current files. */
    START(16, Condition.DOWN),
    /** The node starts from the backup of its files. */
    START_OLD(8, Condition.DOWN),
    /** The node starts without data, but still knows the cluster. */
    START_EMPTY(4, Condition.DOWN),
    /** SIGSTOP. */
    STOP(5, Condition.RUNNING),
    /** SIGCONT. */
    CONTINUE(1, Condition.STOPPED),
    /** {@code CLUSTER REPLICATE} or {@code REPLICAOF} of the other node. */
    REPLICATE(6, Condition.RUNNING),
    /** {@code CLUSTER FAILOVER TAKEOVER} or {@code REPLICAOF NO ONE}. */
    TAKE_OVER(14, Condition.RUNNING),
    /** {@code CLUSTER FORGET} of the other node. */
    FORGET(3, Condition.RUNNING),
    /** {@code CLUSTER MEET} with the other node. */
    MEET(3, Condition.RUNNING),
    /** The node blocks full syncs to its replicas, as after a start. */
    HOLD_COPIES(3, Condition.RUNNING),
    /** Full syncs from the node start but never complete. */
    STALL_COPIES(5, Condition.RUNNING),
    /** The node allows full syncs to its replicas. Without cluster mode, this also lifts the boot guard's fence. */
    ALLOW_COPIES(14, Condition.RUNNING),
    /** The replica can no longer authenticate to its primary. */
    BREAK_LINK(5, Condition.RUNNING),
    /** The replica can authenticate again. */
    MEND_LINK(5, Condition.RUNNING);

    private final int weight;
    private final Condition condition;

    /** The state of a node's process. */
    public enum Condition {
        RUNNING,
        STOPPED,
        DOWN
    }

    NodeAction(int weight, Condition condition) {
        this.weight = weight;
        this.condition = condition;
    }

    /** Returns the relative frequency of this action among the applicable ones. */
    int weight(Layout layout) {
        if (!layout.isStandalone()) {
            return weight;
        }
        return switch (this) {
            case FORGET, MEET -> 0;
            // No gossip redirects a replica.
            case REPLICATE -> WRITE.weight;
            default -> weight;
        };
    }

    /** Returns the process state that this action requires. In any other state the action does nothing. */
    public Condition condition() {
        return condition;
    }

    /** Returns the process state after this action. */
    Condition after() {
        return switch (this) {
            case KILL -> Condition.DOWN;
            case STOP -> Condition.STOPPED;
            default -> Condition.RUNNING;
        };
    }
}
