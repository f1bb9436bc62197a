package io.slotkeeper.agent;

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
 * TLS to Redis nodes, with PEM files. As with {@code redis-cli}, the certificate of the other side has to be of the authority,
 * and its host name is not compared: nodes know each other by their IP addresses.
 *
 * <p>Files are read by each new client and server, not here.
 *
 * @param authority certificates that are trusted
 * @param identity what the agent shows; absent when the nodes ask for none
 */
public record RedisTls(Path authority, Optional<TlsIdentity> identity) {
    /** Has a client speak TLS. */
    public NetClientOptions secure(NetClientOptions client) {
        client.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setHostnameVerificationAlgorithm("")
                .setTrustOptions(trust());
        identity.ifPresent(client::setKeyCertOptions);
        return client;
    }

    /**
     * Has a server speak TLS with clients that show a certificate, as a node's cluster bus does.
     *
     * @throws IllegalStateException without an identity
     */
    public NetServerOptions secure(NetServerOptions server) {
        TlsIdentity own = identity.orElseThrow(() -> new IllegalStateException("a server needs a certificate"));
        return server.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setKeyCertOptions(own)
                .setTrustOptions(trust())
                .setClientAuth(ClientAuth.REQUIRED);
    }

    /** All files that are read. */
    List<Path> files() {
        List<Path> files = new ArrayList<>(List.of(authority));
        identity.ifPresent(own -> files.addAll(own.files()));
        return files;
    }

    private PemTrustOptions trust() {
        return new PemTrustOptions().addCertPath(authority.toString());
    }
}
