package io.slotkeeper.cli.server;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Who is told of what happens. */
final class NotificationFlags {
    @Option(
            names = "--notify-url-file",
            paramLabel = "FILE",
            description =
                    "Holds an http or https address in one line: the leader posts entries of the history there, as JSON.")
    Path notifyUrlFile;

    @Option(
            names = "--notify-command",
            paramLabel = "FILE",
            description = "Program that the leader runs for each such entry, with the JSON on its standard input.")
    Path notifyCommand;

    @Option(
            names = "--notify-codes",
            paramLabel = "CODE",
            split = ",",
            converter = CodeConverter.class,
            description =
                    "Reason codes of the entries that are told, as `slotkeeper history` shows them; repeatable, or a comma list."
                            + " Without it: what costs a shard its primary, its writes or its guard, what pauses an operation, and RECOVERED.")
    List<String> notifyCodes = List.of();

    /** Refuses files that cannot be meant, before anything is started. */
    NotifyOptions options() {
        if (notifyUrlFile != null) {
            try {
                NotifyOptions.requireAddress(notifyUrlFile);
            } catch (IllegalArgumentException e) {
                throw new CommandFailure(ExitCode.USAGE, "--notify-url-file: " + e.getMessage() + ".", e);
            }
        }
        if (notifyCommand != null && !Files.isExecutable(notifyCommand)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--notify-command " + notifyCommand + " is no program that this user may run; chmod +x may help.");
        }
        return new NotifyOptions(
                Optional.ofNullable(notifyUrlFile),
                Optional.ofNullable(notifyCommand),
                notifyCodes.isEmpty() ? NotifyOptions.USUAL : new HashSet<>(notifyCodes));
    }

    /** In whatever case. */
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
