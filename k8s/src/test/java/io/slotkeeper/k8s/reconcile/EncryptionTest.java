package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.certs.Credential;
import io.slotkeeper.certs.Pem;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.render.Encryption;
import io.slotkeeper.k8s.render.SecretResources;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EncryptionTest extends ReconcilerFixture {
    private static final String COORDINATORS = "demo-coordinator-cert";
    /** A CA that another has signed. It was made for this test, and protects nothing. */
    private static final Path INTERMEDIATE = Path.of("src/test/resources/intermediate-ca");

    private static final String AGENTS = "demo-agent-cert";

    @Test
    void aNewAuthorityIsTrustedBeforeItIsUsedAndTheOldOneIsDropped() throws GeneralSecurityException {
        Credential first = authority("first");
        applySpec("encryption: {caSecretName: ca}");
        settle();
        Map<String, String> before = uids();
        Credential second = authority("second");

        reconcileOnce();
        assertSecrets(first, first, second);
        now = now.plus(Certificates.TRUST_DELAY);
        reconcileOnce();
        assertSecrets(second, first, second);
        now = now.plus(Certificates.DISTRUST_DELAY);
        settle();
        assertSecrets(second, second);
        assertThat(uids()).isEqualTo(before);
    }

    @Test
    void certificatesAndTheOwnAuthorityAreRenewedBeforeTheyExpireEvenWhilePaused() throws GeneralSecurityException {
        applySpec("{}");
        settle();
        applySpec("paused: true");
        for (int quarter = 0; quarter < 48; quarter++) {
            reconcileOnce();
            now = now.plus(Duration.ofDays(90));
            for (String name : List.of(COORDINATORS, AGENTS, "demo-slotkeeper-ca")) {
                assertThat(certificates(name, "tls.crt").get(0).getNotAfter())
                        .as(name)
                        .isAfter(now);
            }
        }
    }

    @Test
    void aForeignSecretAndACertificateThatIsNoAuthorityAreRefused() throws GeneralSecurityException {
        save(
                "ca",
                Credential.newAuthority("CN=a", now, Duration.ofDays(9))
                        .issue("CN=b", List.of("b"), now, Duration.ofDays(9)));
        applySpec("encryption: {caSecretName: ca}");
        reconcileOnce();
        assertThat(condition("Degraded").getMessage()).contains("isCA");

        save(COORDINATORS, authority("first"));
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True NameTaken");
        assertThat(shardSets()).isEmpty();
    }

    @Test
    void onlyAnExplicitFieldKeepsAResourceUnencrypted() {
        applySpec("encryption: {enabled: false}");
        settle();
        assertThat(redisPods())
                .allSatisfy(pod -> assertThat(
                                pod.getSpec().getInitContainers().get(0).getEnv())
                        .anyMatch(variable -> variable.getName().equals("SLOTKEEPER_INSECURE")));

        applySpec("{}");
        settle();

        assertThat(shardSets())
                .isNotEmpty()
                .extracting(set -> set.getSpec().getTemplate())
                .noneMatch(template -> Encryption.of(template.getMetadata(), template.getSpec()) == Encryption.OFF);
    }

    @Test
    void aNewAuthorityIsTrustedEvenUnderAnInvalidSpec() throws GeneralSecurityException {
        Credential first = authority("first");
        applySpec("encryption: {caSecretName: ca}");
        settle();
        applySpec("{encryption: {caSecretName: ca}, backup: {schedule: '0 25 * * *', volumeClaim: backups}}");
        Credential second = authority("second");

        reconcileOnce();

        assertThat(status("Degraded")).isEqualTo("True InvalidSpec");
        assertSecrets(first, first, second);
    }

    @Test
    void theCoordinatorsPresentAnIntermediateAuthority() throws GeneralSecurityException, IOException {
        Credential intermediate = Credential.parse(
                Files.readString(INTERMEDIATE.resolve("tls.crt")), Files.readString(INTERMEDIATE.resolve("tls.key")));
        save("ca", intermediate);
        applySpec("encryption: {caSecretName: ca}");

        settle();

        assertThat(certificates(COORDINATORS, "tls.crt")).hasSize(2).endsWith(intermediate.certificate());
        assertSecrets(intermediate, intermediate);
    }

    @Test
    void theAgentsOfThePrimariesSwitchFirst() {
        applySpec("{}");
        settle();

        applySpec("encryption: {enabled: false}");
        settle();
        assertThat(plaintextPods()).containsExactlyInAnyOrder("demo-shard-0-0", "demo-shard-1-0", "demo-shard-2-0");

        plaintextPods().forEach(coordinators::silence);
        reconcileOnce();
        assertThat(plaintextPods()).hasSize(6);
    }

    private List<String> plaintextPods() {
        return redisPods().stream()
                .filter(pod -> Encryption.of(pod.getMetadata(), pod.getSpec()) == Encryption.PREPARED)
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private void assertSecrets(Credential issuer, Credential... trusted) throws GeneralSecurityException {
        for (String name : List.of(COORDINATORS, AGENTS)) {
            assertThat(issuer.hasIssued(certificates(name, "tls.crt").get(0)))
                    .as(name)
                    .isTrue();
            assertThat(certificates(name, "ca.crt"))
                    .isEqualTo(Stream.of(trusted).map(Credential::certificate).toList());
        }
    }

    private List<X509Certificate> certificates(String secret, String key) throws GeneralSecurityException {
        return PemCertificates.parse(
                "the Secret",
                SecretResources.text(
                                api.client()
                                        .secrets()
                                        .inNamespace("ns")
                                        .withName(secret)
                                        .require(),
                                key)
                        .orElseThrow());
    }

    private Credential authority(String name) throws GeneralSecurityException {
        Credential authority = Credential.newAuthority("CN=" + name, now, Duration.ofDays(90));
        save("ca", authority);
        return authority;
    }

    private void save(String name, Credential credential) throws GeneralSecurityException {
        Secret secret = SecretResources.create(
                Clusters.named("other"),
                name,
                Map.of("tls.crt", Pem.of(List.of(credential.certificate())), "tls.key", Pem.of(credential.key())));
        secret.getMetadata().setOwnerReferences(List.of());
        api.client().resource(secret).createOr(resource -> resource.update());
    }
}
