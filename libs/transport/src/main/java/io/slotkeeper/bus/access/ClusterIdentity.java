package io.slotkeeper.bus.access;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The {@code authType} that the JDK passes to trust managers for TLS 1.3. */
    private static final String ANY_KEY = "UNKNOWN";

    private static final String ALERT = "Received fatal alert: ";

    private static final Duration SOON = Duration.ofDays(14);

    private final ClusterFiles files;
    private final ClusterRole role;
    private final Refusals refusals = new Refusals();
    private final ServedIdentity own;
    private volatile X509TrustManager authority;
    private volatile Instant end;
    private volatile boolean over;
    /** The modification times of the files at the last load. Only one thread accesses this field at a time. */
    private List<FileTime> changed;

    private String problem = "";

    private ClusterIdentity(ClusterFiles files, ClusterRole role) throws IOException, GeneralSecurityException {
        this.files = files;
        this.role = role;
        this.changed = times();
        PemPair pair = read();
        this.own = new ServedIdentity(pair.keys());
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

    private List<FileTime> times() throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (Path file : files.all()) {
            times.add(Files.getLastModifiedTime(file));
        }
        return times;
    }

    /**
     * Loads the certificate and the CAs together, or neither: a CA that does not trust this certificate would isolate
     * the process.
     */
    private PemPair read() throws IOException, GeneralSecurityException {
        PemPair pair = PemPair.read(files.certificate(), files.key());
        X509TrustManager trusted = PemPair.authority(files.authority());
        X509Certificate[] chain = pair.chain().toArray(X509Certificate[]::new);
        ClusterTrust others = new ClusterTrust(() -> trusted, role, reason -> {});
        try {
            others.checkClientTrusted(chain, ANY_KEY);
            others.checkServerTrusted(chain, ANY_KEY);
        } catch (CertificateException e) {
            throw new CertificateException(
                    files.certificate() + " cannot be used with " + files.authority() + " for " + role.text() + ": "
                            + e.getMessage(),
                    e);
        }
        authority = trusted;
        end = chain[0].getNotAfter().toInstant();
        return pair;
    }

    /** Starts reloading the files when they change, until this identity is closed. */
    public void watch() {
        Thread thread = new Thread(
                () -> {
                    while (!over) {
                        look();
                        // Poll, because mounted Secrets change through symbolic links, which not every platform's file
                        // watcher reports.
                        LockSupport.parkNanos(LOOK_NANOS);
                    }
                },
                "certificates");
        thread.setDaemon(true);
        thread.start();
    }

    private void look() {
        try {
            List<FileTime> now = times();
            if (!now.equals(changed)) {
                own.replace(read().keys());
                changed = now;
                problem = "";
                LOG.info("Reloaded {} and {}.", files.certificate(), files.authority());
            }
            if (Instant.now().plus(SOON).isAfter(end)) {
                tell(files.certificate() + " expires at " + end + "; replace it");
            }
        } catch (IOException | GeneralSecurityException e) {
            tell("the files cannot be reloaded, so the previous certificates stay in effect: " + e);
        }
    }

    /** Logs a warning unless it repeats the previous one. */
    private void tell(String text) {
        if (!text.equals(problem)) {
            problem = text;
            LOG.warn("Certificates between agents and coordinators: {}.", text);
        }
    }

    /** Returns the expiry time of this process's certificate. */
    public Instant end() {
        return end;
    }

    /** Registers a gauge for the remaining validity of this process's certificate. */
    public void measure(MeterRegistry registry) {
        Gauge.builder("slotkeeper.certificate.left.seconds", () -> Duration.between(Instant.now(), end)
                        .toSeconds())
                .description("Seconds until the certificate for connections between agents and coordinators expires")
                .register(registry);
    }

    @Override
    public void close() {
        over = true;
    }

    // --- connections ---------------------------------------------------------------------------------------------

    /** Configures a server to accept only clients whose certificate grants the role. */
    public NetServerOptions secure(NetServerOptions server, ClusterRole needed) {
        return server.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setClientAuth(ClientAuth.REQUIRED)
                .setKeyCertOptions(KeyCertOptions.wrap(own))
                .setTrustOptions(TrustOptions.wrap(trust(needed)));
    }

    /** Configures a client to accept only servers whose certificate grants the role. */
    public NetClientOptions secure(NetClientOptions client, ClusterRole needed) {
        return client.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setHostnameVerificationAlgorithm("")
                .setKeyCertOptions(KeyCertOptions.wrap(own))
                .setTrustOptions(TrustOptions.wrap(trust(needed)));
    }

    /** Returns the key manager with this process's certificate. */
    public X509KeyManager keys() {
        return own;
    }

    /** Returns a trust manager that accepts the certificates that grant the role. */
    public X509ExtendedTrustManager trust(ClusterRole needed) {
        return new ClusterTrust(() -> authority, needed, refusals::tell);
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
            trust(ClusterRole.AGENT).checkClientTrusted(chain, ANY_KEY);
            return ClusterRole.of(chain[0]).orElseThrow();
        } catch (CertificateException e) {
            throw new SSLException(e);
        }
    }

    /**
     * Logs a failed handshake. Ignores plain port probes, and rejected certificates, which the trust manager has
     * already logged.
     */
    public void refused(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof NotSslRecordException) {
            // Do not log the exception's message, because it contains the received bytes.
            refusals.tell("the remote process does not use TLS, so it presents no certificate");
        } else if (cause instanceof SSLException) {
            String text = String.valueOf(cause.getMessage());
            refusals.tell(
                    text.startsWith(ALERT)
                            ? "the remote process does not accept the certificate of this process ("
                                    + text.substring(ALERT.length()) + ")"
                            : text);
        }
    }
}
