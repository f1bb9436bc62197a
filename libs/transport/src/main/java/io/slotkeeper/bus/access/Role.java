package io.slotkeeper.bus.access;

/** The role that an API token grants. Each role includes the one before it. */
public enum Role {
    /** May read everything. */
    READ,
    /** May also change everything. */
    ADMIN;

    /** Returns whether this role includes the required one. */
    public boolean includes(Role required) {
        return compareTo(required) >= 0;
    }
}
