package io.slotkeeper.transfer.backup;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * How many backups of one identity are kept. The rules add up. Days and weeks are in UTC, weeks start on Monday, and only those
 * with a backup count, so an interrupted schedule expires nothing.
 *
 * @param last the number of newest backups, at least 1
 * @param daily the number of days whose last backup is kept
 * @param weekly the number of weeks whose last backup is kept
 */
public record Retention(int last, int daily, int weekly) {
    /** Returns the start times to keep, out of those that are sorted newest first. */
    Set<Instant> select(List<Instant> newestFirst) {
        Set<Instant> kept = new HashSet<>();
        kept.addAll(lastOfEach(newestFirst, last, time -> time));
        kept.addAll(lastOfEach(newestFirst, daily, Retention::day));
        kept.addAll(lastOfEach(newestFirst, weekly, time -> day(time).with(DayOfWeek.MONDAY)));
        return kept;
    }

    private static List<Instant> lastOfEach(List<Instant> newestFirst, int periods, Function<Instant, ?> period) {
        Set<Object> seen = new HashSet<>();
        return newestFirst.stream()
                .filter(time -> seen.add(period.apply(time)))
                .limit(periods)
                .toList();
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
