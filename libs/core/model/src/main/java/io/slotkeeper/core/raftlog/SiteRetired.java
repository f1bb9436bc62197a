package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/** Ends the decisions of the active coordinator group, before a planned change to the other site's. */
public record SiteRetired(long atMillis) implements SlotMapRecord {
    @Override
    public String subject() {
        return type().name();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        if (state.sites().role() != Sites.Role.ACTIVE) {
            return ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "these coordinators are not active");
        }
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
