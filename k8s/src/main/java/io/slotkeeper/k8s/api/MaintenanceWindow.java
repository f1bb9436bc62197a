package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * A weekly period, in UTC, in which pods may be restarted.
 *
 * @param days the days on which the window opens; empty for every day
 * @param start the time at which the window opens, as {@code HH:MM}
 * @param minutes the length of the window, 1 to 1440
 */
public record MaintenanceWindow(
        @JsonPropertyDescription("Days of the week on which the window opens. Default: every day.") @Size(max = 7)
        List<Day> days,

        @JsonPropertyDescription("Time at which the window opens, in UTC, as HH:MM.")
        @Required
        @Size(max = 5)
        @Pattern("^([01][0-9]|2[0-3]):[0-5][0-9]$")
        String start,

        @JsonPropertyDescription("Length of the window in minutes.") @Required @Min(1) @Max(1440)
        Integer minutes) {
    /** Days of the week, in the order of {@link java.time.DayOfWeek}. */
    public enum Day {
        Mon,
        Tue,
        Wed,
        Thu,
        Fri,
        Sat,
        Sun
    }

    public MaintenanceWindow {
        days = days == null ? List.of() : List.copyOf(days);
    }

    /** Returns whether any of the windows is open. An empty list means that changes are always allowed. */
    public static boolean isAnyOpen(List<MaintenanceWindow> windows, Instant now) {
        return windows.isEmpty() || windows.stream().anyMatch(window -> window.isOpen(now));
    }

    /** Checks only today and yesterday as start days, because a window lasts at most one day. */
    private boolean isOpen(Instant now) {
        ZonedDateTime today = now.atZone(ZoneOffset.UTC).with(LocalTime.parse(start));
        return Stream.of(today, today.minusDays(1))
                .filter(opening -> days.isEmpty()
                        || days.contains(Day.values()[opening.getDayOfWeek().getValue() - 1]))
                .map(ZonedDateTime::toInstant)
                .anyMatch(opening -> !now.isBefore(opening) && now.isBefore(opening.plusSeconds(60L * minutes)));
    }
}
