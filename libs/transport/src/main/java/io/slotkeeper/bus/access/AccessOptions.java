package io.slotkeeper.bus.access;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The authentication and TLS settings for REST, the stream, the TCP bridge and the topology port.
 *
 * @param tokens the token file, see {@link AccessTokens}; if empty, every request is allowed
 * @param identity the TLS certificate and key; if empty, connections are not encrypted
 * @param passwords a file, or a directory of files, with the passwords that Redis protocol clients use instead of
 *     tokens
 * @param insecure whether the operator has chosen to run without certificates or tokens, which the status shows
 */
public record AccessOptions(
        Optional<Path> tokens, Optional<Identity> identity, Optional<Path> passwords, boolean insecure) {
    /** Options with neither tokens nor TLS. */
    public static final AccessOptions OPEN = new AccessOptions(Optional.empty(), Optional.empty());

    /** Creates options without passwords. */
    public AccessOptions(Optional<Path> tokens, Optional<Identity> identity) {
        this(tokens, identity, Optional.empty(), false);
    }

    /**
     * The PEM files of the certificate that a coordinator presents to its clients.
     *
     * @param certificate the certificate, optionally followed by intermediate certificates
     * @param key the unencrypted private key
     */
    public record Identity(Path certificate, Path key) {}
}
