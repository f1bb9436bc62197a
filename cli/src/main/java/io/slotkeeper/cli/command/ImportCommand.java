package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.SecretFile;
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
import javax.net.ssl.SSLContext;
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
    void run() {
        try (WaitReports waits = new WaitReports(terminal)) {
            runImport(waits);
        }
    }

    private void runImport(WaitReports waits) {
        Path directory = buffer == null ? Path.of(System.getProperty("java.io.tmpdir")) : buffer;
        require(
                Files.isDirectory(directory) && Files.isWritable(directory),
                directory + " is not a writable directory. Choose another with --buffer.");
        require(resume || !acceptDataLoss, "--accept-data-loss needs --resume.");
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
        Optional<String> compared = verify && !cutOver && !resume ? send(running::compareOnly) : Optional.empty();
        if (compared.isPresent()) {
            terminal.line(output.json() ? Json.write(Map.of("verified", compared.get())) : compared.get());
            return;
        }
        if (cutOver) {
            running.cutOver();
        } else {
            CutOverPrompt.onStandardInput(terminal::message).start(running::cutOver);
        }
        print(data, send(() -> running.run(new ImportPlan(resume, acceptDataLoss, verify, skipModuleData))));
    }

    private void print(DataScope data, Import.Result result) {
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

    /** The flags for connecting to the source of an import. */
    static final class SourceOptions {
        private static final String PASSWORD_VARIABLE = "SLOTKEEPER_SOURCE_PASSWORD";

        @Option(
                names = "--source-user",
                paramLabel = "USER",
                description = "ACL user on the source. Default: the default user.")
        String sourceUser;

        @Option(
                names = "--source-password-file",
                paramLabel = "FILE",
                description = "File with the source's password. Default: " + PASSWORD_VARIABLE + ", if set.")
        Path sourcePasswordFile;

        @Option(
                names = "--source-ca-file",
                paramLabel = "FILE",
                description =
                        "CA certificates (PEM) for rediss://. Default: Java's trust store, with host name verification.")
        Path sourceCaFile;

        @Option(
                names = "--source-cert-file",
                paramLabel = "FILE",
                description = "Client certificate (PEM) for the source.")
        Path sourceCertFile;

        @Option(
                names = "--source-key-file",
                paramLabel = "FILE",
                description = "Unencrypted private key (PEM) for --source-cert-file.")
        Path sourceKeyFile;

        @Option(
                names = "--sentinel-name",
                paramLabel = "NAME",
                description = "Master name, if the Sentinel monitors several.")
        String sentinelName;

        @Option(
                names = "--source-keyspace-events",
                fallbackValue = "true",
                description = "Confirms that notify-keyspace-events is KA on a source that blocks PSYNC and CONFIG.")
        boolean sourceKeyspaceEvents;

        @Option(
                names = "--writers-stopped",
                fallbackValue = "true",
                description = "Confirms that all writers stop before the cutover, for a source that blocks CONFIG.")
        boolean writersStopped;

        NodeAccess access(boolean encrypted) {
            Optional<String> password = SecretFile.read(
                    "password", "--source-password-file", sourcePasswordFile, System.getenv(PASSWORD_VARIABLE));
            Optional<SSLContext> context = encrypted
                    ? Optional.of(ClientTls.context("rediss://", sourceCaFile, sourceCertFile, sourceKeyFile))
                    : Optional.empty();
            return new NodeAccess(
                    new RedisAccess(Optional.ofNullable(sourceUser), password, Optional.empty()),
                    context,
                    sourceCaFile == null);
        }

        ImportOptions.Managed managed() {
            return new ImportOptions.Managed(sourceKeyspaceEvents, writersStopped);
        }
    }
}
