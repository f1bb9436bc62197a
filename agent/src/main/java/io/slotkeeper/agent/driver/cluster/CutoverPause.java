package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.driver.WritePause;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;

/**
 * Tracks the slots for which client writes are paused, from the end of the copy phase until the cutover. Only a command
 * for these slots may resume writes, because another leader may have committed in the meantime that the slots belong to
 * the target.
 */
final class CutoverPause {
    private final WritePause writes;
    private SlotSet slots = SlotSet.empty();
    private long endsNanos;

    CutoverPause(WritePause writes) {
        this.writes = writes;
    }

    /**
     * Returns why the given slots may not be copied now; empty if they may. An expired pause does not conflict: the
     * node has been fenced or has become a replica.
     */
    String conflictWith(SlotSet others) {
        boolean expired = slots.isEmpty() || System.nanoTime() - endsNanos > 0;
        return expired || slots.equals(others)
                ? ""
                : "writes are paused until the cutover of slots " + slots + " completes";
    }

    /** Pauses writes. The outcome contains the replication offset after the last write. */
    Future<Outcome> begin(SlotCommand.CopySlots command, Validity validity) {
        slots = command.slots();
        long millis = command.limits().maxMillis() + SlotCommand.CopySlots.PAUSE_MILLIS;
        endsNanos = System.nanoTime() + millis * 1_000_000;
        return writes.pause(new AgentCommand.PauseWrites(millis), validity)
                .onSuccess(paused -> endsNanos = writes.endsNanos());
    }

    /** Returns how long the remaining keys may take to copy, so that enough of the pause is left for the cutover. */
    long remainingCopyMillis() {
        return (endsNanos - System.nanoTime()) / 1_000_000 - SlotCommand.CopySlots.PAUSE_MILLIS;
    }

    /** Resumes writes if they are paused for these slots. */
    Future<Outcome> abort(SlotSet copied, Validity validity) {
        return slots.isEmpty() || !slots.equals(copied) ? Future.succeededFuture(Outcome.DONE) : end(validity);
    }

    /**
     * Resumes writes after the cutover of these slots. A newly started agent cannot know whether writes are paused, so
     * it resumes them if the command is still valid.
     */
    Future<Outcome> complete(SlotSet transferred, Validity validity) {
        if (slots.isEmpty()) {
            return validity.requireValid().compose(permitted -> end(validity));
        }
        return slots.equals(transferred) ? end(validity) : Future.succeededFuture(Outcome.DONE);
    }

    private Future<Outcome> end(Validity validity) {
        return writes.resume(new AgentCommand.ResumeWrites(false), validity).onSuccess(done -> slots = SlotSet.empty());
    }
}
