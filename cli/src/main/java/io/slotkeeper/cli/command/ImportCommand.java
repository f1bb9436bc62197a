package io.slotkeeper.cli.command;

import io.slotkeeper.cli.CommandFailure;
import io.slotkeeper.cli.ExitCode;
import io.slotkeeper.cli.backup.RestoreTarget;
import io.slotkeeper.cli.client.CoordinatorClient;
import io.slotkeeper.cli.importer.Databases;
import io.slotkeeper.cli.importer.Import;
import io.slotkeeper.cli.importer.ImportOptions;
import io.slotkeeper.cli.importer.SourceAddress;
import io.slotkeeper.cli.output.Json;
import io.slotkeeper.cli.output.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code slotkeeper import}. */
@Command(
        name = "import",
        description =
                "Copies a running server, Sentinel group or cluster into this empty cluster, follows its changes, and cuts"
                        + " over when Enter is pressed: the source then refuses writes, and the command ends when the last of"
                        + " them is here.")
public final class ImportCommand extends ClientCommand {
    @Parameters(
            paramLabel = "SOURCE",
            converter = AddressConverter.class,
            description = "redis://HOST:PORT, or rediss:// for TLS. A Sentinel, or any node of a cluster, will do.")
    SourceAddress source;

    @Option(
            names = "--cut-over",
            fallbackValue = "true",
            description = "Cut over as soon as all is here, without waiting for Enter.")
    boolean cutOver;

    @Option(
            names = "--resume",
            fallbackValue = "true",
            description = "Go on with an import that has ended in the middle. Keys that the source does not have are"
                    + " deleted.")
    boolean resume;

    @Option(
            names = "--database",
            paramLabel = "NUMBER[=PREFIX]",
            description = "A database of the source that is wanted, and what is put before the names of its keys;"
                    + " repeatable. Default: 0, and no other may have keys.")
    List<String> databases = List.of();

    @Option(
            names = "--buffer",
            paramLabel = "DIRECTORY",
            description =
                    "Where changes wait during the copy, and the copy itself: room for as much as the source's dump."
                            + " Default: the system's directory for temporary files.")
    Path buffer;

    @Mixin
    SourceOptions sourceOptions;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        Path directory = buffer == null ? Path.of(System.getProperty("java.io.tmpdir")) : buffer;
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new ParameterException(
                    spec.commandLine(), directory + " is no directory that can be written to; name one by --buffer.");
        }
        ImportOptions options = new ImportOptions(
                source,
                sourceOptions.access(source.tls()),
                chosen(),
                Optional.ofNullable(sourceOptions.sentinelName),
                sourceOptions.managed(),
                directory,
                terminal::message);
        Import running = new Import(options, target(client));
        if (cutOver) {
            running.cutOver();
        } else {
            terminal.message("Press Enter to cut over, now or later.");
            awaitEnter(running);
        }
        Import.Result result = output.ask(terminal, () -> running.run(resume));
        if (output.json()) {
            terminal.line(Json.write(Map.of("copied", result.keys(), "pauseMillis", result.pauseMillis())));
        } else {
            terminal.line(String.format(
                    Locale.ROOT,
                    "Cut over: all is here. Nobody took writes for %.1f ms; %s refuses them from now on.",
                    result.pauseMillis(),
                    source));
        }
    }

    private RestoreTarget target(CoordinatorClient client) {
        try {
            return new RestoreTarget(client, tls.access(login));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Nothing was imported: " + e.getMessage() + ".", e);
        }
    }

    private Databases chosen() {
        try {
            return Databases.parse(
                    databases.isEmpty()
                            ? source.database()
                                    .map(number -> List.of(number.toString()))
                                    .orElse(List.of())
                            : databases);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--database: " + e.getMessage() + ".", e);
        }
    }

    /** At the end of the input, as without a terminal, there is nobody to ask for it. */
    private static void awaitEnter(Import running) {
        Thread thread = new Thread(
                () -> {
                    try {
                        if (new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine()
                                != null) {
                            running.cutOver();
                        }
                    } catch (IOException e) {
                        // As at the end of the input.
                        return;
                    }
                },
                "enter");
        thread.setDaemon(true);
        thread.start();
    }

    /** Says what is wrong without a password that may be in the address. */
    static final class AddressConverter implements ITypeConverter<SourceAddress> {
        @Override
        public SourceAddress convert(String value) {
            try {
                return SourceAddress.parse(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
