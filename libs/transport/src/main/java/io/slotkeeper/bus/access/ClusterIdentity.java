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
 * By what a process proves to the others who it is, and knows them: mutual TLS for all that agents and coordinators tell each other. New
 * connections use the files as they are now; what cannot be used is logged, and what counted before stays. Thread-safe.
 */
public final class ClusterIdentity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdentity.class);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** As TLS 1.3 calls the kind of key exchange. */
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
    /** When the files were last changed; of one thread at a time. */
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
     * Reads the files; blocks.
     *
     * @param role what this process is; its certificate has to allow it
     * @throws IllegalArgumentException with the reason when they cannot be used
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

    /** Both or none: an authority that does not know this certificate would cut the process off. */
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

    /** Follows the files from now on, until it is closed. */
    public void watch() {
        Thread thread = new Thread(
                () -> {
                    while (!over) {
                        look();
                        // Mounted secrets are links that change: no file system tells of that on every platform.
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
                LOG.info("{} and {} were read again.", files.certificate(), files.authority());
            }
            if (Instant.now().plus(SOON).isAfter(end)) {
                tell(files.certificate() + " ends at " + end + "; replace it");
            }
        } catch (IOException | GeneralSecurityException e) {
            tell("the certificates cannot be read again, and those from before stay: " + e);
        }
    }

    /** Once for each. */
    private void tell(String text) {
        if (!text.equals(problem)) {
            problem = text;
            LOG.warn("Certificates between agents and coordinators: {}.", text);
        }
    }

    /** When the certificate of this process ends. */
    public Instant end() {
        return end;
    }

    /** Has a registry tell how long the certificate of this process is still valid. */
    public void measure(MeterRegistry registry) {
        Gauge.builder("slotkeeper.certificate.left.seconds", () -> Duration.between(Instant.now(), end)
                        .toSeconds())
                .description("until the certificate towards agents and coordinators ends")
                .register(registry);
    }

    @Override
    public void close() {
        over = true;
    }

    // --- connections ---------------------------------------------------------------------------------------------

    /** Has a server take connections of those only that have the role. */
    public NetServerOptions secure(NetServerOptions server, ClusterRole needed) {
        return server.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setClientAuth(ClientAuth.REQUIRED)
                .setKeyCertOptions(KeyCertOptions.wrap(own))
                .setTrustOptions(TrustOptions.wrap(trust(needed)));
    }

    /** Has a client talk to those only that have the role. */
    public NetClientOptions secure(NetClientOptions client, ClusterRole needed) {
        return client.setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setHostnameVerificationAlgorithm("")
                .setKeyCertOptions(KeyCertOptions.wrap(own))
                .setTrustOptions(TrustOptions.wrap(trust(needed)));
    }

    /** What this process shows. */
    public X509KeyManager keys() {
        return own;
    }

    /** Accepts those that have the role. */
    public X509ExtendedTrustManager trust(ClusterRole needed) {
        return new ClusterTrust(() -> authority, needed, refusals::tell);
    }

    /**
     * The role of whoever has connected to a server of {@link #secure(NetServerOptions, ClusterRole)}. Its certificate is checked anew: TLS
     * does not do so when it goes on with a session from before.
     *
     * @throws SSLException if it has none any more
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

    /** A handshake has failed. Whoever merely looks whether somebody listens is no news, and certificates that do not count were told of. */
    public void refused(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof NotSslRecordException) {
            // Its message has what was sent.
            refusals.tell("the other end speaks without TLS, so it shows no certificate");
        } else if (cause instanceof SSLException) {
            String text = String.valueOf(cause.getMessage());
            refusals.tell(
                    text.startsWith(ALERT)
                            ? "the other end does not accept the certificate of this process ("
                                    + text.substring(ALERT.length()) + ")"
                            : text);
        }
    }
}
