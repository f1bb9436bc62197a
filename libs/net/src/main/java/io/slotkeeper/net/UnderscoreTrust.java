package io.slotkeeper.net;

import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies servers whose host names have an underscore. The JDK's HTTP client reaches them by IP address (see {@link
 * UrlAuthority#connectable}), and would require that address in their certificates.
 *
 * <p>A certificate for one of these names is accepted at any address, so the servers of one context must be equally
 * trusted. Its chain is validated as usual. All other certificates get the JDK's host name check.
 */
public final class UnderscoreTrust extends X509ExtendedTrustManager {
    /** The type of a DNS name among the subject alternative names. */
    private static final Integer DNS_NAME = 2;

    private final X509ExtendedTrustManager authorities;
    private final List<String> hosts;

    private UnderscoreTrust(X509ExtendedTrustManager authorities, List<String> hosts) {
        this.authorities = authorities;
        this.hosts = hosts;
    }

    /**
     * Returns a TLS context for the servers at these URLs.
     *
     * @param authorities the result of the default {@link TrustManagerFactory} for the trusted CAs
     */
    public static SSLContext context(TrustManager[] authorities, List<URI> servers) throws GeneralSecurityException {
        return forNames(authorities, hostsOf(servers));
    }

    /** Returns a TLS context that accepts a certificate for one of these names at any address. */
    public static SSLContext forNames(TrustManager[] authorities, List<String> hosts) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null,
                hosts.isEmpty()
                        ? authorities
                        : new TrustManager[] {new UnderscoreTrust((X509ExtendedTrustManager) authorities[0], hosts)},
                null);
        return context;
    }

    /** Returns a TLS context with Java's trust store; empty if the JVM's default context can verify these servers. */
    public static Optional<SSLContext> defaultContext(List<URI> servers) {
        if (hostsOf(servers).isEmpty()) {
            return Optional.empty();
        }
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            return Optional.of(context(factory.getTrustManagers(), servers));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Java's trust store cannot be used: " + e.getMessage(), e);
        }
    }

    private static List<String> hostsOf(List<URI> servers) {
        return servers.stream()
                .filter(server -> "https".equalsIgnoreCase(server.getScheme()))
                .flatMap(server -> UrlAuthority.of(server).stream())
                .filter(UrlAuthority::hasUnderscore)
                .map(UrlAuthority::host)
                .toList();
    }

    /** Returns whether a subject alternative name matches the host. A leading {@code *} matches one label. */
    public static boolean isIssuedFor(X509Certificate certificate, String host) throws CertificateParsingException {
        Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        String wildcard = host.replaceFirst("^[^.]+(?=\\.[^.]+\\.[^.])", "*");
        return names.stream()
                .filter(name -> DNS_NAME.equals(name.get(0)))
                .map(name -> (String) name.get(1))
                .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        for (String host : hosts) {
            if (isIssuedFor(chain[0], host)) {
                authorities.checkServerTrusted(chain, authType);
                return;
            }
        }
        authorities.checkServerTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        authorities.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        authorities.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        authorities.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
