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
 * The JDK's TLS engine, tuned for processes that run without the optimising JIT compiler. Only that compiler uses the
 * CPU's instructions for AES and big integers. Therefore:
 *
 * <ul>
 *   <li>ChaCha20 cipher suites are preferred, because they are eight times as fast as AES-GCM without those
 *       instructions.
 *   <li>The handshake computations run on a worker thread. They take tens of milliseconds, and must not delay
 *       heartbeats or leases.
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

    /** Sets the cipher suites directly, because Vert.x does not preserve the order of the suites in its options. */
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
            // Pass an empty array: with null, the JDK would load all CA certificates of the system.
            context.init(null, new TrustManager[0], null);
            return Arrays.stream(context.createSSLEngine().getEnabledCipherSuites())
                    .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support TLS", e);
        }
    }
}
