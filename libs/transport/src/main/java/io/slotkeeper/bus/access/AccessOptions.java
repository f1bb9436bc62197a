package io.slotkeeper.bus.access;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How REST, the stream, the TCP bridge and the topology port are guarded.
 *
 * @param tokens file with the tokens that are accepted, see {@link AccessTokens}; without it everybody may do everything
 * @param identity certificate and key for TLS; without it nothing is encrypted
 * @param passwords file, or directory of files, with the passwords that are accepted in place of tokens where clients speak the
 *     Redis protocol
 */
public record AccessOptions(Optional<Path> tokens, Optional<Identity> identity, Optional<Path> passwords) {
    /** Neither tokens nor TLS. */
    public static final AccessOptions OPEN = new AccessOptions(Optional.empty(), Optional.empty());

    /** Without passwords. */
    public AccessOptions(Optional<Path> tokens, Optional<Identity> identity) {
        this(tokens, identity, Optional.empty());
    }

    /**
     * What a coordinator shows its clients, in PEM format.
     *
     * @param certificate may be followed by those between it and the authority
     * @param key private key, without a password
     */
    public record Identity(Path certificate, Path key) {}
}
