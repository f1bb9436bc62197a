package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;

/** The time of the newest good backup, and its age limit. The label {@code shard} holds a group's name, and is empty for a cluster. */
final class BackupMetrics {
    private final GaugeSeries timestamps;
    private final GaugeSeries maxAge;

    BackupMetrics(MeterRegistry registry) {
        timestamps = new GaugeSeries(
                registry,
                "slotkeeper.backup.timestamp.seconds",
                "Unix time at which the newest good backup began, 0 if no reported backup was good");
        maxAge = new GaugeSeries(
                registry, "slotkeeper.backup.max.age.seconds", "the setting backup-max-age, if it is set");
    }

    void observe(Map<String, Long> goodBackups, long maxAgeMillis) {
        timestamps.set(
                List.copyOf(goodBackups.entrySet()),
                entry -> Tags.of("shard", entry.getKey()),
                entry -> entry.getValue() / 1000.0);
        maxAge.set(
                maxAgeMillis > 0 ? List.of(maxAgeMillis) : List.<Long>of(),
                any -> Tags.empty(),
                millis -> millis / 1000.0);
    }
}
