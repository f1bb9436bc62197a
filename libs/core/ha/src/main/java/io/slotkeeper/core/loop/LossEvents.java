package io.slotkeeper.core.loop;

import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.HistoryEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Records lost writes in the history, once for each server process. An ordinary history event is dropped if its
 * proposal fails, but a loss event is proposed again until it is committed. The event names the run ID, so that a new
 * leader can find it in the history.
 */
public final class LossEvents {
    private final LoopContext context;
    private final String code;
    /** The last proposed event, by shard ID. */
    private final Map<String, DecisionRecorded> proposed = new HashMap<>();

    /** Creates a recorder for events with the given reason code. */
    public LossEvents(LoopContext context, String code) {
        this.context = context;
        this.code = code;
    }

    /** Returns whether the history already has the event for the given process. Proposes the event if it does not. */
    public boolean ensureCommitted(String shard, String runId, Supplier<String> text) {
        String suffix = " (run id " + runId + ")";
        if (context.state().history().stream().anyMatch(entry -> matches(entry, shard, suffix))) {
            return true;
        }
        DecisionRecorded last = proposed.get(shard);
        if (last == null || !context.isProposing(last.subject())) {
            DecisionRecorded event = new DecisionRecorded(
                    shard, code, text.get() + suffix, context.now().epochMillis());
            proposed.put(shard, event);
            context.recordEvent(Effect.ReportEvent.Level.WARNING, shard, code, event.text());
        }
        return false;
    }

    private boolean matches(HistoryEntry entry, String shard, String suffix) {
        return entry.code().equals(code)
                && entry.shard().equals(shard)
                && entry.text().endsWith(suffix);
    }
}
