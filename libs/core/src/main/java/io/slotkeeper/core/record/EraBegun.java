package io.slotkeeper.core.record;

import io.slotkeeper.core.record.ApplyOutcome.RejectReason;

/**
 * This group of coordinators takes over nodes whose agents may have obeyed another one: from now on its orders outrank those of all groups
 * before, see {@link io.slotkeeper.core.protocol.Rank}.
 *
 * @param era greater than any that the agents have seen
 */
public record EraBegun(long era) implements SlotMapRecord {

    @Override
    public String subject() {
        return type().name();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        return era > state.era()
                ? ApplyOutcome.unpublished(state.withEra(era))
                : ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "era " + state.era() + " has begun already");
    }
}
