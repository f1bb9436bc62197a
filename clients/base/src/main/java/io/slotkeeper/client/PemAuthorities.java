package io.slotkeeper.client;

import io.slotkeeper.net.UnderscoreTrust;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates TLS contexts from CA certificates in PEM format. See also {@link Coordinators#withAuthorities}. */
public final class PemAuthorities {
    private PemAuthorities() {}

    /**
     * Returns a TLS context that trusts only the certificates in a PEM file. The context presents no client
     * certificate.
     *
     * @param file a file with one or more certificates in PEM format
     * @throws IOException if the file cannot be read or contains no valid certificate
     */
    public static SSLContext read(Path file) throws IOException {
        return read(file, List.of());
    }

    /** Like {@link #read(Path)}, and also verifies those servers whose hosts have an underscore. */
    static SSLContext read(Path file, List<URI> servers) throws IOException {
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("authority-" + store.size(), certificate);
            }
            if (store.size() == 0) {
                throw new IOException(file + " holds no certificate in PEM format");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            return UnderscoreTrust.context(trust.getTrustManagers(), servers);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " does not hold certificates in PEM format: " + e.getMessage(), e);
        }
    }
}
