package io.slotkeeper.core.context;

import io.slotkeeper.core.record.DecisionNoted;
import io.slotkeeper.core.record.HistoryEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Writes reports of lost writes into the history, once for each server process. An ordinary note is dropped when its proposal fails. These are
 * proposed again until the history has them, and a new leader finds them there by the run id that they name.
 */
public final class LossNotes {
    private final LoopContext context;
    private final String code;
    /** By shard, the last proposal. */
    private final Map<String, DecisionNoted> proposed = new HashMap<>();

    /** For notes with that reason code. */
    public LossNotes(LoopContext context, String code) {
        this.context = context;
        this.code = code;
    }

    /** Returns whether the history has the note about that process, and proposes it if not. */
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
