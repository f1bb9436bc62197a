package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.AddedField;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/** The agent commands that change slot owners or move keys. */
public sealed interface SlotCommand extends AgentCommand {
    /**
     * Assigns unowned slots to the node, which is an empty primary.
     *
     * @param slots the slots to assign
     * @param configEpoch the config epoch to set first, if the node has none yet. It is 1 or more and unique, so that
     *     no two nodes have to resolve an epoch collision
     */
    record AssignSlots(SlotSet slots, long configEpoch) implements SlotCommand {}

    /**
     * Makes the node, a primary, the owner of the slots of a lost shard, without their keys. The node takes a config
     * epoch above all others, so that every node accepts its claim.
     *
     * @param slots the slots to claim
     */
    record TakeSlots(SlotSet slots) implements SlotCommand {}

    /**
     * Runs {@code CLUSTER DELSLOTS} for those of the slots that the node claims. The node treats them as unassigned
     * until gossip names their owner. The keys are kept.
     *
     * @param slots slots that belong to another node
     */
    record DisownSlots(SlotSet slots) implements SlotCommand {}

    /**
     * Counts the keys in slots, regardless of their owner, including keys that the server hides. Changes nothing.
     *
     * <p>The reply carries the count as its offset and as the stat {@link #KEYS}. A
     * {@link HistoryFork} gives the origin of its data.
     *
     * @param slots the slots to count. With an empty set, the reply has only the other stats and the node's
     *     {@link MigrationTraits}. The slots must not be put into the IMPORTING or MIGRATING state during the command,
     *     because that state can be lost
     */
    record CountKeys(SlotSet slots) implements SlotCommand {
        /** Reply stat: the number of keys. */
        public static final String KEYS = "keys";
        /**
         * Reply stat: the bytes that the node can store before it evicts keys or rejects writes. Missing if the node
         * has no memory limit.
         */
        public static final String MEMORY_LEFT = "memoryLeft";
    }

    /**
     * Clears the IMPORTING or MIGRATING state of slots with {@code CLUSTER SETSLOT … STABLE}. A slot stays open if the
     * node holds keys of it without owning it, because those keys would appear to be missing. The command then fails.
     *
     * @param slots at least one slot
     */
    record CloseSlots(SlotSet slots) implements SlotCommand {}

    /**
     * Runs {@code CLUSTER SETSLOT} for all slots in one pipeline. Succeeds when the node has accepted every command.
     *
     * @param slotStates the slot states to set
     */
    record SetSlots(List<SlotStateChange> slotStates) implements SlotCommand {
        public SetSlots {
            slotStates = List.copyOf(slotStates);
        }
    }

    /**
     * Moves the keys of MIGRATING slots to the node that imports them. The {@link MoveStats} in the reply report the
     * progress, and the leader repeats the command until no key remains.
     *
     * @param slots the slots whose keys are moved
     * @param target the primary that imports the slots
     * @param limits when to reply, and how long the node may be blocked
     */
    record MoveKeys(SlotSet slots, Endpoint target, MoveLimits limits) implements SlotCommand {}

    /**
     * Copies the keys of the node's slots to a node that imports them, while clients keep reading and writing them on
     * the source. Keys that change during the copy are copied again. The {@link MoveStats} in the reply report the
     * total progress of the copy.
     *
     * @param slots the slots whose keys are copied
     * @param target the primary that receives the copies. It holds no other keys of these slots when the copy starts
     * @param step the next step
     * @param replicas how many replicas of the target must receive the keys before the copy counts as complete
     * @param limits when to reply, and how many keys to copy until then
     * @param evictions which nodes may evict keys for the copy; empty if neither may
     */
    record CopySlots(
            SlotSet slots,
            Endpoint target,
            CopyStep step,
            int replicas,
            MoveLimits limits,
            @AddedField Optional<Evictions> evictions)
            implements SlotCommand {
        /**
         * How long writes stay paused for a {@link CutOverSlots}, beyond the time allowed for {@link CopyStep#FINISH}.
         * After that the agent fences the node, because the target may already own the slots. The pause on the server
         * lasts {@link AgentCommand.PauseWrites#SERVER_MARGIN_MILLIS} longer.
         */
        public static final long PAUSE_MILLIS = 1500;

        /** Reply stat: present until the target has received every key that existed when the last slot was listed. */
        public static final String FIRST_PASS = "firstPass";

        /** The nodes that may evict keys, because their shards are caches. */
        public enum Evictions {
            SOURCE,
            SOURCE_AND_TARGET
        }

        /** Returns a copy whose time limit is at most that long. */
        public CopySlots within(long millis) {
            MoveLimits shorter = new MoveLimits(
                    limits.maxKeys(),
                    Math.max(1, Math.min(millis, limits.maxMillis())),
                    limits.maxBlockMillis(),
                    limits.bigKeyBytes());
            return new CopySlots(slots, target, step, replicas, shorter, evictions);
        }
    }

    /**
     * Performs the cutover: transfers the node's slots to another primary, which holds copies of all their keys. Each
     * of the two nodes changes in one atomic step, so that no client sees a missing key or a stale value. Paused writes
     * then resume, and are redirected.
     *
     * @param slots at least one slot
     * @param target the owner of the slots according to the log
     * @param sourceOnly the target does not respond, so only the source is changed. That lets writes to its other slots
     *     resume
     */
    record CutOverSlots(SlotSet slots, Endpoint target, boolean sourceOnly) implements SlotCommand {}

    /**
     * Makes sure that the node's current data is on its disk. The {@link MoveStats} in the reply report whether the save is
     * still running, and the leader repeats the command until it is not.
     *
     * @param request identifies the save; a new value starts another one
     * @param offset the replication offset that a replica must reach first
     */
    record SaveData(long request, long offset) implements SlotCommand {}

    /**
     * Restores keys that the owner of the slots has lost, from the leftover keys on this node. Existing keys on the
     * owner are not overwritten. Keys that clients have deleted there stay deleted, provided that the owner's data
     * includes the complete copy. The {@link MoveStats} in the reply report whether any slots remain to be checked,
     * and the leader repeats the command until none remain.
     *
     * @param slots slots that this node does not own
     * @param owner the owner of the slots
     * @param maxMillis how long to work before replying
     * @param copyEnd the target's replication position at the moment when it had all keys; empty if the leader does not
     *     know it, in which case the agent may know it
     */
    record RestoreKeys(
            SlotSet slots,
            Endpoint owner,
            long maxMillis,
            @AddedField Optional<ReplicationPosition> copyEnd) implements SlotCommand {}

    /**
     * Deletes leftover keys: all keys in slots that the node does not own. The owner refuses this command. The
     * {@link MoveStats} in the reply report whether any keys remain, and the leader repeats the command until none
     * remain.
     *
     * @param slots at least one slot
     * @param owner the primary that owns the slots
     * @param maxMillis how long to work before replying
     */
    record PurgeSlots(SlotSet slots, NodeId owner, long maxMillis) implements SlotCommand {}

    /**
     * Counts the keys in slots and finds big keys. Changes nothing, and can also run on a replica of the owner. The
     * reply contains {@link ScanStats}.
     *
     * @param slots the slots to scan
     * @param bigKeyBytes the memory usage above which a key is big
     */
    record ScanSlots(SlotSet slots, long bigKeyBytes) implements SlotCommand {}

    /**
     * Measures the memory usage of each slot. Changes nothing, and can also run on a replica of the owner. The text of
     * the reply lists the {@link SlotUsage} of the keys that this command has reached.
     *
     * @param method how to measure
     * @param slots the slots to measure, all of which the node must serve
     * @param cursor 0 to start, or the {@link #CURSOR} of the previous reply to continue
     * @param maxMillis how long to work before replying
     */
    record MeasureSlots(MeasuringMethod method, SlotSet slots, long cursor, long maxMillis) implements SlotCommand {
        /** Reply stat: where to continue; 0 if the measurement is complete. */
        public static final String CURSOR = "cursor";
        /** Reply stat: present if the server does not support the method. */
        public static final String UNSUPPORTED = "unsupported";
        /** Reply stat: the server's {@code used_memory_dataset}. */
        public static final String DATASET_BYTES = "datasetBytes";
        /** Reply stat: the server's {@code used_memory}. */
        public static final String USED_BYTES = "usedBytes";
    }
}
