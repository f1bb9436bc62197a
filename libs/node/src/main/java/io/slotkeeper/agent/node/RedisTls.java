package io.slotkeeper.agent.node;

import io.slotkeeper.bus.access.TlsEngine;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The PEM files for TLS connections to Redis nodes. As with {@code redis-cli}, the remote certificate must be signed by
 * the CA, and its host name is not verified, because nodes address each other by IP address.
 *
 * <p>This class reads no files; each new client and server does.
 *
 * @param caFile the file with the trusted CA certificates
 * @param identity the certificate that the agent presents; empty if the nodes do not require client certificates
 */
public record RedisTls(Path caFile, Optional<TlsIdentity> identity) {
    /** Enables TLS in the client options. */
    public NetClientOptions secure(NetClientOptions client) {
        client.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setHostnameVerificationAlgorithm("")
                .setTrustOptions(trust());
        identity.ifPresent(client::setKeyCertOptions);
        return client;
    }

    /**
     * Enables TLS in the server options and requires client certificates, as a node's cluster bus does.
     *
     * @throws IllegalStateException if there is no identity
     */
    public NetServerOptions secure(NetServerOptions server) {
        TlsIdentity own = identity.orElseThrow(() -> new IllegalStateException("a TLS server needs a certificate"));
        return server.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setKeyCertOptions(own)
                .setTrustOptions(trust())
                .setClientAuth(ClientAuth.REQUIRED);
    }

    /** Returns the CA file and, if configured, the certificate and key files. */
    public List<Path> files() {
        List<Path> files = new ArrayList<>(List.of(caFile));
        identity.ifPresent(own -> files.addAll(own.files()));
        return files;
    }

    private PemTrustOptions trust() {
        return new PemTrustOptions().addCertPath(caFile.toString());
    }
}
