package io.slotkeeper.core.raftlog;

/**
 * Commits that all coordinators support a {@link io.slotkeeper.core.protocol.FeatureLevel}. Later leaders then use that level
 * without asking the other coordinators, one of which may be dead. The level never falls.
 *
 * @param level the new level
 */
public record FeatureLevelRaised(int level) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        return ApplyOutcome.unpublished(state.withFeatureLevel(Math.max(level, state.featureLevel())));
    }
}
