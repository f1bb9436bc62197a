package io.slotkeeper.bus.access;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.NotSslRecordException;
import io.slotkeeper.core.protocol.AgentScope;
import io.slotkeeper.net.PemCertificates;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate and the trusted CAs of a process, for mutual TLS on all connections between agents and coordinators.
 * Thread-safe.
 *
 * <p>The files are reloaded when they change, and new connections use the new contents. If a reload fails, the error is
 * logged and the previous contents stay in effect.
 */
public final class ClusterIdentity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdentity.class);
    private static final long RELOAD_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The {@code authType} that the JDK passes to trust managers for TLS 1.3. */
    private static final String TLS13_AUTH_TYPE = "UNKNOWN";

    private static final String ALERT = "Received fatal alert: ";

    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final ClusterFiles files;
    private final ClusterRole role;
    private final RejectionLog rejections = new RejectionLog();
    private final ReloadableKeyManager own = new ReloadableKeyManager();
    private volatile X509TrustManager caTrust;
    private volatile Instant expiresAt;
    private volatile Optional<AgentScope> scope;
    private volatile boolean closed;
    /** The modification times of the files at the last load. Only one thread accesses this field at a time. */
    private List<FileTime> loadedTimes;

    private String lastProblem = "";

    private ClusterIdentity(ClusterFiles files, ClusterRole role) throws IOException, GeneralSecurityException {
        this.files = files;
        this.role = role;
        this.loadedTimes = Access.modificationTimes(files.all());
        load();
    }

    /**
     * Loads the files. Blocks.
     *
     * @param role the role of this process, which its certificate must grant
     * @throws IllegalArgumentException if the files cannot be used; the message gives the reason
     */
    public static ClusterIdentity read(ClusterFiles files, ClusterRole role) {
        try {
            return new ClusterIdentity(files, role);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + " cannot be read (" + e.getClass().getSimpleName() + ")", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Loads the certificate and the CAs together, or neither: a CA that does not trust this certificate would isolate
     * the process.
     */
    private void load() throws IOException, GeneralSecurityException {
        PemPair pair = PemPair.read(files.certificate(), files.key());
        X509TrustManager trusted = (X509TrustManager) PemCertificates.trust(PemCertificates.read(files.ca()))[0];
        X509Certificate[] chain = pair.chain().toArray(X509Certificate[]::new);
        ClusterTrust others = new ClusterTrust(() -> trusted, role, reason -> {});
        try {
            others.checkClientTrusted(chain, TLS13_AUTH_TYPE);
            others.checkServerTrusted(chain, TLS13_AUTH_TYPE);
        } catch (CertificateException e) {
            throw new CertificateException(
                    files.certificate() + " cannot be used with " + files.ca() + " for " + role.text() + ": "
                            + e.getMessage(),
                    e);
        }
        caTrust = trusted;
        expiresAt = chain[0].getNotAfter().toInstant();
        own.replace(pair.keys());
        scope = ClusterRole.scopeOf(chain[0]);
    }

    /** Starts reloading the files when they change, until this identity is closed. */
    public void watch() {
        Thread.ofPlatform().daemon().name("certificates").start(() -> {
            while (!closed) {
                reloadIfChanged();
                // Poll, because mounted Secrets change through symbolic links, which not every platform's file watcher
                // reports.
                LockSupport.parkNanos(RELOAD_INTERVAL_NANOS);
            }
        });
    }

    private void reloadIfChanged() {
        try {
            List<FileTime> now = Access.modificationTimes(files.all());
            if (!now.equals(loadedTimes)) {
                load();
                loadedTimes = now;
                lastProblem = "";
                LOG.info("Reloaded {} and {}.", files.certificate(), files.ca());
            }
            if (Instant.now().plus(EXPIRY_WARNING).isAfter(expiresAt)) {
                warnOnce(files.certificate() + " expires at " + expiresAt + "; replace it");
            }
        } catch (IOException | GeneralSecurityException e) {
            warnOnce("the files cannot be reloaded, so the previous certificates stay in effect: " + e);
        }
    }

    /** Logs a warning unless it repeats the previous one. */
    private void warnOnce(String text) {
        if (!text.equals(lastProblem)) {
            lastProblem = text;
            LOG.warn("Certificates between agents and coordinators: {}.", text);
        }
    }

    /** Returns the expiry time of this process's certificate. */
    public Instant expiresAt() {
        return expiresAt;
    }

    /** Returns the limits of this process's certificate, if it names groups. */
    public Optional<AgentScope> scope() {
        return scope;
    }

    /** Registers a gauge for the remaining validity of this process's certificate. */
    public void registerMetrics(MeterRegistry registry) {
        Gauge.builder(
                        "slotkeeper.certificate.left.seconds",
                        () -> Duration.between(Instant.now(), expiresAt).toSeconds())
                .description("Seconds until the certificate for connections between agents and coordinators expires")
                .register(registry);
    }

    @Override
    public void close() {
        closed = true;
    }

    // --- connections ---------------------------------------------------------------------------------------------

    /** Configures a server to accept only clients whose certificate grants the role. */
    public NetServerOptions secure(NetServerOptions server, ClusterRole required) {
        return server.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setClientAuth(ClientAuth.REQUIRED)
                .setKeyCertOptions(KeyCertOptions.wrap(own))
                .setTrustOptions(TrustOptions.wrap(trust(required)));
    }

    /** Configures a client to accept only servers whose certificate grants the role. */
    public NetClientOptions secure(NetClientOptions client, ClusterRole required) {
        return client.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setHostnameVerificationAlgorithm("")
                .setKeyCertOptions(KeyCertOptions.wrap(own))
                .setTrustOptions(TrustOptions.wrap(trust(required)));
    }

    /** Returns the key manager with this process's certificate. */
    public X509KeyManager keys() {
        return own;
    }

    /** Returns a trust manager that accepts the certificates that grant the role. */
    public X509ExtendedTrustManager trust(ClusterRole required) {
        return new ClusterTrust(() -> caTrust, required, rejections::log);
    }

    /**
     * Returns the role of a client of a server that was configured with {@link #secure(NetServerOptions, ClusterRole)}.
     * Validates the client's certificate again, because TLS skips that when it resumes a session.
     *
     * @throws SSLException if the certificate is no longer valid or grants no role
     */
    public ClusterRole roleOf(NetSocket client) throws SSLException {
        try {
            X509Certificate[] chain = client.peerCertificates().toArray(X509Certificate[]::new);
            trust(ClusterRole.AGENT).checkClientTrusted(chain, TLS13_AUTH_TYPE);
            return ClusterRole.of(chain[0]).orElseThrow();
        } catch (CertificateException e) {
            throw new SSLException(e);
        }
    }

    /** Returns the limits of a client's certificate, if it names a group. */
    public static Optional<AgentScope> scopeOf(NetSocket client) throws SSLException {
        return ClusterRole.scopeOf((X509Certificate) client.peerCertificates().get(0));
    }

    /** Returns whether a client's certificate names groups, and this process's certificate names only others. */
    public boolean isOfOtherGroup(NetSocket client) {
        try {
            Optional<AgentScope> mine = scope;
            Optional<AgentScope> other = scopeOf(client);
            return mine.isPresent()
                    && other.isPresent()
                    && Collections.disjoint(mine.get().groups(), other.get().groups());
        } catch (SSLException unverified) {
            return true;
        }
    }

    /**
     * Logs a failed handshake. Ignores plain port probes, and rejected certificates, which the trust manager has
     * already logged.
     */
    public void onHandshakeFailure(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof NotSslRecordException) {
            // Do not log the exception's message, because it contains the received bytes.
            rejections.log("the remote process does not use TLS, so it presents no certificate");
        } else if (cause instanceof SSLException) {
            String text = String.valueOf(cause.getMessage());
            rejections.log(
                    text.startsWith(ALERT)
                            ? "the remote process does not accept the certificate of this process ("
                                    + text.substring(ALERT.length()) + ")"
                            : text);
        }
    }

    /**
     * Accepts certificates that a trusted CA has signed and that grant the required role. Host names are not verified:
     * members connect to IP addresses, which change, and the role alone determines the permissions.
     */
    private static final class ClusterTrust extends X509ExtendedTrustManager {
        private final Supplier<X509TrustManager> caTrust;
        private final ClusterRole required;
        private final Consumer<String> rejections;

        ClusterTrust(Supplier<X509TrustManager> caTrust, ClusterRole required, Consumer<String> rejections) {
            this.caTrust = caTrust;
            this.required = required;
            this.rejections = rejections;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            check(chain, () -> caTrust.get().checkClientTrusted(chain, authType));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            check(chain, () -> caTrust.get().checkServerTrusted(chain, authType));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return caTrust.get().getAcceptedIssuers();
        }

        @FunctionalInterface
        private interface Check {
            void run() throws CertificateException;
        }

        private void check(X509Certificate[] chain, Check signature) throws CertificateException {
            try {
                signature.run();
                ClusterRole role = ClusterRole.of(chain[0])
                        .orElseThrow(() ->
                                new CertificateException("its subject names no role, such as OU=" + required.unit()));
                if (!role.includes(required)) {
                    throw new CertificateException(
                            "its subject has OU=" + role.unit() + ", but OU=" + required.unit() + " is required");
                }
            } catch (CertificateException e) {
                rejections.accept("the certificate of " + chain[0].getSubjectX500Principal() + " is not accepted: "
                        + e.getMessage());
                throw e;
            }
        }
    }
}
