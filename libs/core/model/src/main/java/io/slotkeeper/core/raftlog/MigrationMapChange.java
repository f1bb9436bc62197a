package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.operation.Operations;
import java.util.List;
import java.util.Optional;

/** Builds slot map changes that also update the list of slot migrations in progress. */
final class MigrationMapChange {
    private MigrationMapChange() {}

    static ApplyOutcome published(ClusterState state, Operations next, String cause, List<Shard> shards) {
        SlotMapDelta delta = new SlotMapDelta(
                state.map().version() + 1, cause, shards, List.of(), Optional.of(next.openMigrations()));
        return ApplyOutcome.changed(state.withOperations(next).withMap(delta), delta);
    }
}
