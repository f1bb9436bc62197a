package io.slotkeeper.cli.process;

import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.TlsIdentity;
import io.slotkeeper.commandline.CommandFailure;
import java.nio.file.Path;
import java.util.Optional;

/** Rejects obviously invalid Redis TLS files before anything starts. */
public final class TlsFiles {
    private TlsFiles() {}

    /**
     * Validates the Redis TLS flags and returns their settings; empty without {@code --redis-tls}.
     *
     * @param caFile the CA file; like the other files, it may be null
     * @throws CommandFailure if a file is missing, unreadable, of the wrong type, or given without {@code --redis-tls}
     */
    public static Optional<RedisTls> check(boolean tls, Path caFile, Path certificate, Path key) {
        if (!tls) {
            PemFiles.require(
                    caFile == null && certificate == null && key == null,
                    "--redis-ca-file, --redis-cert-file and --redis-key-file need --redis-tls. Add that"
                            + " flag, or remove them.");
            return Optional.empty();
        }
        PemFiles.require(
                caFile != null, "--redis-tls needs --redis-ca-file, the CA that issued the nodes' certificates.");
        PemFiles.checkCertificate("--redis-ca-file", caFile);
        PemFiles.checkPair("--redis-cert-file", certificate, "--redis-key-file", key);
        if (certificate == null) {
            return Optional.of(new RedisTls(caFile, Optional.empty()));
        }
        return Optional.of(new RedisTls(caFile, Optional.of(new TlsIdentity(certificate, key))));
    }
}
