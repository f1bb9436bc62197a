package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireRegistered;
import static io.slotkeeper.core.raftlog.Preconditions.requireUnplanned;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import java.util.List;
import java.util.Map;

/**
 * Sets the initial layout of a new cluster: the nodes and the slots of each shard.
 *
 * @param shards all shards, in the state forming
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ShardsPlanned(List<Shard> shards, long atMillis) implements SlotMapRecord {
    public ShardsPlanned {
        shards = List.copyOf(shards);
        if (shards.stream().anyMatch(shard -> shard.state() != ShardState.FORMING)) {
            throw new IllegalArgumentException("planned shards must be in the state forming");
        }
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        requireUnplanned(state.map());
        requireRegistered(state, shards, "the plan names a node that is not registered");
        String text = shards.size() + " shards are placed on "
                + shards.stream().flatMap(Shard::nodes).count() + " nodes.";
        return ApplyOutcome.published(state, "FORMATION_PLANNED", shards)
                .withHistory(atMillis, "", type(), "FORMATION_PLANNED", text, Map.of());
    }
}
