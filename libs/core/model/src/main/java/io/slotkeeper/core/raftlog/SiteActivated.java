package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes this coordinator group the active one. The other group may have gone on since the last copy of its state, and may still do so. All
 * counters therefore jump ahead of its own, and its unfinished elections and operations are abandoned.
 *
 * @param generation the new coordinator generation
 */
public record SiteActivated(long generation, long atMillis) implements SlotMapRecord {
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
