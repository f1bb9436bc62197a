package io.slotkeeper.core.overview;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.FeatureGate;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.RecordType;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the {@link NodeWarnings}, {@link GroupWarnings} and {@link ProtectionWarnings}, and records them in the history. It adds these:
 *
 * <pre>
 * BACKUP_OVERDUE    the newest good backup of the cluster or of a group is older than {@code backup-max-age}
 * CHANGES_WITHHELD  the coordinators' feature level is too low for a change that the leader has decided
 * </pre>
 */
public final class ClusterWarnings {
    /**
     * How long a warning must last before it is recorded. An operator who changes the nodes one by one needs that time.
     */
    private static final long MIN_DURATION_MILLIS = 1000;

    /** A check examines every node, and delays the control loop meanwhile. */
    private static final long MILLIS_PER_NODE = 20;

    private static final long MAX_INTERVAL_MILLIS = 5000;

    private final LoopContext context;
    private final ProtectionWarnings protectionWarnings;
    private final Map<Subject, TrackedWarning> tracked = new HashMap<>();
    private long lastCheckNanos;

    /** The current text of a warning, when that text first appeared, and whether it is recorded in the history. */
    private record TrackedWarning(String text, long sinceNanos, boolean recorded) {}

    /** Identifies a warning by its code and its group, which is empty for most. */
    private record Subject(String group, String code) {}

    public ClusterWarnings(LoopContext context) {
        this.context = context;
        this.protectionWarnings = new ProtectionWarnings(context);
    }

    /** Records new warnings in the history. */
    public void tick() {
        long intervalMillis =
                Math.clamp(MILLIS_PER_NODE * context.state().nodes().size(), MIN_DURATION_MILLIS, MAX_INTERVAL_MILLIS);
        if (context.now().millisSince(lastCheckNanos) < intervalMillis) {
            return;
        }
        lastCheckNanos = context.now().nanos();
        Map<Subject, String> current = new LinkedHashMap<>();
        warnings().forEach(found -> current.put(new Subject("", found.code()), found.text()));
        for (Shard shard : context.state().map().shards()) {
            groupFindings(shard).forEach(found -> current.put(new Subject(shard.id(), found.code()), found.text()));
        }
        tracked.keySet().retainAll(current.keySet());
        current.forEach(this::track);
    }

    private void track(Subject subject, String text) {
        TrackedWarning before = tracked.get(subject);
        if (before == null || !before.text.equals(text)) {
            tracked.put(subject, new TrackedWarning(text, context.now().nanos(), false));
        } else if (!before.recorded && context.now().millisSince(before.sinceNanos) >= MIN_DURATION_MILLIS) {
            tracked.put(subject, new TrackedWarning(text, before.sinceNanos, true));
            context.recordEvent(Effect.ReportEvent.Level.WARNING, subject.group(), subject.code(), text);
        }
    }

    /** Returns the problems that make a group unhealthy, in addition to the findings of the analysis table. */
    Stream<ShardStatus.Finding> groupFindings(Shard shard) {
        if (!shard.isStandalone()) {
            return Stream.empty();
        }
        GroupWarnings warnings = new GroupWarnings(context);
        return Stream.concat(warnings.foreignSentinels(shard).stream(), warnings.unconfirmedPrimary(shard).stream());
    }

    /** Returns the current warnings, one for each code. */
    List<ShardStatus.Finding> warnings() {
        Map<String, String> texts = new LinkedHashMap<>();
        BiConsumer<String, String> warnings =
                (code, text) -> texts.merge(code, text, (first, second) -> first + " " + second);
        NodeWarnings.check(context, warnings);
        new GroupWarnings(context).check(warnings);
        protectionWarnings.check(warnings);
        SlotMap map = context.state().map();
        if (context.options().policies().backupMaxAgeMillis() > 0
                && !map.shards().isEmpty()) {
            Stream<String> groups =
                    map.isStandalone() ? map.shards().stream().map(Shard::id) : Stream.of(Maintenance.CLUSTER);
            groups.forEach(group -> overdueBackup(group).ifPresent(text -> warnings.accept("BACKUP_OVERDUE", text)));
        }
        List<RecordType> withheld = context.features().withheld();
        // A new leader needs a moment to hear from all coordinators.
        if (!withheld.isEmpty() && context.leader() && context.millisInRole() >= MIN_DURATION_MILLIS) {
            String types = withheld.stream().map(RecordType::name).collect(Collectors.joining(", "));
            warnings.accept(
                    "CHANGES_WITHHELD", "The leader cannot commit " + types + ", because " + FeatureGate.REMEDY + ".");
        }
        return texts.entrySet().stream()
                .map(entry -> new ShardStatus.Finding(entry.getKey(), entry.getValue()))
                .toList();
    }

    private Optional<String> overdueBackup(String group) {
        long good = context.state().maintenance().goodBackups().getOrDefault(group, 0L);
        long now = context.now().epochMillis();
        // Without a backup, the time counts from the oldest event, so that a new cluster or group can take its first
        // one.
        long since = good > 0
                ? good
                : context.state().history().stream()
                        .filter(entry -> group.isEmpty() || entry.shard().equals(group))
                        .findFirst()
                        .map(HistoryEntry::atMillis)
                        .orElse(now);
        if (now - since <= context.options().policies().backupMaxAgeMillis()) {
            return Optional.empty();
        }
        String of = group.isEmpty() ? "" : " of group " + group;
        String fact = good > 0
                ? "The newest good backup" + of + " is from " + Instant.ofEpochSecond(good / 1000) + "."
                : "No good backup" + of + " has been reported.";
        return Optional.of(fact + " Check the schedule and the output of `slotkeeper backup`.");
    }
}
