package io.slotkeeper.bus.access;

/** What a token allows; each includes the one before. */
public enum Role {
    /** To look at everything. */
    READ,
    /** To change everything. */
    ADMIN;

    /** Whether it allows what needs the other one. */
    public boolean includes(Role needed) {
        return compareTo(needed) >= 0;
    }
}
