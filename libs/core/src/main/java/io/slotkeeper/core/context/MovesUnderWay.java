package io.slotkeeper.core.context;

import io.slotkeeper.core.slot.SlotSet;

/** What a leader knows of moving slots beyond the journal. */
public interface MovesUnderWay {
    /** Whether writes of a shard wait, or soon will, because slots change their owner: nothing else may pause or resume them. */
    boolean isHandingOver(String shard);

    /**
     * Slots of open windows of which no key has left its source. A new primary gets no marks for them: it would send clients away, and then
     * the keys could not be copied any more.
     */
    SlotSet unmarkedSlots();
}
