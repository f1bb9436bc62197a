package io.slotkeeper.bus.access;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts certificates that a trusted CA has signed and that grant the required role. Host names are not verified:
 * members connect to IP addresses, which change, and the role alone determines the permissions.
 */
final class ClusterTrust extends X509ExtendedTrustManager {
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
                    .orElseThrow(
                            () -> new CertificateException("its subject names no role, such as OU=" + required.unit()));
            if (!role.includes(required)) {
                throw new CertificateException(
                        "its subject has OU=" + role.unit() + ", but OU=" + required.unit() + " is required");
            }
        } catch (CertificateException e) {
            rejections.accept(
                    "the certificate of " + chain[0].getSubjectX500Principal() + " is not accepted: " + e.getMessage());
            throw e;
        }
    }
}
