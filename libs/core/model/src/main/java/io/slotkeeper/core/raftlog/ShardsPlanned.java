package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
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
    public String subject() {
        return type().name();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        if (!state.map().shards().isEmpty()) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.ALREADY_PLANNED,
                    "the shards are already planned; the slot map is at version "
                            + state.map().version());
        }
        if (!shards.stream().flatMap(Shard::nodes).allMatch(n -> state.nodes().containsKey(n.id()))) {
            return ApplyOutcome.rejected(
                    state, RejectReason.UNKNOWN_NODE, "the plan names a node that is not registered");
        }
        var delta = state.deltaOf("FORMATION_PLANNED", shards);
        String text = shards.size() + " shards are placed on "
                + shards.stream().flatMap(Shard::nodes).count() + " nodes.";
        return ApplyOutcome.changed(
                state.withMap(delta).withHistory(atMillis, "", type(), "FORMATION_PLANNED", text, Map.of()), delta);
    }
}
