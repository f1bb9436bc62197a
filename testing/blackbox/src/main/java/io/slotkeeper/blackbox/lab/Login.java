package io.slotkeeper.blackbox.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * How a client logs in to a server.
 *
 * @param password the default user's password; empty to send no {@code AUTH}
 */
public record Login(String password, Optional<SSLSocketFactory> tls) {
    public static final Login NONE = withPassword("");

    public static Login withPassword(String password) {
        return new Login(password, Optional.empty());
    }

    /** Returns a copy that uses TLS, and trusts the CA in this PEM file. */
    Login trusting(Path authority) {
        try (InputStream in = Files.newInputStream(authority)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return new Login(password, Optional.of(context.getSocketFactory()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot read " + authority, e);
        }
    }
}
