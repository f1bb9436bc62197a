package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.AccessTokens;
import io.slotkeeper.cli.config.FlagFiles;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for authentication and TLS on a coordinator's APIs. */
final class ApiAccessOptions {
    @Option(
            names = "--api-tokens-file",
            paramLabel = "FILE",
            description = "File with `admin TOKEN` and `read TOKEN` lines for REST, the stream and the bridge."
                    + " Required on an address other than loopback, and with certificates.")
    Path apiTokensFile;

    @Option(
            names = "--api-cert-file",
            paramLabel = "FILE",
            description = "Certificate (PEM) that makes REST, the stream and the bridge require TLS.")
    Path apiCertFile;

    @Option(
            names = "--api-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --api-cert-file.")
    Path apiKeyFile;

    /** Validates the given files before anything starts, and returns the access settings. Each file may be null. */
    static AccessOptions checked(Path tokens, Path certificate, Path key, boolean insecure) {
        FlagFiles.check("--api-tokens-file", tokens, AccessTokens::read);
        return new AccessOptions(
                Optional.ofNullable(tokens),
                FlagFiles.identity("--api-cert-file", certificate, "--api-key-file", key),
                Optional.empty(),
                insecure);
    }
}
