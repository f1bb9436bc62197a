package io.slotkeeper.client;

import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.net.UnderscoreTrust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;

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
        try {
            return UnderscoreTrust.context(PemCertificates.trust(PemCertificates.read(file)), servers);
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
