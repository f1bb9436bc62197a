package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.FlagFiles;
import io.slotkeeper.cli.config.NearestName;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.core.raftlog.ReasonCodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags for notifications about history events. */
final class NotificationFlags {
    @Option(
            names = "--notify-url-file",
            paramLabel = "FILE",
            description = "File with a webhook URL (http or https). The leader posts history events to it as JSON.")
    Path notifyUrlFile;

    @Option(
            names = "--notify-command",
            paramLabel = "FILE",
            description = "Program that the leader runs for each notification, with the JSON on standard input.")
    Path notifyCommand;

    @Option(
            names = "--notify-codes",
            paramLabel = "CODE",
            split = ",",
            converter = CodeConverter.class,
            description = "Comma-separated reason codes to notify about, as shown by `slotkeeper history`."
                    + " Default: the loss of a primary, write availability, the last replica or an agent;"
                    + " paused operations; RECOVERED.")
    List<String> notifyCodes = List.of();

    /**
     * Validates the files before anything starts, and returns the notification settings. An unknown code only logs a
     * warning, because earlier releases accepted it and an upgraded coordinator must still start.
     */
    NotifyOptions options() {
        // The logger is not a static field, so that commands such as --help do not initialize logging.
        unknownCodesMessage().ifPresent(LoggerFactory.getLogger(NotificationFlags.class)::warn);
        FlagFiles.check("--notify-url-file", notifyUrlFile, NotifyOptions::requireAddress);
        if (notifyCommand != null && !Files.isExecutable(notifyCommand)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--notify-command " + notifyCommand
                            + " is not executable by this user. Check the path, or run chmod +x on it.");
        }
        return new NotifyOptions(
                Optional.ofNullable(notifyUrlFile),
                Optional.ofNullable(notifyCommand),
                notifyCodes.isEmpty() ? NotifyOptions.DEFAULT_CODES : new HashSet<>(notifyCodes));
    }

    /** Names the codes that can never cause a notification. */
    Optional<String> unknownCodesMessage() {
        List<String> sentences = notifyCodes.stream()
                .distinct()
                .filter(code -> !ReasonCodes.isKnown(code))
                .map(NotificationFlags::describeUnknown)
                .toList();
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of("--notify-codes: " + String.join(" ", sentences)
                        + " The codes are listed in docs/troubleshooting.md.");
    }

    private static String describeUnknown(String code) {
        return code + " never appears in the history, so it cannot cause a notification."
                + NearestName.to(code, ReasonCodes.all())
                        .map(nearest -> " Did you mean " + nearest + "?")
                        .orElse("");
    }

    /** Parses a reason code, ignoring case. */
    static final class CodeConverter implements ITypeConverter<String> {
        private static final Pattern CODE = Pattern.compile("[A-Z][A-Z_]*");

        @Override
        public String convert(String value) {
            String code = value.strip().toUpperCase(Locale.ROOT).replace('-', '_');
            if (!CODE.matcher(code).matches()) {
                throw new TypeConversionException("'" + value + "' is not a reason code, such as PRIMARY_CRASHED");
            }
            return code;
        }
    }
}
