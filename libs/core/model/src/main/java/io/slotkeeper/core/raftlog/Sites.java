package io.slotkeeper.core.raftlog;

/**
 * The two sites of an installation, and this coordinator group's part in them; see {@code docs/design/sites.md}.
 *
 * @param zone the zone that is the second site; empty if there is none. All other zones are the first site
 * @param twoGroups whether each site has its own coordinators
 * @param generation the coordinator generation that the last change of the active group began; 0 if there was none
 */
public record Sites(String zone, boolean twoGroups, Role role, long generation) {
    static final Sites NONE = new Sites("", false, Role.ACTIVE, 0);

    /** What a coordinator group does. */
    public enum Role {
        /** It makes the decisions. */
        ACTIVE,
        /** It has stopped deciding, so that the other group can take over its last state. */
        RETIRED,
        /** It keeps a copy of the other group's state. */
        STANDBY
    }

    /** Returns whether two zones belong to the same site. */
    public boolean isSameSite(String one, String other) {
        return zone.isEmpty() || one.equals(zone) == other.equals(zone);
    }

    public Sites withRole(Role next) {
        return new Sites(zone, twoGroups, next, generation);
    }
}
