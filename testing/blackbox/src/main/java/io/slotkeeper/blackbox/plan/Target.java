package io.slotkeeper.blackbox.plan;

/** The role that a fault aims at. The nemesis looks up who has the role when the fault is due. */
public enum Target {
    PRIMARY(Part.SERVER),
    REPLICA(Part.SERVER),
    PRIMARY_AGENT(Part.AGENT),
    REPLICA_AGENT(Part.AGENT),
    LEADER(Part.COORDINATOR),
    FOLLOWER(Part.COORDINATOR);

    private final Part part;

    Target(Part part) {
        this.part = part;
    }

    public Part part() {
        return part;
    }
}
