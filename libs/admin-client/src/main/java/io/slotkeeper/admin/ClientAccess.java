package io.slotkeeper.admin;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.SecretFile;
import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.net.UnderscoreTrust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The API token and trusted CAs of a client. The token is never printed.
 *
 * @param token the token sent with every request
 * @param trust the TLS context for {@code https}; empty for Java's trust store
 */
public record ClientAccess(Optional<String> token, Optional<SSLContext> trust) {
    /** The environment variable that holds the token if no file is given. */
    public static final String VARIABLE = "SLOTKEEPER_API_TOKEN";

    /** No token, and Java's trust store. */
    public static final ClientAccess NONE = new ClientAccess(Optional.empty(), Optional.empty());

    /**
     * Reads the token and the CA certificates.
     *
     * @param tokenFile may be null
     * @param variable the value of {@link #VARIABLE}; may be null
     * @param caFile the PEM file with the CA certificates; may be null
     * @throws CommandFailure if a file is missing or of the wrong type
     */
    public static ClientAccess read(Path tokenFile, String variable, Path caFile) {
        return read(tokenFile, variable, caFile, List.of());
    }

    /** Like {@link #read(Path, String, Path)}, and also verifies those coordinators whose hosts have an underscore. */
    public static ClientAccess read(Path tokenFile, String variable, Path caFile, List<URI> coordinators) {
        Optional<String> token = SecretFile.read("token", "--api-token-file", tokenFile, variable)
                .map(String::strip);
        if (token.filter(text -> !text.chars().allMatch(each -> each > ' ' && each <= '~'))
                .isPresent()) {
            // Otherwise the HTTP client would reject the header and quote the token in its error.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    (tokenFile == null ? VARIABLE : "The token file " + tokenFile)
                            + " must contain exactly one token.");
        }
        return new ClientAccess(token, Optional.ofNullable(caFile).map(file -> readTrustedCas(file, coordinators)));
    }

    private static SSLContext readTrustedCas(Path caFile, List<URI> coordinators) {
        try {
            return UnderscoreTrust.context(PemCertificates.trust(PemCertificates.read(caFile)), coordinators);
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--api-ca-file " + caFile + " cannot be used ("
                            + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "). It must contain certificates in PEM format.",
                    e);
        }
    }

    @Override
    public String toString() {
        return "ClientAccess[token=" + (token.isPresent() ? "***" : "none") + "]";
    }
}
