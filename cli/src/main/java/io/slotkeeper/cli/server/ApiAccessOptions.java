package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.AccessTokens;
import io.slotkeeper.cli.process.PemFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** How a coordinator guards its interfaces. */
final class ApiAccessOptions {
    @Option(
            names = "--api-tokens-file",
            paramLabel = "FILE",
            description =
                    "REST, the stream and the bridge want a token of this file: lines `admin TOKEN` and `read TOKEN`."
                            + " Without it everybody who reaches the ports may do everything.")
    Path apiTokensFile;

    @Option(
            names = "--api-cert-file",
            paramLabel = "FILE",
            description =
                    "PEM file with the certificate that clients of REST, the stream and the bridge are shown; they"
                            + " then have to use TLS.")
    Path apiCertFile;

    @Option(
            names = "--api-key-file",
            paramLabel = "FILE",
            description = "PEM file with the private key of that certificate, without a password.")
    Path apiKeyFile;

    /** Refuses files that cannot be meant, before anything is started. */
    AccessOptions access() {
        return checked(apiTokensFile, apiCertFile, apiKeyFile);
    }

    /** As above; each may be null. */
    static AccessOptions checked(Path tokens, Path certificate, Path key) {
        if (tokens != null) {
            checkTokens(tokens);
        }
        PemFiles.checkPair("--api-cert-file", certificate, "--api-key-file", key);
        return new AccessOptions(
                Optional.ofNullable(tokens),
                Optional.ofNullable(certificate).map(shown -> new AccessOptions.Identity(shown, key)));
    }

    private static void checkTokens(Path file) {
        try {
            AccessTokens.read(file);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, "--api-tokens-file: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--api-tokens-file " + file + " cannot be read ("
                            + e.getClass().getSimpleName() + "). It must name a file that this user may read.",
                    e);
        }
    }
}
