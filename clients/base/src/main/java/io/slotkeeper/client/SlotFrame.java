package io.slotkeeper.client;

import java.util.List;

/**
 * One message of a {@link SlotStream}: either a snapshot of the whole slot map or the change from one version to the
 * next. Immutable.
 *
 * @param type {@code snapshot} or {@code change}; later coordinator releases may add types
 * @param version the version of the slot map after this frame
 * @param cause the reason code of a change, such as {@code PRIMARY_CRASHED}; empty for a snapshot
 * @param shards all shards in a snapshot; in a change, the complete new state of each changed shard
 * @param removedShards the IDs of the shards that a change removes
 * @param text the original JSON message
 */
public record SlotFrame(
        String type, long version, String cause, List<Shard> shards, List<String> removedShards, String text) {
    public SlotFrame {
        shards = List.copyOf(shards);
        removedShards = List.copyOf(removedShards);
    }

    /** Returns whether this frame contains the whole slot map. */
    public boolean isSnapshot() {
        return type.equals("snapshot");
    }

    /** Returns whether this frame contains only the changes of one version. */
    public boolean isChange() {
        return type.equals("change");
    }
}
