package io.slotkeeper.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemCertificatesTest {
    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBdjCCARugAwIBAgIUVUwFm4TOyV6aNGNrCnsKuv0oZQQwCgYIKoZIzj0EAwIw
            DzENMAsGA1UEAwwEdGVzdDAgFw0yNzAxMDgwOTUzMTFaGA8yMTI2MTIxNTA5NTMx
            MVowDzENMAsGA1UEAwwEdGVzdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABB+U
            G7iw0t47N0l+17lpn/3tDGfmggGhSkTl0FNV23f/s6G9KSLdV/VBXfs9m6DVsn+X
            QXLnURp33p7y25leqBmjUzBRMB0GA1UdDgQWBBQpruWY/eP+3FSWH3kSXsGhpXmY
            5TAfBgNVHSMEGDAWgBQpruWY/eP+3FSWH3kSXsGhpXmY5TAPBgNVHRMBAf8EBTAD
            AQH/MAoGCCqGSM49BAMCA0kAMEYCIQCcR8EYPEGH4258vdauGRzCpKl7tYHBHIwI
            61Yo9CAizAIhAJ2jRzebfL5+IAae4rL81nJg1TCDBSxegNQTBMlInrXs
            -----END CERTIFICATE-----
            """;

    @Test
    void ignoresTheTextAroundCertificates(@TempDir Path directory) throws IOException, GeneralSecurityException {
        String parameters = "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
        String text = "\uFEFF" + CERTIFICATE + "# Zürich\n" + parameters + CERTIFICATE;
        Path file = Files.writeString(directory.resolve("ca.crt"), text.replace("\n", "\r\n"));

        assertThat(PemCertificates.read(file))
                .extracting(certificate -> certificate.getSubjectX500Principal().getName())
                .containsExactly("CN=test", "CN=test");
    }

    @Test
    void trustsOnlyTheGivenAuthorities() throws IOException, GeneralSecurityException {
        var authorities = PemCertificates.parse("ca.crt", CERTIFICATE);

        var trust = (X509TrustManager) PemCertificates.trust(authorities)[0];

        assertThat(trust.getAcceptedIssuers()).containsExactlyElementsOf(authorities);
    }

    @Test
    void namesATextWithoutAUsableCertificate() {
        assertThatThrownBy(() -> PemCertificates.parse("ca.crt", ""))
                .hasMessage("ca.crt contains no certificate in PEM format");
        assertThatThrownBy(() -> PemCertificates.parse("ca.crt", CERTIFICATE.replace("MII", "AAA")))
                .hasMessageStartingWith("ca.crt contains a damaged certificate");
    }
}
