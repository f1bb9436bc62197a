package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.AnalysisCode;
import io.slotkeeper.core.analysis.Finding;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.decide.Decision;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records findings and skipped failovers in the history, without repeating them. An event is recorded when:
 *
 * <ul>
 *   <li>a finding has lasted for {@link #LASTS_MILLIS};
 *   <li>a recorded finding is resolved, and no more urgent finding has replaced it;
 *   <li>a failover is skipped for a new reason;
 *   <li>the text of a finding or of a skipped failover has changed.
 * </ul>
 *
 * <p>Findings that lead to a promotion are left out, because the promotion records them.
 */
public final class NoteBook {
    static final long LASTS_MILLIS = 1000;
    /**
     * The minimum interval between events for one finding, so that a constantly changing text does not flood the
     * history.
     */
    private static final long AGAIN_AFTER_MILLIS = 10_000;

    private final LoopContext context;
    private final Map<String, Map<AnalysisCode, Seen>> byShard = new HashMap<>();
    private final Map<String, Told> lastSkips = new HashMap<>();

    /** A current finding: its text, when it began, and the last event that was recorded for it, if any. */
    private record Seen(String text, long sinceNanos, Optional<Told> told) {}

    private record Told(String text, long atNanos) {}

    public NoteBook(LoopContext context) {
        this.context = context;
    }

    /**
     * Processes the current findings of a shard.
     *
     * @param settled whether the shard is active; no finding counts as resolved while the primary is being replaced
     */
    public void update(String shard, List<Finding> findings, boolean settled) {
        Map<AnalysisCode, Seen> seen = byShard.computeIfAbsent(shard, s -> new EnumMap<>(AnalysisCode.class));
        if (findings.isEmpty() && seen.isEmpty()) {
            return;
        }
        findings.stream().filter(f -> !promotes(f)).forEach(f -> remember(shard, seen, f));
        if (!settled) {
            return;
        }
        Set<AnalysisCode> present = EnumSet.noneOf(AnalysisCode.class);
        findings.forEach(finding -> present.add(finding.code()));
        Set<AnalysisCode> over = EnumSet.noneOf(AnalysisCode.class);
        over.addAll(seen.keySet());
        over.removeAll(present);
        over.removeIf(code ->
                seen.get(code).told.isPresent() && present.stream().anyMatch(other -> other.compareTo(code) < 0));
        over.forEach(code -> {
            if (seen.remove(code).told.isPresent()) {
                context.note(Level.INFO, shard, "RECOVERED", "Shard " + shard + " has recovered from " + code + ".");
            }
        });
    }

    private void remember(String shard, Map<AnalysisCode, Seen> seen, Finding finding) {
        long now = context.now().nanos();
        Seen before = seen.get(finding.code());
        if (before == null || !before.text.equals(finding.text())) {
            Optional<Told> told = before == null ? Optional.empty() : before.told;
            long since = before == null || told.isEmpty() ? sinceOf(before, now) : now;
            before = new Seen(finding.text(), since, told);
            seen.put(finding.code(), before);
        }
        if (context.now().millisSince(before.sinceNanos) >= LASTS_MILLIS && isNews(before.told, finding.text())) {
            seen.put(
                    finding.code(),
                    new Seen(finding.text(), before.sinceNanos, Optional.of(new Told(finding.text(), now))));
            context.note(Level.WARNING, shard, finding.code().name(), finding.text());
        }
    }

    /** Returns when the finding first appeared, regardless of changes to its text. */
    private static long sinceOf(Seen before, long now) {
        return before == null ? now : before.sinceNanos;
    }

    private boolean isNews(Optional<Told> told, String text) {
        return told.isEmpty()
                || (!told.get().text.equals(text)
                        && context.now().millisSince(told.get().atNanos) >= AGAIN_AFTER_MILLIS);
    }

    public void skipped(String shard, Decision decision) {
        if (decision instanceof Decision.Skip skip) {
            context.standsStill(shard, skip.text());
            Told last = lastSkips.get(shard);
            String text = skip.reason() + " " + skip.text();
            boolean same = last != null
                    && last.text.startsWith(skip.reason() + " " + skip.finding().text());
            if (last == null
                    || (!last.text.equals(text)
                            && (!same || context.now().millisSince(last.atNanos) >= LASTS_MILLIS))) {
                lastSkips.put(shard, new Told(text, context.now().nanos()));
                context.note(Level.WARNING, shard, skip.reason().name(), skip.text());
            }
        } else {
            forgetSkip(shard);
        }
    }

    private void forgetSkip(String shard) {
        lastSkips.remove(shard);
        context.standsStill(shard, "");
    }

    /** Records what Slotkeeper would do if it managed the cluster. */
    public void watched(String shard, Decision decision) {
        if (decision instanceof Decision.Promote promote) {
            String text = promote.finding().text() + " " + promote.candidate().name()
                    + " would be promoted, but Slotkeeper does not manage this cluster and leaves failovers to the nodes.";
            Told last = lastSkips.put(shard, new Told(text, context.now().nanos()));
            if (last == null || !last.text.equals(text)) {
                context.note(Level.WARNING, shard, "WOULD_PROMOTE", text);
            }
        } else {
            skipped(shard, decision);
        }
    }

    private static boolean promotes(Finding finding) {
        return finding.code().action().promotes();
    }
}
