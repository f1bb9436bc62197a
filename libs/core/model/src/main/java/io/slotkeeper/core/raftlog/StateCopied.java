package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Replaces the state with that of the other site's coordinator group, and makes this group its standby.
 *
 * @param encoded the other group's state, with only its newest events
 * @param forced whether the operator has declared the own state worthless
 */
public record StateCopied(ByteBuffer encoded, boolean forced) implements SlotMapRecord {
    private static final int EVENTS = 200;

    /** Encodes a state for a copy. */
    public static byte[] encode(ClusterState state) {
        List<HistoryEntry> history = state.history();
        return StateCodec.encode(state.withHistory(
                history.subList(Math.max(0, history.size() - EVENTS), history.size()), state.nextSequence()));
    }

    /**
     * Returns whether a group must copy the other group's state without being asked to.
     *
     * <pre>
     * own state                        copies
     * none yet                         any
     * of another cluster               that of a promoted site, if this group manages nothing. It was set up anew after the site's loss
     * standby of the same cluster      any that is not of an earlier promotion
     * active or retired                that of a later promotion
     * </pre>
     *
     * @param clusterId the other group's
     * @param sites the other group's
     */
    public static boolean isDue(ClusterState own, String clusterId, Sites sites) {
        if (sites.role() == Sites.Role.STANDBY || clusterId.isEmpty()) {
            return false;
        }
        boolean later = sites.generation() > own.sites().generation();
        if (!own.clusterId().equals(clusterId)) {
            return !own.initialized() || (later && own.map().shards().stream().noneMatch(own::canHaveDataSet));
        }
        return later
                || (own.sites().role() == Sites.Role.STANDBY
                        && sites.generation() == own.sites().generation());
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        byte[] bytes = new byte[encoded.remaining()];
        encoded.duplicate().get(bytes);
        ClusterState other = StateCodec.decode(bytes);
        require(
                forced || (isDue(state, other.clusterId(), other.sites()) && !isOutdated(other, state)),
                RejectReason.STALE_EPOCH,
                "the copy is not newer than this group's state");
        return ApplyOutcome.unpublished(other.withSites(other.sites().withRole(Sites.Role.STANDBY)));
    }

    /** A deposed leader of the other group may still offer its state. */
    private static boolean isOutdated(ClusterState other, ClusterState own) {
        return other.clusterId().equals(own.clusterId())
                && other.sites().generation() == own.sites().generation()
                && (other.generation() == own.generation()
                        ? other.nextSequence() < own.nextSequence()
                                || other.map().version() < own.map().version()
                        : other.generation() < own.generation());
    }
}
