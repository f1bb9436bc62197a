package io.slotkeeper.core.map;

/** Names shards in messages. Users know a shard without cluster mode as a group. */
public final class ShardNames {
    private ShardNames() {}

    /** Returns {@code shard} or {@code group}. */
    public static String noun(Shard shard) {
        return shard.isStandalone() ? "group" : "shard";
    }

    /** Returns a name such as {@code shard s1} or {@code group mymaster}. */
    public static String of(Shard shard) {
        return noun(shard) + " " + shard.id();
    }

    /** Returns the name for the start of a sentence. */
    public static String capitalized(Shard shard) {
        return (shard.isStandalone() ? "Group " : "Shard ") + shard.id();
    }

    /** Returns {@code shard} or {@code group}, whichever the map holds. */
    public static String noun(SlotMap map) {
        return map.isStandalone() ? "group" : "shard";
    }

    /** Names what a maintenance pause applies to: one shard, or all if the ID is empty. */
    public static String ofPause(SlotMap map, String id) {
        return id.isEmpty() ? "all " + noun(map) + "s" : noun(map) + " " + id;
    }
}
