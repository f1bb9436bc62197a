package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a certificate that the other nodes would reject is detected before a node loads it. */
class CertificateTrialTest {
    @TempDir
    Path directory;

    @Test
    void oneByTheAuthorityIsTaken() throws IOException {
        Certificates own = Certificates.in(directory);
        assertThat(objection(own.authority(), own)).isEmpty();
        // Tools often write text before the certificate, and the CA certificate after it.
        Files.writeString(
                own.certificate(),
                "subject=CN=node\r\n" + Files.readString(own.certificate()) + Files.readString(own.authority()));
        assertThat(objection(own.authority(), own)).isEmpty();
    }

    @Test
    void oneByAnotherAuthorityIsNot() throws IOException {
        Certificates own = Certificates.in(Files.createDirectory(directory.resolve("own")));
        Certificates foreign = Certificates.in(Files.createDirectory(directory.resolve("foreign")));
        assertThat(objection(own.authority(), foreign).orElseThrow())
                .contains(foreign.certificate().toString(), own.authority().toString(), "is not trusted by the CA");
    }

    @Test
    void oneThatHasEndedIsNot() throws IOException {
        Certificates expired = Certificates.expiredIn(directory);
        assertThat(objection(expired.authority(), expired).orElseThrow())
                .contains(expired.certificate().toString(), "has expired or is not valid yet")
                .doesNotContain("not trusted");
    }

    @Test
    void fileWithoutOneIsNamed() throws IOException {
        Certificates own = Certificates.in(directory);
        Files.writeString(own.certificate(), Files.readString(own.key()));
        assertThat(objection(own.authority(), own)).contains(own.certificate() + " contains no certificate");
    }

    private static Optional<String> objection(Path authority, Certificates shown) throws IOException {
        TlsIdentity identity = new TlsIdentity(shown.certificate(), shown.key());
        return CertificateValidator.findProblem(new RedisTls(authority, Optional.of(identity)));
    }
}
