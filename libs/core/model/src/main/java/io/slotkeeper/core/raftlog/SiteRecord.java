package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The records of an installation with two {@link Sites}. */
public sealed interface SiteRecord extends SlotMapRecord {

    /**
     * Makes a zone the second site.
     *
     * @param withCoordinators whether that site has its own coordinators
     */
    record SiteDeclared(String zone, boolean withCoordinators) implements SiteRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Sites sites = state.sites();
            return ApplyOutcome.unpublished(state.withSites(
                    new Sites(zone, withCoordinators || sites.twoGroups(), sites.role(), sites.generation())));
        }
    }

    /** Ends the decisions of the active coordinator group, before a planned change to the other site's. */
    record SiteRetired(long atMillis) implements SiteRecord {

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

    /**
     * Makes this coordinator group the active one. The other group may have gone on since the last copy of its state, and may still do so. All
     * counters therefore jump ahead of its own, and its unfinished elections and operations are abandoned.
     *
     * @param generation the new coordinator generation
     */
    record SiteActivated(long generation, long atMillis) implements SiteRecord {
        private static final long VERSION_LEAD = 1_000_000;
        private static final long EPOCH_LEAD = 1000;

        @Override
        public ApplyOutcome change(ClusterState state) {
            Sites sites = state.sites();
            require(
                    sites.role() != Sites.Role.ACTIVE && generation > state.generation(),
                    RejectReason.STALE_EPOCH,
                    "these coordinators are active already");
            ClusterState next = state.edit(draft -> {
                draft.map = settled(state.map());
                draft.elections = new TreeMap<>();
                draft.operations = state.operations().ended();
            });
            for (Shard shard : state.map().shards()) {
                next = next.withElectedEpoch(shard.id(), state.nextElectionEpoch(shard) + EPOCH_LEAD);
            }
            return ApplyOutcome.unpublished(next.withGeneration(generation)
                    .withSites(new Sites(sites.zone(), true, Sites.Role.ACTIVE, generation))
                    .withHistory(
                            atMillis,
                            "",
                            type(),
                            "SITE_ACTIVATED",
                            "The coordinators of the other site have taken over.",
                            Map.of()));
        }

        private static SlotMap settled(SlotMap map) {
            List<Shard> shards = map.shards().stream()
                    .map(shard -> shard.state() == ShardState.FAILING_OVER || shard.state() == ShardState.SWITCHING_OVER
                            ? shard.withState(ShardState.ACTIVE)
                            : shard)
                    .toList();
            return SlotMap.of(map.version() + VERSION_LEAD, shards, List.of())
                    .withExternalAddresses(map.externalAddresses())
                    .withDownNodes(map.downNodes())
                    .withInSyncSets(map.inSyncSets());
        }
    }

    /**
     * Replaces the state with that of the other site's coordinator group, and makes this group its standby.
     *
     * @param encoded the other group's state, with only its newest events
     * @param forced whether the operator has declared the own state worthless
     */
    record StateCopied(ByteBuffer encoded, boolean forced) implements SiteRecord {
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
                return !own.initialized()
                        || (later && own.map().shards().stream().noneMatch(own::canHaveDataSet));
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
}
