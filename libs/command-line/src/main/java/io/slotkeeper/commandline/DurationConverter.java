package io.slotkeeper.commandline;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration of at most one day, such as {@code 500ms}, {@code 3s}, {@code 2m} or {@code 0}. */
public class DurationConverter implements ITypeConverter<Duration> {
    private static final Pattern FORMAT = Pattern.compile("(\\d{1,9})(ms|s|m|h)|0+");

    private final Duration max;

    /** For picocli. */
    public DurationConverter() {
        this(Duration.ofHours(24));
    }

    DurationConverter(Duration max) {
        this.max = max;
    }

    @Override
    public Duration convert(String value) {
        Matcher matcher = FORMAT.matcher(value.strip());
        if (!matcher.matches()) {
            throw new TypeConversionException(
                    "'" + value + "' is not a duration: use a whole number with ms, s, m or h, for example 3s");
        }
        Duration duration =
                matcher.group(1) == null ? Duration.ZERO : duration(Long.parseLong(matcher.group(1)), matcher.group(2));
        if (duration.compareTo(max) > 0) {
            throw new TypeConversionException("'" + value + "' is too long: use 0 to " + max.toHours() + "h");
        }
        return duration;
    }

    private static Duration duration(long number, String unit) {
        return switch (unit) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            default -> Duration.ofHours(number);
        };
    }

    /** Accepts at most one hour. */
    public static final class UpToAnHour extends DurationConverter {
        /** For picocli. */
        public UpToAnHour() {
            super(Duration.ofHours(1));
        }
    }

    /** Accepts at most 366 days. */
    public static final class UpToAYear extends DurationConverter {
        /** Creates the converter. */
        public UpToAYear() {
            super(Duration.ofDays(366));
        }
    }
}
