package io.slotkeeper.core.map;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A published change to the slot map. It contains whole shards, each of which replaces the shard with the same id.
 *
 * @param version the version of the map after the change
 * @param cause the stable reason code
 * @param shards the shards that were added or changed
 * @param removedShards the ids of the shards that were removed
 * @param migrations all slot migrations in progress after the change; absent if they are unchanged
 */
public record SlotMapDelta(
        long version,
        String cause,
        List<Shard> shards,
        List<String> removedShards,
        Optional<List<SlotMove>> migrations) {
    public SlotMapDelta {
        Objects.requireNonNull(cause);
        migrations = migrations.map(List::copyOf);
        shards = List.copyOf(shards);
        removedShards = List.copyOf(removedShards);
    }

    /** Creates a change that does not affect the slot migrations in progress. */
    public SlotMapDelta(long version, String cause, List<Shard> shards, List<String> removedShards) {
        this(version, cause, shards, removedShards, Optional.empty());
    }
}
