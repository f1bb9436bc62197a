package io.slotkeeper.core.loop;

import io.slotkeeper.core.candidate.Decision;
import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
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
 *   <li>a finding has lasted for {@link #MIN_DURATION_MILLIS};
 *   <li>a recorded finding is resolved, and no more urgent finding has replaced it;
 *   <li>a failover is skipped for a new reason;
 *   <li>the text of a finding or of a skipped failover has changed.
 * </ul>
 *
 * <p>A finding that returns soon after its end is flapping, as when a supervisor keeps restarting a server that cannot start. It is
 * recorded once more, and counts as resolved only after {@link #QUIET_MILLIS} without it.
 *
 * <p>Findings that lead to a promotion are left out, because the promotion records them.
 */
public final class EventDeduplicator {
    static final long MIN_DURATION_MILLIS = 1000;
    /**
     * The minimum interval between events for one finding, so that a constantly changing text does not flood the
     * history.
     */
    private static final long REPEAT_INTERVAL_MILLIS = 10_000;

    private static final long QUIET_MILLIS = 5000;
    private static final String FLAPPING = " This keeps recurring, and is not reported each time.";

    private final LoopContext context;
    private final Map<String, Map<AnalysisCode, ActiveFinding>> byShard = new HashMap<>();
    /** When each finding's end was last recorded. */
    private final Map<Subject, Long> recoveredNanos = new HashMap<>();
    /** When each flapping finding was last seen. */
    private final Map<Subject, Long> flappingNanos = new HashMap<>();

    private final Map<String, RecordedEvent> lastSkips = new HashMap<>();

    /** The shard whose events report the leader's own problems, and when it last had one. */
    private String leaderProblemShard = "";

    private Long leaderProblemNanos;

    /** A current finding: its text, when it began, and the last event that was recorded for it, if any. */
    private record ActiveFinding(String text, long sinceNanos, Optional<RecordedEvent> recorded) {}

    private record Subject(String shard, AnalysisCode code) {}

    private record RecordedEvent(String text, long atNanos) {}

    public EventDeduplicator(LoopContext context) {
        this.context = context;
    }

    /**
     * Processes the current findings of a shard.
     *
     * @param settled whether the shard is active; no finding counts as resolved while the primary is being replaced
     */
    public void update(String shard, List<Finding> findings, boolean settled) {
        Map<AnalysisCode, ActiveFinding> seen = byShard.computeIfAbsent(shard, s -> new EnumMap<>(AnalysisCode.class));
        if (findings.isEmpty() && seen.isEmpty()) {
            return;
        }
        findings.stream().filter(f -> !promotes(f)).forEach(f -> track(shard, seen, f));
        if (!settled) {
            return;
        }
        Set<AnalysisCode> present = EnumSet.noneOf(AnalysisCode.class);
        findings.forEach(finding -> present.add(finding.code()));
        Set<AnalysisCode> resolved = EnumSet.noneOf(AnalysisCode.class);
        resolved.addAll(seen.keySet());
        resolved.removeAll(present);
        resolved.removeIf(code ->
                seen.get(code).recorded.isPresent() && present.stream().anyMatch(other -> other.compareTo(code) < 0));
        resolved.removeIf(code -> isRecent(flappingNanos.get(new Subject(shard, code))));
        resolved.forEach(code -> {
            flappingNanos.remove(new Subject(shard, code));
            if (seen.remove(code).recorded.isPresent()) {
                recoveredNanos.put(new Subject(shard, code), context.now().nanos());
                context.recordEvent(
                        Level.INFO,
                        shard,
                        "RECOVERED",
                        (context.state().map().isStandalone() ? "Group " : "Shard ") + shard + " has recovered from "
                                + code + ".");
            }
        });
    }

    private void track(String shard, Map<AnalysisCode, ActiveFinding> seen, Finding finding) {
        long now = context.now().nanos();
        ActiveFinding before = seen.get(finding.code());
        Subject subject = new Subject(shard, finding.code());
        if (before == null ? isRecent(recoveredNanos.get(subject)) : flappingNanos.containsKey(subject)) {
            flappingNanos.put(subject, now);
        }
        if (before == null || !before.text.equals(finding.text())) {
            Optional<RecordedEvent> recorded = before == null ? Optional.empty() : before.recorded;
            long since = before == null || recorded.isEmpty() ? sinceOf(before, now) : now;
            before = new ActiveFinding(finding.text(), since, recorded);
            seen.put(finding.code(), before);
        }
        if (context.now().millisSince(before.sinceNanos) >= MIN_DURATION_MILLIS
                && shouldRecord(before.recorded, finding.text())) {
            seen.put(
                    finding.code(),
                    new ActiveFinding(
                            finding.text(), before.sinceNanos, Optional.of(new RecordedEvent(finding.text(), now))));
            context.recordEvent(
                    Level.WARNING,
                    shard,
                    finding.code().name(),
                    finding.text() + (flappingNanos.containsKey(subject) ? FLAPPING : ""));
        }
    }

    private boolean isRecent(Long nanos) {
        return nanos != null && context.now().millisSince(nanos) < QUIET_MILLIS;
    }

    /** Returns when the finding first appeared, regardless of changes to its text. */
    private static long sinceOf(ActiveFinding before, long now) {
        return before == null ? now : before.sinceNanos;
    }

    private boolean shouldRecord(Optional<RecordedEvent> recorded, String text) {
        return recorded.isEmpty()
                || (!recorded.get().text.equals(text)
                        && context.now().millisSince(recorded.get().atNanos) >= REPEAT_INTERVAL_MILLIS);
    }

    public void onDecision(String shard, Decision decision) {
        if (decision instanceof Decision.Skip skip) {
            context.setFailoverBlocker(shard, skip.text());
            if (isReportedForAnotherShard(shard, skip.reason())) {
                return;
            }
            RecordedEvent last = lastSkips.get(shard);
            String text = skip.reason() + " " + skip.text();
            boolean same = last != null
                    && last.text.startsWith(skip.reason() + " " + skip.finding().text());
            if (last == null
                    || (!last.text.equals(text)
                            && (!same || context.now().millisSince(last.atNanos) >= MIN_DURATION_MILLIS))) {
                lastSkips.put(shard, new RecordedEvent(text, context.now().nanos()));
                context.recordEvent(Level.WARNING, shard, skip.reason().name(), skip.text());
            }
        } else {
            clearSkip(shard);
        }
    }

    /** A leader that is overloaded must not commit that for each of a hundred shards. */
    private boolean isReportedForAnotherShard(String shard, SkipReason reason) {
        if (reason != SkipReason.LEADER_ISOLATED && reason != SkipReason.LEADER_OVERLOADED) {
            return false;
        }
        if (isRecent(leaderProblemNanos) && !shard.equals(leaderProblemShard)) {
            return true;
        }
        leaderProblemShard = shard;
        leaderProblemNanos = context.now().nanos();
        return false;
    }

    private void clearSkip(String shard) {
        lastSkips.remove(shard);
        context.setFailoverBlocker(shard, "");
    }

    /** Records what Slotkeeper would do if it managed the cluster. */
    public void onObservedDecision(String shard, Decision decision) {
        if (decision instanceof Decision.Promote promote) {
            String text = promote.finding().text() + " " + promote.candidate().name()
                    + " would be promoted, but Slotkeeper does not manage this "
                    + (context.state().map().isStandalone() ? "group." : "cluster and leaves failovers to the nodes.");
            RecordedEvent last =
                    lastSkips.put(shard, new RecordedEvent(text, context.now().nanos()));
            if (last == null || !last.text.equals(text)) {
                context.recordEvent(Level.WARNING, shard, "WOULD_PROMOTE", text);
            }
        } else {
            onDecision(shard, decision);
        }
    }

    private static boolean promotes(Finding finding) {
        return finding.code().action().promotes();
    }
}
