package io.slotkeeper.k8s.roll;

import io.slotkeeper.k8s.api.MaintenanceWindow;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;

/** Decides whether a maintenance window is open. */
public final class MaintenanceWindows {
    private MaintenanceWindows() {}

    /** Returns whether any of the windows is open. An empty list means that changes are always allowed. */
    public static boolean isAnyOpen(List<MaintenanceWindow> windows, Instant now) {
        return windows.isEmpty() || windows.stream().anyMatch(window -> isOpen(window, now));
    }

    /** Checks only today and yesterday as start days, because a window lasts at most one day. */
    private static boolean isOpen(MaintenanceWindow window, Instant now) {
        ZonedDateTime today = now.atZone(ZoneOffset.UTC);
        return isOpenFrom(window, today, now) || isOpenFrom(window, today.minusDays(1), now);
    }

    private static boolean isOpenFrom(MaintenanceWindow window, ZonedDateTime day, Instant now) {
        Instant start = day.with(LocalTime.parse(window.start())).toInstant();
        Instant end = start.plus(Duration.ofMinutes(window.minutes()));
        return isDay(window, day.getDayOfWeek()) && !now.isBefore(start) && now.isBefore(end);
    }

    private static boolean isDay(MaintenanceWindow window, DayOfWeek day) {
        return window.days().isEmpty()
                || window.days().stream()
                        .anyMatch(each -> day.name().startsWith(each.name().toUpperCase(Locale.ROOT)));
    }
}
