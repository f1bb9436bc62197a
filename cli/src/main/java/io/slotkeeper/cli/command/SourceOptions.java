package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** How to get at the source of an import. */
final class SourceOptions {
    private static final String VARIABLE = "SLOTKEEPER_SOURCE_PASSWORD";

    @Option(names = "--source-user", paramLabel = "USER", description = "ACL user there; without it the default user.")
    String sourceUser;

    @Option(
            names = "--source-password-file",
            paramLabel = "FILE",
            description = "Holds the password there in one line; else " + VARIABLE + ", else none.")
    Path sourcePasswordFile;

    @Option(
            names = "--source-ca-file",
            paramLabel = "FILE",
            description =
                    "PEM file with the authorities of the source's certificate, for rediss://; else those that Java"
                            + " trusts, and the certificate has to be for the source's name.")
    Path sourceCaFile;

    @Option(
            names = "--source-cert-file",
            paramLabel = "FILE",
            description = "PEM file with the certificate that is shown to the source.")
    Path sourceCertFile;

    @Option(
            names = "--source-key-file",
            paramLabel = "FILE",
            description = "PEM file with the private key of that certificate, without a password.")
    Path sourceKeyFile;

    @Option(
            names = "--sentinel-name",
            paramLabel = "NAME",
            description = "Which group is meant, where a Sentinel watches several.")
    String sentinelName;

    @Option(
            names = "--source-notifies",
            fallbackValue = "true",
            description = "For a service that refuses PSYNC and CONFIG: notify-keyspace-events is set to KA there.")
    boolean sourceNotifies;

    @Option(
            names = "--writers-stopped",
            fallbackValue = "true",
            description = "For a service that refuses CONFIG: nobody writes to it any more when the cut-over begins.")
    boolean writersStopped;

    NodeAccess access(boolean encrypted) {
        Optional<String> password =
                SecretFile.read("password", "--source-password-file", sourcePasswordFile, System.getenv(VARIABLE));
        Optional<SSLContext> context = encrypted
                ? Optional.of(ClientTls.context("rediss://", sourceCaFile, sourceCertFile, sourceKeyFile))
                : Optional.empty();
        return new NodeAccess(
                new RedisAccess(Optional.ofNullable(sourceUser), password, Optional.empty()),
                context,
                sourceCaFile == null);
    }

    ImportOptions.Managed managed() {
        return new ImportOptions.Managed(sourceNotifies, writersStopped);
    }
}
