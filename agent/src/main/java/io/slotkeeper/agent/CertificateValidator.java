package io.slotkeeper.agent;

import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates a certificate as the other nodes will: against the shared CAs and the current time. */
final class CertificateValidator {
    private CertificateValidator() {}

    /**
     * Returns why the other nodes would reject the certificate; empty if it is valid or none is configured. Blocks on
     * file I/O.
     *
     * @throws IOException if a file cannot be read
     */
    static Optional<String> findProblem(RedisTls tls) throws IOException {
        if (tls.identity().isEmpty()) {
            return Optional.empty();
        }
        Path file = tls.identity().get().certificate();
        try {
            validate(PemCertificates.read(file), PemCertificates.read(tls.caFile()));
            return Optional.empty();
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            return Optional.of("the other nodes would reject " + file + ": it has expired or is not valid yet ("
                    + e.getMessage() + ")");
        } catch (CertPathValidatorException e) {
            return Optional.of("the other nodes would reject " + file + ", which is not trusted by the CA in "
                    + tls.caFile() + ": " + e.getMessage());
        } catch (GeneralSecurityException e) {
            return Optional.of(e.getMessage());
        }
    }

    private static void validate(List<X509Certificate> chain, List<X509Certificate> caCertificates)
            throws GeneralSecurityException {
        // Check the validity period first: the path validator would only report a generic failure.
        chain.get(0).checkValidity();
        Set<TrustAnchor> anchors = new HashSet<>();
        caCertificates.forEach(authority -> anchors.add(new TrustAnchor(authority, null)));
        if (caCertificates.contains(chain.get(0))) {
            // The certificate is trusted directly, as a self-signed certificate is.
            return;
        }
        List<X509Certificate> path = new ArrayList<>(chain);
        path.removeIf(caCertificates::contains);
        CertPath certPath = CertificateFactory.getInstance("X.509").generateCertPath(path);
        PKIXParameters parameters = new PKIXParameters(anchors);
        parameters.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX").validate(certPath, parameters);
    }
}
