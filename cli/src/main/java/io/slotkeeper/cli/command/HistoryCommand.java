package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Terminal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code slotkeeper history}. */
@Command(
        name = "history",
        description = "Lists recent events, newest last, with their reason, phase durations and lost writes.")
public final class HistoryCommand extends ClientCommand {
    private static final int DEFAULT_LIMIT = 20;
    private static final int MAX_LIMIT = 1000;

    @Option(
            names = "--limit",
            paramLabel = "N",
            converter = CountConverter.Entries.class,
            description = "Number of events, 1 to 1000. Default: 20, or 1000 with --since.")
    Integer limit;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = SinceConverter.class,
            description =
                    "Only the events since then: a duration such as 2h, or a time such as 2027-01-05, 2027-01-05T14:30 or"
                            + " 2027-01-05T14:30Z. Without an offset, it is local time.")
    Instant since;

    @Mixin
    GroupOption group;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        int count = Objects.requireNonNullElse(limit, since == null ? DEFAULT_LIMIT : MAX_LIMIT);
        String query = "?limit=" + count + (since == null ? "" : "&fromMillis=" + Math.max(0, since.toEpochMilli()));
        output.print(terminal, () -> client.get(group.path("/v1/history" + query)), HistoryView::print);
    }

    /** Converts a duration before now, a date, or a time with or without an offset. */
    static final class SinceConverter implements ITypeConverter<Instant> {
        private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
                .appendPattern("uuuu-MM-dd[['T'][ ]HH:mm[:ss]][XXX]")
                .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
                .toFormatter(Locale.ROOT)
                .withZone(ZoneId.systemDefault());

        @Override
        public Instant convert(String text) {
            try {
                return text.matches("[0-9]+[a-z]+")
                        ? Instant.now().minus(new DurationConverter.UpToAYear().convert(text))
                        : TIME.parse(text, Instant::from);
            } catch (DateTimeParseException e) {
                throw new TypeConversionException(
                        "'" + text + "' is not a time: use a duration such as 2h, or 2027-01-05T14:30");
            }
        }
    }
}
