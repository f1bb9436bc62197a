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
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
        description = "Copies a running server, Sentinel group or cluster into this empty cluster or group, and"
                + " replicates its changes. On confirmation it cuts over: the source rejects writes, and"
                + " the command exits after the last write has arrived.")
public final class ImportCommand extends ClientCommand {

    @Parameters(
            paramLabel = "SOURCE",
            converter = AddressConverter.class,
            description = "redis://HOST:PORT, or rediss:// for TLS, of a server, a Sentinel or any cluster node.")
    SourceAddress source;

    @Option(
            names = "--cut-over",
            fallbackValue = "true",
            description = "Cuts over as soon as the import is in sync, without confirmation.")
    boolean cutOver;

    @Option(
            names = "--resume",
            fallbackValue = "true",
            description = "Continues an interrupted import. Deletes keys that the source does not have.")
    boolean resume;

    @Option(
            names = "--accept-data-loss",
            fallbackValue = "true",
            description = "With --resume, continues even if the source may have lost imported data. That data is"
                    + " deleted from the cluster.")
    boolean acceptDataLoss;

    @Option(
            names = "--skip-module-data",
            fallbackValue = "true",
            description =
                    "Imports the keys even if the target lacks search indexes of the source, or time series lose their"
                            + " compaction rules.")
    boolean skipModuleData;

    @Option(
            names = "--verify",
            fallbackValue = "true",
            description = "Compares the type, TTL and value of all keys, and refuses the cutover if any differ."
                    + " If the cluster already has keys, only compares.")
    boolean verify;

    @Option(
            names = "--match",
            paramLabel = "PATTERN",
            description = "Imports only source keys that match this SCAN pattern. The cutover still blocks all"
                    + " writes to the source.")
    String match;

    @Option(
            names = "--database",
            paramLabel = "NUMBER[=PREFIX]",
            description =
                    "Source database to import, with an optional prefix for its key names; repeatable."
                            + " Default: 0, and all others must be empty. A group takes no prefix, and by default all databases.")
    List<String> databases = List.of();

    @Option(
            names = "--buffer",
            paramLabel = "DIRECTORY",
            description = "Directory that buffers the source's RDB and the writes during the copy. Default: the"
                    + " system's temporary directory.")
    Path buffer;

    @Mixin
    DataSetOption dataSet;

    @Mixin
    SourceOptions sourceOptions;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        try (WaitReports waits = new WaitReports(terminal)) {
            runImport(client, terminal, waits);
        }
    }

    private void runImport(CoordinatorClient client, Terminal terminal, WaitReports waits) {
        Path directory = buffer == null ? Path.of(System.getProperty("java.io.tmpdir")) : buffer;
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new ParameterException(
                    spec.commandLine(), directory + " is not a writable directory. Choose another with --buffer.");
        }
        if (acceptDataLoss && !resume) {
            throw new ParameterException(spec.commandLine(), "--accept-data-loss needs --resume.");
        }
        NodeAccess sourceAccess = waits.watch(sourceOptions.access(source.tls()));
        NodeAccess targetAccess = waits.watch(tls.access(login));
        // Report a mistyped number even if no coordinator responds.
        parseDatabases(rules -> rules.stream().map(Databases::number).toList());
        DataScope data = dataSet.select(client);
        Databases selected = parseDatabases(data.isGroup() ? Databases::forGroup : Databases::parse);
        ImportOptions options = new ImportOptions(
                source,
                sourceAccess,
                match == null ? selected : selected.matching(match),
                Optional.ofNullable(sourceOptions.sentinelName),
                sourceOptions.managed(),
                directory,
                terminal::message);
        Import running = new Import(options, target(data, targetAccess));
        Optional<String> compared =
                verify && !cutOver && !resume ? output.call(terminal, running::compareOnly) : Optional.empty();
        if (compared.isPresent()) {
            terminal.line(output.json() ? Json.write(Map.of("verified", compared.get())) : compared.get());
            return;
        }
        if (cutOver) {
            running.cutOver();
        } else {
            CutOverPrompt.onStandardInput(terminal::message).start(running::cutOver);
        }
        print(
                terminal,
                data,
                output.call(
                        terminal, () -> running.run(new ImportPlan(resume, acceptDataLoss, verify, skipModuleData))));
    }

    private void print(Terminal terminal, DataScope data, Import.Result result) {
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
                        "Writes were paused for %.1f ms; %s now rejects writes. To roll back, run CONFIG SET"
                                + " min-replicas-to-write 0 on %s.",
                        result.pauseMillis(),
                        source,
                        String.join(", ", result.fenced()));
        terminal.line("Cut over: " + (match == null ? "all keys are imported" : "all matching keys are imported") + " ("
                + result.present() + " keys in " + data + "). " + fence);
    }

    private static RestoreTarget target(DataScope data, NodeAccess access) {
        try {
            return new RestoreTarget(data, access);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Nothing was imported: " + e.getMessage() + ".", e);
        }
    }

    private <T> T parseDatabases(Function<List<String>, T> parser) {
        try {
            return parser.apply(
                    databases.isEmpty()
                            ? source.database()
                                    .map(number -> List.of(number.toString()))
                                    .orElse(List.of())
                            : databases);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--database: " + e.getMessage() + ".", e);
        }
    }

    /** Parses the source URL. Its error message omits the URL, which may contain a password. */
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
