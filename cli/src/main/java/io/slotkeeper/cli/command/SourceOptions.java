package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** The flags for connecting to the source of an import. */
final class SourceOptions {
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

    @Option(names = "--source-cert-file", paramLabel = "FILE", description = "Client certificate (PEM) for the source.")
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
