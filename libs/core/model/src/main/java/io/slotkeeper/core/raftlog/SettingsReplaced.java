package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.OwnSettings;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Saves the values that agents have replaced on the nodes of a shard, so that a release can restore them.
 *
 * @param shard the shard ID
 * @param ownSettings the values that the log lacks, by node
 * @param text the description for the history
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record SettingsReplaced(String shard, SortedMap<NodeId, OwnSettings> ownSettings, String text, long atMillis)
        implements SlotMapRecord {

    public SettingsReplaced {
        ownSettings = new TreeMap<>(ownSettings);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        return ApplyOutcome.unpublished(state.withManagement(state.management().withOwnSettings(ownSettings))
                .withHistory(atMillis, shard, type(), "SETTINGS_REPLACED", text, Map.of()));
    }
}
