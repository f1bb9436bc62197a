package io.slotkeeper.k8s.reconcile;

import java.time.Month;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates cron schedules in the syntax that Kubernetes accepts: five fields, or a macro such as {@code @daily}. */
final class CronSchedule {
    private static final String EXAMPLE = ", for example 15 2 * * * for every night at 02:15 UTC";
    private static final List<String> MACROS =
            List.of("@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly");
    private static final Pattern PART = Pattern.compile("(?:([*?])|(\\w+)(?:-(\\w+))?)(?:/(\\d{1,3}))?");

    private enum Field {
        MINUTE("minute", 0, 59, List.of()),
        HOUR("hour", 0, 23, List.of()),
        DAY("day of the month", 1, 31, List.of()),
        MONTH(
                "month",
                1,
                12,
                List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")),
        WEEKDAY("weekday", 0, 6, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat"));

        private final String label;
        private final int first;
        private final int last;
        private final List<String> names;

        Field(String label, int first, int last, List<String> names) {
            this.label = label;
            this.first = first;
            this.last = last;
            this.names = names;
        }

        private IllegalArgumentException invalid(String text) {
            return new IllegalArgumentException("'" + text + "' is not a valid " + label + ": use " + first + " to "
                    + last + (names.isEmpty() ? "" : " or " + names.get(0) + " to " + names.get(names.size() - 1)));
        }

        private int number(String text) {
            int named = names.indexOf(text.toLowerCase(Locale.ROOT));
            if (named >= 0) {
                return named + first;
            }
            if (!text.matches("\\d{1,2}") || Integer.parseInt(text) < first || Integer.parseInt(text) > last) {
                throw invalid(text);
            }
            return Integer.parseInt(text);
        }

        /** Returns the values that a field matches. */
        private BitSet parse(String field) {
            BitSet all = new BitSet();
            for (String text : field.split(",", -1)) {
                Matcher part = PART.matcher(text);
                if (!part.matches()) {
                    throw invalid(text);
                }
                int step = part.group(4) == null ? 1 : Integer.parseInt(part.group(4));
                int from = part.group(1) == null ? number(part.group(2)) : first;
                boolean open = part.group(1) != null || (part.group(3) == null && part.group(4) != null);
                int to = open ? last : part.group(3) == null ? from : number(part.group(3));
                if (from > to || step == 0) {
                    throw new IllegalArgumentException("'" + text + "' matches no " + label
                            + (step == 0
                                    ? ": the step must be at least 1"
                                    : ": put the lower bound of the range first"));
                }
                for (int i = from; i <= to; i += step) {
                    all.set(i);
                }
            }
            return all;
        }
    }

    private CronSchedule() {}

    /**
     * Returns the problem and its remedy if a schedule is invalid or never fires. Returns empty for a usable schedule.
     */
    static Optional<String> problem(String schedule) {
        if (MACROS.contains(schedule)) {
            return Optional.empty();
        }
        String[] fields = schedule.strip().split("\\s+", -1);
        if (fields.length != Field.values().length || schedule.contains("@") || schedule.contains("=")) {
            return Optional.of("'" + schedule
                    + "' is not a valid cron schedule: give minute, hour, day of month, month and day of week"
                    + EXAMPLE);
        }
        try {
            Map<Field, BitSet> times = new EnumMap<>(Field.class);
            Iterator<String> texts = List.of(fields).iterator();
            for (Field field : Field.values()) {
                times.put(field, field.parse(texts.next()));
            }
            int earliest = times.get(Field.DAY).nextSetBit(0);
            // If the schedule restricts the weekday, it fires on that weekday whatever the day of the month is.
            boolean anyWeekday = schedule.strip().matches(".*[ \\t][*?](/1)?");
            boolean dateExists = times.get(Field.MONTH).stream()
                    .anyMatch(month -> earliest <= Month.of(month).maxLength());
            return dateExists || !anyWeekday
                    ? Optional.empty()
                    : Optional.of("'" + schedule + "' never fires: none of its months has a day " + earliest);
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage() + EXAMPLE);
        }
    }
}
