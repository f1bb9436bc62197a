package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.TlsIdentity;
import io.slotkeeper.testkit.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a certificate that the other nodes would reject is detected before a node loads it. */
@Tag("full")
class CertificateRenewalTest {
    @TempDir
    Path directory;

    @Test
    void acceptsACertificateOfTheCa() throws IOException {
        Certificates own = Certificates.in(directory);
        assertThat(problem(own.authority(), own)).isEmpty();
        // Tools often write text before the certificate, and the CA certificate after it.
        Files.writeString(
                own.certificate(),
                "subject=CN=node\r\n" + Files.readString(own.certificate()) + Files.readString(own.authority()));
        assertThat(problem(own.authority(), own)).isEmpty();
    }

    @Test
    void rejectsACertificateOfAnotherCa() throws IOException {
        Certificates own = Certificates.in(Files.createDirectory(directory.resolve("own")));
        Certificates foreign = Certificates.in(Files.createDirectory(directory.resolve("foreign")));
        assertThat(problem(own.authority(), foreign).orElseThrow())
                .contains(foreign.certificate().toString(), own.authority().toString(), "is not trusted by the CA");
    }

    @Test
    void rejectsAnExpiredCertificate() throws IOException {
        Certificates expired = Certificates.expiredIn(directory);
        assertThat(problem(expired.authority(), expired).orElseThrow())
                .contains(expired.certificate().toString(), "has expired or is not valid yet")
                .doesNotContain("not trusted");
    }

    @Test
    void namesAFileWithoutACertificate() throws IOException {
        Certificates own = Certificates.in(directory);
        Files.writeString(own.certificate(), Files.readString(own.key()));
        assertThat(problem(own.authority(), own))
                .contains(own.certificate() + " contains no certificate in PEM format");
    }

    private static Optional<String> problem(Path caFile, Certificates certificates) throws IOException {
        TlsIdentity identity = new TlsIdentity(certificates.certificate(), certificates.key());
        return CertificateRenewal.findProblem(new RedisTls(caFile, Optional.of(identity)));
    }
}
