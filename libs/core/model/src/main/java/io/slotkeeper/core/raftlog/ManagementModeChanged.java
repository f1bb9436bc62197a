package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireRegistered;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes the management mode, or updates the slot map to match a change that the nodes made themselves.
 *
 * @param mapVersion the version of the slot map that the decision was based on
 * @param from the previous mode
 * @param to the new mode, which may equal the previous one
 * @param shards all shards as the nodes report them; empty if the slot map does not change
 * @param originalConfig the node settings to restore on release; empty unless Slotkeeper is taking over
 * @param reason the reason for the change
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ManagementModeChanged(
        long mapVersion,
        ManagementMode from,
        ManagementMode to,
        List<Shard> shards,
        SortedMap<NodeId, NodeConfig> originalConfig,
        Reason reason,
        long atMillis)
        implements SlotMapRecord {
    private static final int MAX_SHARDS = 500;
    private static final int MAX_REPLICAS = 5;

    /**
     * The reason that is written to the history.
     *
     * @param code the stable reason code
     * @param text a one-sentence explanation
     */
    public record Reason(String code, String text) {
        public Reason {
            Objects.requireNonNull(code);
            Objects.requireNonNull(text);
        }
    }

    public ManagementModeChanged {
        Objects.requireNonNull(from);
        Objects.requireNonNull(to);
        shards = List.copyOf(shards);
        originalConfig = new TreeMap<>(originalConfig);
        Objects.requireNonNull(reason);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        ManagementState before = state.management();
        require(
                before.mode() == from,
                RejectReason.WRONG_STATE,
                "the management mode has changed to " + before.mode().label());
        require(
                to != ManagementMode.HANDING_BACK || !state.operations().hasLive(),
                RejectReason.WRONG_STATE,
                "an operation has just started; wait for it to finish, or abort it");
        require(
                state.map().version() == mapVersion && state.elections().isEmpty(),
                RejectReason.STALE_EPOCH,
                "the slot map has just changed, or a primary is being elected");
        requireRegistered(state, shards, "a shard contains a node that is not registered");
        ManagementState after = to == ManagementMode.TAKING_OVER
                ? new ManagementState(
                        to,
                        originalConfig,
                        from == ManagementMode.HANDING_BACK ? before.ownSettings() : new TreeMap<>())
                : before.withMode(to);
        ClusterState changed = state.withManagement(after).withoutObsoleteDataSets();
        ApplyOutcome outcome = shards.isEmpty()
                ? ApplyOutcome.unpublished(changed)
                : replaceShards(state.map().shards().isEmpty() ? withActualSize(changed) : changed);
        return outcome.withHistory(atMillis, "", type(), reason.code(), reason.text(), Map.of());
    }

    private ApplyOutcome replaceShards(ClusterState state) {
        SlotMap map = state.map();
        List<String> ids = shards.stream().map(Shard::id).toList();
        List<Shard> different = shards.stream()
                .filter(shard -> !shard.equals(map.shard(shard.id()).orElse(null)))
                .toList();
        List<String> removed = map.shards().stream()
                .map(Shard::id)
                .filter(id -> !ids.contains(id))
                .toList();
        return ApplyOutcome.published(state, new SlotMapDelta(map.version() + 1, reason.code(), different, removed));
    }

    /** Sets the desired size of a cluster that Slotkeeper did not form to its actual size. */
    private ClusterState withActualSize(ClusterState state) {
        int replicas = shards.stream().mapToInt(s -> s.replicas().size()).min().orElse(0);
        return state.initializedAs(
                state.clusterId(),
                new ClusterSettings(Math.min(MAX_SHARDS, shards.size()), Math.min(MAX_REPLICAS, replicas)));
    }
}
