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

    /** Validates the files before anything starts, and returns the access settings. */
    AccessOptions access(boolean insecure) {
        AccessOptions files = checked(apiTokensFile, apiCertFile, apiKeyFile);
        return new AccessOptions(files.tokens(), files.identity(), files.passwords(), insecure);
    }

    /** Validates the given files and returns the access settings. Each file may be null. */
    static AccessOptions checked(Path tokens, Path certificate, Path key) {
        if (tokens != null) {
            checkTokens(tokens);
        }
        PemFiles.checkPair("--api-cert-file", certificate, "--api-key-file", key);
        return new AccessOptions(
                Optional.ofNullable(tokens),
                Optional.ofNullable(certificate).map(file -> new AccessOptions.Identity(file, key)));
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
                            + e.getClass().getSimpleName()
                            + "). Check that the file exists and that this user can read it.",
                    e);
        }
    }
}
