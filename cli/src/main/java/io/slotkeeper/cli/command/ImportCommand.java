package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.importer.Databases;
import io.slotkeeper.transfer.importer.Import;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.importer.ImportPlan;
import io.slotkeeper.transfer.importer.SourceAddress;
import java.io.IOException;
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
                        + " over when you confirm: the source then refuses writes, and the command exits when the last write"
                        + " has arrived.")
public final class ImportCommand extends ClientCommand {
    @Parameters(
            paramLabel = "SOURCE",
            converter = AddressConverter.class,
            description = "redis://HOST:PORT, or rediss:// for TLS. A Sentinel, or any node of a cluster, will do.")
    SourceAddress source;

    @Option(
            names = "--cut-over",
            fallbackValue = "true",
            description = "Cut over as soon as all is here, without waiting for a confirmation.")
    boolean cutOver;

    @Option(
            names = "--resume",
            fallbackValue = "true",
            description = "Go on with an import that has ended in the middle. Keys that the source does not have are"
                    + " deleted.")
    boolean resume;

    @Option(
            names = "--accept-data-loss",
            fallbackValue = "true",
            description = "With --resume: follow the source although it may have lost data that was already imported."
                    + " That data is deleted from the cluster.")
    boolean acceptDataLoss;

    @Option(
            names = "--verify",
            fallbackValue = "true",
            description = "Compare type, TTL and content of all keys before the cut-over, and do not cut over if any"
                    + " differ. On a cluster that already holds keys: only compare.")
    boolean verify;

    @Option(
            names = "--match",
            paramLabel = "PATTERN",
            description = "Import only keys whose names in the source match this glob pattern, as in SCAN. The"
                    + " cut-over still makes the whole source refuse writes.")
    String match;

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
        if (acceptDataLoss && !resume) {
            throw new ParameterException(spec.commandLine(), "--accept-data-loss needs --resume.");
        }
        ImportOptions options = new ImportOptions(
                source,
                sourceOptions.access(source.tls()),
                match == null ? chosen() : chosen().matching(match),
                Optional.ofNullable(sourceOptions.sentinelName),
                sourceOptions.managed(),
                directory,
                terminal::message);
        Import running = new Import(options, target(client));
        Optional<String> compared =
                verify && !cutOver && !resume ? output.ask(terminal, running::compareOnly) : Optional.empty();
        if (compared.isPresent()) {
            terminal.line(output.json() ? Json.write(Map.of("verified", compared.get())) : compared.get());
            return;
        }
        if (cutOver) {
            running.cutOver();
        } else {
            CutOverPrompt.onStandardInput(terminal::message).start(running::cutOver);
        }
        print(terminal, output.ask(terminal, () -> running.run(new ImportPlan(resume, acceptDataLoss, verify))));
    }

    private void print(Terminal terminal, Import.Result result) {
        if (output.json()) {
            terminal.line(Json.write(Map.of(
                    "copied", result.keys(),
                    "pauseMillis", result.pauseMillis(),
                    "keys", result.present(),
                    "fenced", result.fenced())));
            return;
        }
        String fence = result.fenced().isEmpty()
                ? source + " was not fenced: keep its writers stopped."
                : String.format(
                        Locale.ROOT,
                        "Writes were paused for %.1f ms; %s refuses them from now on. To roll back, run CONFIG SET"
                                + " min-replicas-to-write 0 on %s.",
                        result.pauseMillis(),
                        source,
                        String.join(", ", result.fenced()));
        terminal.line("Cut over: " + (match == null ? "all is here" : "all matching keys are here") + " ("
                + result.present() + " keys in the cluster). " + fence);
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
