package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/** Ends the decisions of the active coordinator group, before a planned change to the other site's. */
public record SiteRetired(long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        require(
                state.sites().role() == Sites.Role.ACTIVE,
                RejectReason.STALE_EPOCH,
                "these coordinators are not active");
        return ApplyOutcome.unpublished(state.withSites(state.sites().withRole(Sites.Role.RETIRED))
                .withHistory(
                        atMillis,
                        "",
                        type(),
                        "SITE_RETIRED",
                        "The coordinators hand over to those of the other site.",
                        Map.of()));
    }
}
