package io.slotkeeper.bus.access;

import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The JDK's TLS as servers need it, which run without the optimising compiler. Only that uses the processor's instructions for AES and large
 * numbers, so:
 *
 * <ul>
 *   <li>of the JDK's cipher suites those with ChaCha20 come first: they are eight times as fast as AES-GCM then;
 *   <li>the arithmetic of a handshake, which takes tens of milliseconds, is left to another thread: heartbeats and leases must not wait for it.
 * </ul>
 */
public final class TlsEngine extends JdkSSLEngineOptions {
    private static final Set<String> SUITES = suites();

    public TlsEngine() {
        setUseWorkerThread(true);
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return new TlsEngine();
    }

    /** Vert.x forgets the order of the suites that its options name. */
    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContextFactory enabledCipherSuites(Set<String> ofOptions) {
                return super.enabledCipherSuites(SUITES);
            }
        };
    }

    private static Set<String> suites() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            // With null it would read all authorities of the system.
            context.init(null, new TrustManager[0], null);
            return Arrays.stream(context.createSSLEngine().getEnabledCipherSuites())
                    .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
