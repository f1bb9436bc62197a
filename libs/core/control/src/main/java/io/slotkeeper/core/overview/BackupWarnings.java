package io.slotkeeper.core.overview;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Raises {@code BACKUP_OVERDUE} if the newest good backup of the cluster or of a group is older than {@code backup-max-age}. */
record BackupWarnings(LoopContext context) {
    Stream<ShardStatus.Finding> current() {
        ClusterState state = context.state();
        if (context.options().policies().backupMaxAgeMillis() == 0
                || state.map().shards().isEmpty()) {
            return Stream.empty();
        }
        Stream<String> groups = state.map().isStandalone()
                ? state.map().shards().stream().map(Shard::id)
                : Stream.of(Maintenance.CLUSTER);
        return groups.map(this::overdue).flatMap(Optional::stream);
    }

    private Optional<ShardStatus.Finding> overdue(String group) {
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
        return Optional.of(new ShardStatus.Finding(
                "BACKUP_OVERDUE", fact + " Check the schedule and the output of `slotkeeper backup`."));
    }
}
