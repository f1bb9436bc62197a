package io.slotkeeper.core.protocol;

/** Why an agent kills its node by itself. The names are part of the agent protocol. */
public enum KillReason {
    /** It does not. */
    NONE(""),
    /** The node had no right to accept writes any more, and did not take the order to refuse them. */
    LEASE_OVER(
            "it had neither a lease nor endorsements any more, and did not take the order to refuse writes although it had a processor"),
    /** Writes were paused by order, nobody ended that in time, and the node did not take the order to refuse them. */
    PAUSE_OVER(
            "its pause of writes had run out, and it did not take the order to refuse them although it had a processor"),
    /** A reason that a later release has. */
    OTHER("for a reason that this release does not know");

    private final String text;

    KillReason(String text) {
        this.text = text;
    }

    /** A clause. */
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
