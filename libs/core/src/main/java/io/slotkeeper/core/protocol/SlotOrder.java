package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.Addition;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/** Orders about slots: who owns them, and where their keys are. */
public sealed interface SlotOrder extends Order {
    /**
     * Make the node, a primary without data, the owner of slots that nobody owns.
     *
     * @param slots what it is to own
     * @param configEpoch config epoch to set first while the node still has none, 1 or more and unique, so that no
     *     two nodes have to settle a collision
     */
    record AssignSlots(SlotSet slots, long configEpoch) implements SlotOrder {}

    /**
     * Become the owner of slots whose shard is lost, without their keys, with a config epoch above all others so that
     * every other node believes it. On a primary only.
     *
     * @param slots what it is to own
     */
    record TakeSlots(SlotSet slots) implements SlotOrder {}

    /**
     * {@code CLUSTER DELSLOTS} of those that the node claims: they are nobody's to it until it hears of their owner. Their keys stay.
     *
     * @param slots of another node
     */
    record DisownSlots(SlotSet slots) implements SlotOrder {}

    /**
     * Count the keys of slots, whoever owns them, also those that the server hides. The reply's offset, and its figure {@link #KEYS}, is their number. {@link #ATOMIC} says
     * whether the server offers {@link MigrateSlots}, a {@link HistoryFork} where its data comes from. Changes nothing.
     *
     * @param slots none to get the other figures only, and the node's {@link MigrationTraits}. They must not be marked meanwhile: the mark can be lost
     */
    record CountKeys(SlotSet slots) implements SlotOrder {
        /** Name of the figure. */
        public static final String KEYS = "keys";
        /** Name of another: 1 if the server can move whole slots by itself, else 0. */
        public static final String ATOMIC = "atomic";
        /** Name of another: bytes that the node can take in before it evicts keys or refuses writes; missing when it has no limit. */
        public static final String MEMORY_LEFT = "memoryLeft";
    }

    /**
     * Take the marks of slots on their way from the node: {@code CLUSTER SETSLOT … STABLE}. A slot that the node does not own
     * but holds keys of stays open, since its keys would read as missing; the order fails then.
     *
     * @param slots at least one
     */
    record CloseSlots(SlotSet slots) implements SlotOrder {}

    /**
     * {@code CLUSTER SETSLOT}, all of it in one pipeline. Done when the node has accepted all of it.
     *
     * @param marks what the node is to believe
     */
    record SetSlots(List<SlotMark> marks) implements SlotOrder {
        public SetSlots {
            marks = List.copyOf(marks);
        }
    }

    /**
     * Move keys of slots that are marked as migrating to the node that takes them in. The reply's {@link MoveFigures} say
     * how far it came; the order is repeated until no key is left.
     *
     * @param slots whose keys
     * @param target the primary that takes them in
     * @param limits when to answer, and how gently to move
     */
    record MoveKeys(SlotSet slots, Endpoint target, MoveLimits limits) implements SlotOrder {}

    /**
     * Copy keys of slots that the node owns to a node that imports them, while clients go on reading and writing them here.
     * What changes meanwhile is copied again. The reply's {@link MoveFigures} say how far the copy is since its beginning.
     *
     * @param slots whose keys
     * @param target the primary that takes the copies in; it holds no others of these slots when the copy begins
     * @param step what to do next
     * @param replicas how many replicas of the target must have received the copies before they count as complete
     * @param limits when to answer, and how many keys to copy before that
     */
    record CopySlots(SlotSet slots, Endpoint target, CopyStep step, int replicas, MoveLimits limits)
            implements SlotOrder {
        /**
         * For so long after the time that {@link CopyStep#FINISH} may take writes wait for a {@link SwitchSlots}; then the agent
         * fences the node, since the target may own the slots. The server's own pause is longer by
         * {@link Order.PauseWrites#OUTLASTS_MILLIS}.
         */
        public static final long PAUSE_MILLIS = 1500;

        /** The same with less time, if that is less. */
        public CopySlots within(long millis) {
            MoveLimits shorter = new MoveLimits(
                    limits.maxKeys(),
                    Math.max(1, Math.min(millis, limits.maxMillis())),
                    limits.maxBlockMillis(),
                    limits.bigKeyBytes());
            return new CopySlots(slots, target, step, replicas, shorter);
        }
    }

    /**
     * Make another primary, which holds copies of all their keys, the owner of slots that are the node's; at both in one step
     * each, so that no client sees a key missing or an old value. Then let paused writes go on: they are redirected.
     *
     * @param slots at least one
     * @param target their owner according to the log
     * @param alone the target does not answer: only the node is told, so that its writes to other slots can go on
     */
    record SwitchSlots(SlotSet slots, Endpoint target, boolean alone) implements SlotOrder {}

    /**
     * Have the node move whole slots by itself, with all their keys: atomic slot migration. When they have arrived the target takes
     * them. The reply's {@link MoveFigures} name the keys, and say whether any is left. The order is repeated until none is.
     *
     * <p>It goes to the source, and from then on to the target if the source says so: {@link #BY_TARGET}. A target that does not hear the
     * order again within a second gives up.
     *
     * @param slots at least one
     * @param target the primary that takes them
     * @param maxMillis how long to wait for the end before the answer
     */
    record MigrateSlots(SlotSet slots, Endpoint target, long maxMillis) implements SlotOrder {
        /** Name of the figure: 1 if servers of this kind take slots, and do not give them. */
        public static final String BY_TARGET = "byTarget";
    }

    /**
     * End what {@link MigrateSlots} has begun. The target takes the slots no more once it has done this; the source gives them no more, but
     * cannot say what became of those that it has given already. A replica ends nothing, and says what it has heard.
     *
     * @param slots the same ones
     * @param source the primary that was to give them
     * @param target the primary that was to take them
     * @param refused the target has done this already: the source lets writes go on that wait for it
     */
    record SettleSlots(SlotSet slots, NodeId source, NodeId target, boolean refused) implements SlotOrder {
        /** Name of the figure: 1 if the target owns the slots, by what the node knows, else 0. */
        public static final String TAKEN = "taken";
    }

    /**
     * Send a primary those keys of slots that it has lost, from the copies that the node still holds. What the primary has stays as it is,
     * and what its clients have deleted stays deleted as long as its data holds all copies. The reply's {@link MoveFigures} say whether any
     * slot is left to look at; the order is repeated until none is.
     *
     * @param slots none of them the node's own
     * @param owner their owner
     * @param maxMillis how long to go on before the answer
     * @param copied where the target's history was when it had all copies; empty when the leader does not know: then the agent may
     */
    record RestoreKeys(
            SlotSet slots,
            Endpoint owner,
            long maxMillis,
            @Addition Optional<HistoryPoint> copied) implements SlotOrder {}

    /**
     * Delete copies: all keys of slots that the node does not own. Refused by the owner. The reply's {@link MoveFigures} say
     * whether any is left; the order is repeated until none is.
     *
     * @param slots at least one
     * @param owner the primary that owns them
     * @param maxMillis how long to go on before the answer
     */
    record PurgeSlots(SlotSet slots, NodeId owner, long maxMillis) implements SlotOrder {}

    /**
     * Count the keys of slots, and find those that take more memory than others may. Changes nothing; a replica of the owner
     * can do it too. The reply's {@link ScanFigures} say what was found.
     *
     * @param slots which slots
     * @param bigKeyBytes a key that takes more memory than this is big
     */
    record ScanSlots(SlotSet slots, long bigKeyBytes) implements SlotOrder {}
}
