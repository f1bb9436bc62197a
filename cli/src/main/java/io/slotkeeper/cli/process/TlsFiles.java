package io.slotkeeper.cli.process;

import io.slotkeeper.agent.RedisTls;
import io.slotkeeper.agent.TlsIdentity;
import io.slotkeeper.commandline.CommandFailure;
import java.nio.file.Path;
import java.util.Optional;

/** Refuses files for TLS that cannot be meant, before anything is started. */
public final class TlsFiles {
    private TlsFiles() {}

    /**
     * What the flags say together; empty without {@code --redis-tls}.
     *
     * @param authority may be null, as all files
     * @throws CommandFailure if a file is missing, unreadable, of another kind or useless
     */
    public static Optional<RedisTls> check(boolean tls, Path authority, Path certificate, Path key) {
        if (!tls) {
            PemFiles.require(
                    authority == null && certificate == null && key == null,
                    "--redis-ca-file, --redis-cert-file and --redis-key-file need --redis-tls. Add it, or leave them out.");
            return Optional.empty();
        }
        PemFiles.require(
                authority != null, "--redis-tls needs --redis-ca-file: the authority of the nodes' certificates.");
        PemFiles.checkCertificate("--redis-ca-file", authority);
        PemFiles.checkPair("--redis-cert-file", certificate, "--redis-key-file", key);
        if (certificate == null) {
            return Optional.of(new RedisTls(authority, Optional.empty()));
        }
        return Optional.of(new RedisTls(authority, Optional.of(new TlsIdentity(certificate, key))));
    }
}
