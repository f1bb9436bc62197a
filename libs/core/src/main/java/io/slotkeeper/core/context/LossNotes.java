package io.slotkeeper.core.context;

import io.slotkeeper.core.record.DecisionNoted;
import io.slotkeeper.core.record.HistoryEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Records lost writes in the history, once for each server process. An ordinary history event is dropped if its
 * proposal fails, but a loss event is proposed again until it is committed. The event names the run ID, so that a new
 * leader can find it in the history.
 */
public final class LossNotes {
    private final LoopContext context;
    private final String code;
    /** The last proposed event, by shard ID. */
    private final Map<String, DecisionNoted> proposed = new HashMap<>();

    /** Creates a recorder for events with the given reason code. */
    public LossNotes(LoopContext context, String code) {
        this.context = context;
        this.code = code;
    }

    /** Returns whether the history already has the event for the given process. Proposes the event if it does not. */
    public boolean commit(String shard, String runId, Supplier<String> text) {
        String mark = " (run id " + runId + ")";
        if (context.state().history().stream().anyMatch(entry -> isNote(entry, shard, mark))) {
            return true;
        }
        DecisionNoted last = proposed.get(shard);
        if (last == null || !context.isProposing(last.subject())) {
            DecisionNoted note = new DecisionNoted(
                    shard, code, text.get() + mark, context.now().epochMillis());
            proposed.put(shard, note);
            context.note(Effect.Note.Level.WARNING, shard, code, note.text());
        }
        return false;
    }

    private boolean isNote(HistoryEntry entry, String shard, String mark) {
        return entry.code().equals(code)
                && entry.shard().equals(shard)
                && entry.text().endsWith(mark);
    }
}
