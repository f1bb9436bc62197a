package io.slotkeeper.simulation.comparison;

/** What can be done to a node. */
public enum NodeAction {
    /** A client writes one key. */
    WRITE(30, Condition.RUNNING),
    /** {@code SAVE}: the node has a dump of what it holds. */
    SAVE(10, Condition.RUNNING),
    /** Somebody keeps a copy of the node's data files. */
    BACK_UP(8, Condition.RUNNING),
    /** {@code kill -9}. */
    KILL(18, Condition.RUNNING),
    /** The node starts with the files it has. */
    START(16, Condition.DOWN),
    /** The node starts, and somebody has put the copy of its files back before. */
    START_OLD(8, Condition.DOWN),
    /** The node starts without any data; it still knows the cluster. */
    START_EMPTY(4, Condition.DOWN),
    /** SIGSTOP. */
    STOP(5, Condition.RUNNING),
    /** SIGCONT. */
    CONTINUE(1, Condition.STOPPED),
    /** {@code CLUSTER REPLICATE} of the other node. */
    REPLICATE(6, Condition.RUNNING),
    /** {@code CLUSTER FAILOVER TAKEOVER}. */
    TAKE_OVER(14, Condition.RUNNING),
    /** {@code CLUSTER FORGET} of the other node. */
    FORGET(3, Condition.RUNNING),
    /** {@code CLUSTER MEET} with the other node. */
    MEET(3, Condition.RUNNING),
    /** The node holds full copies back from its replicas, as after a start. */
    HOLD_COPIES(3, Condition.RUNNING),
    /** Full copies of what the node holds begin and do not end. */
    STALL_COPIES(5, Condition.RUNNING),
    /** The node gives full copies to its replicas. */
    ALLOW_COPIES(14, Condition.RUNNING),
    /** The replica cannot log in to its primary any more. */
    BREAK_LINK(5, Condition.RUNNING),
    /** It can again. */
    MEND_LINK(5, Condition.RUNNING);

    private final int weight;
    private final Condition condition;

    /** What a node's process can be. */
    public enum Condition {
        RUNNING,
        STOPPED,
        DOWN
    }

    NodeAction(int weight, Condition condition) {
        this.weight = weight;
        this.condition = condition;
    }

    /** How often it is drawn among all that make sense. */
    int weight() {
        return weight;
    }

    /** What a node has to be for it; nothing is done to another. */
    public Condition condition() {
        return condition;
    }

    /** What the node is afterwards. */
    Condition after() {
        return switch (this) {
            case KILL -> Condition.DOWN;
            case STOP -> Condition.STOPPED;
            default -> Condition.RUNNING;
        };
    }
}
