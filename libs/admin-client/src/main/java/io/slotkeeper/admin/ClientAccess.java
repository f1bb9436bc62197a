package io.slotkeeper.admin;

import io.slotkeeper.client.PemAuthorities;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * What a client shows the coordinators, and whose certificates it trusts. Never printed.
 *
 * @param token sent with every request
 * @param trust for {@code https}; without it the authorities that Java knows
 */
public record ClientAccess(Optional<String> token, Optional<SSLContext> trust) {
    /** Where the token may stand when it is in no file. */
    public static final String VARIABLE = "SLOTKEEPER_API_TOKEN";

    /** Without a token. */
    public static final ClientAccess NONE = new ClientAccess(Optional.empty(), Optional.empty());

    /**
     * Reads the files.
     *
     * @param tokenFile may be null
     * @param variable the value of {@link #VARIABLE}, may be null
     * @param authorities PEM file, may be null
     * @throws CommandFailure if a file is missing or of another kind
     */
    public static ClientAccess read(Path tokenFile, String variable, Path authorities) {
        Optional<String> token = SecretFile.read("token", "--api-token-file", tokenFile, variable)
                .map(String::strip);
        if (token.filter(text -> !text.chars().allMatch(each -> each > ' ' && each <= '~'))
                .isPresent()) {
            // The HTTP client would complain, and quote it.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    (tokenFile == null ? VARIABLE : "The token file " + tokenFile)
                            + " must hold one token, and nothing else.");
        }
        return new ClientAccess(token, Optional.ofNullable(authorities).map(ClientAccess::trusting));
    }

    private static SSLContext trusting(Path authorities) {
        try {
            return PemAuthorities.read(authorities);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--api-ca-file " + authorities + " cannot be used ("
                            + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "). It must hold certificates in PEM format.",
                    e);
        }
    }

    @Override
    public String toString() {
        return "ClientAccess[token=" + (token.isPresent() ? "***" : "none") + "]";
    }
}
