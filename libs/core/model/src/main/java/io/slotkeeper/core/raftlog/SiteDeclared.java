package io.slotkeeper.core.raftlog;

/**
 * Makes a zone the second site.
 *
 * @param withCoordinators whether that site has its own coordinators
 */
public record SiteDeclared(String zone, boolean withCoordinators) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Sites sites = state.sites();
        return ApplyOutcome.unpublished(state.withSites(
                new Sites(zone, withCoordinators || sites.twoGroups(), sites.role(), sites.generation())));
    }
}
