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
 * Says each thing once: when a finding has lasted for {@link #LASTS_MILLIS}, when it is over and nothing more urgent has taken its place,
 * and when a reason not to act is new. What has changed in either is said again. Findings that promote are told by the promotion itself.
 */
public final class NoteBook {
    static final long LASTS_MILLIS = 1000;
    /** What changes all the time must not push everything else out of the history. */
    private static final long AGAIN_AFTER_MILLIS = 10_000;

    private final LoopContext context;
    private final Map<String, Map<AnalysisCode, Seen>> byShard = new HashMap<>();
    private final Map<String, Told> lastSkips = new HashMap<>();

    /** A finding in these words, since when, and what people were told of it, if they were. */
    private record Seen(String text, long sinceNanos, Optional<Told> told) {}

    private record Told(String text, long atNanos) {}

    public NoteBook(LoopContext context) {
        this.context = context;
    }

    /**
     * Takes in what holds of a shard now.
     *
     * @param settled whether its primary serves: while one is being replaced, nothing is over yet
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
                context.note(Level.INFO, shard, "RECOVERED", code + " is over for shard " + shard + ".");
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

    /** In whatever words: it has lasted since it was first there. */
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

    /** Says what would be done, were Slotkeeper in charge. */
    public void watched(String shard, Decision decision) {
        if (decision instanceof Decision.Promote promote) {
            String text = promote.finding().text() + " " + promote.candidate().name()
                    + " would take over; Slotkeeper is not in charge and leaves it to the nodes.";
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
