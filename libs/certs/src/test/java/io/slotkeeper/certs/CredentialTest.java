package io.slotkeeper.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    Path directory;

    @Test
    void aCertificateHasItsNamesAndUses() throws GeneralSecurityException {
        Credential authority = Credential.newAuthority("CN=ca", NOW, YEAR.multipliedBy(30));
        X509Certificate issued = authority
                .issue("CN=a,OU=b", List.of("my_host", "*.a.svc", "10.0.0.1", "::1"), NOW, YEAR)
                .certificate();

        assertThat(authority.certificate().getBasicConstraints()).isPositive();
        assertThat(authority.certificate().getNotAfter()).isAfter("2056-01-01T00:00:00Z");
        assertThat(issued.getBasicConstraints()).isNegative();
        assertThat(issued.getSubjectAlternativeNames().stream()
                        .map(name -> name.get(1).toString()))
                .containsExactly("my_host", "*.a.svc", "10.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(issued.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(Credential.issuedAt(issued)).isEqualTo(NOW);
        assertThat(Credential.newAuthority("CN=ca", NOW, YEAR).hasIssued(issued))
                .isFalse();
    }

    @Test
    void aKeyOfAnotherAuthorityIssuesNothing() throws GeneralSecurityException {
        Credential mixed = new Credential(
                Credential.newAuthority("CN=a", NOW, YEAR).key(),
                Credential.newAuthority("CN=b", NOW, YEAR).certificate());

        assertThatThrownBy(() -> mixed.issue("CN=c", List.of("c"), NOW, YEAR)).hasMessageContaining("does not belong");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genrsa -traditional -out ca.key 2048",
                "ecparam -genkey -name secp384r1 -out ca.key",
                "genpkey -algorithm ed25519 -out ca.key"
            })
    void opensslAcceptsWhatItsAuthorityIssues(String newKey) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "openssl is not installed");
        openssl(newKey);
        openssl("req -x509 -new -key ca.key -subj /CN=ca -addext keyUsage=keyCertSign -out ca.crt");
        Credential authority = Credential.parse(
                Files.readString(directory.resolve("ca.crt")), Files.readString(directory.resolve("ca.key")));
        Credential issued = authority.issue("CN=a", List.of("a.example"), Instant.now(), YEAR);
        Files.writeString(directory.resolve("a.crt"), Pem.of(List.of(issued.certificate())));

        openssl("verify -x509_strict -purpose sslserver -verify_hostname a.example -CAfile ca.crt a.crt");
        assertThat(Credential.parse(Files.readString(directory.resolve("a.crt")), Pem.of(issued.key())))
                .isEqualTo(issued);
    }

    private void openssl(String arguments) throws Exception {
        Process process = new ProcessBuilder(("/usr/bin/openssl " + arguments).split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
