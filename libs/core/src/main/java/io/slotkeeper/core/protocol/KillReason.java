package io.slotkeeper.core.protocol;

/** The reason why an agent kills its node on its own initiative. The names are part of the agent protocol. */
public enum KillReason {
    /** The agent is not killing the node. */
    NONE(""),
    /** The node's lease expired, and the node did not confirm the fence. */
    LEASE_OVER(
            "its lease and its peer leases had expired, and it did not confirm the fence although it had enough CPU time"),
    /** A write pause that the leader had requested timed out, and the node did not confirm the fence. */
    PAUSE_OVER("its write pause had timed out, and it did not confirm the fence although it had enough CPU time"),
    /** A reason that a later release has added. */
    OTHER("for a reason that this release does not know");

    private final String text;

    KillReason(String text) {
        this.text = text;
    }

    /** Returns the reason as a clause whose subject is the node. */
    public String text() {
        return text;
    }

    static KillReason of(String name) {
        for (KillReason reason : values()) {
            if (reason.name().equals(name)) {
                return reason;
            }
        }
        return OTHER;
    }
}
