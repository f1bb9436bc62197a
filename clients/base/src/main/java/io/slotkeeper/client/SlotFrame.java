package io.slotkeeper.client;

import java.util.List;

/**
 * One message of the stream.
 *
 * @param type {@code snapshot}, {@code change}, or what later coordinators may send
 * @param version of the slot map after it
 * @param cause reason code of a change, empty in a snapshot
 * @param shards all of them in a snapshot, the changed ones in a change
 * @param removedShards ids of those that are gone
 * @param text the message as it came, JSON
 */
public record SlotFrame(
        String type, long version, String cause, List<Shard> shards, List<String> removedShards, String text) {
    public SlotFrame {
        shards = List.copyOf(shards);
        removedShards = List.copyOf(removedShards);
    }

    /** Whether it holds the whole map. */
    public boolean isSnapshot() {
        return type.equals("snapshot");
    }

    /** Whether it holds what one version changed. */
    public boolean isChange() {
        return type.equals("change");
    }
}
