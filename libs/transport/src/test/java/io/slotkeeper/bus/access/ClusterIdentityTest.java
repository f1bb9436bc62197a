package io.slotkeeper.bus.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.testkit.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterIdentityTest {
    @TempDir
    static Path directory;

    private Certificates plain;
    private Certificates agent;
    private Certificates coordinator;

    @BeforeAll
    void createCertificates() {
        plain = Certificates.in(directory);
        agent = Certificates.member(directory, "a1", "slotkeeper-agent");
        coordinator = Certificates.member(directory, "c1", "other+OU=Slotkeeper-Coordinator");
    }

    private static ClusterFiles files(Certificates certificates) {
        return new ClusterFiles(certificates.authority(), certificates.certificate(), certificates.key());
    }

    @Test
    void aCoordinatorCertificateIsValidForAnAgentButNotViceVersa() {
        assertThat(ClusterIdentity.read(files(agent), ClusterRole.AGENT).expiresAt())
                .isAfter(Instant.now());
        ClusterIdentity.read(files(coordinator), ClusterRole.AGENT);
        ClusterIdentity.read(files(coordinator), ClusterRole.COORDINATOR);
        assertRefused(files(agent), ClusterRole.COORDINATOR, "OU=slotkeeper-coordinator is required");
    }

    @Test
    void invalidFilesAreRefusedWithTheReason() throws IOException {
        assertRefused(files(plain), ClusterRole.AGENT, "names no role");
        Path ca = agent.authority();
        assertRefused(
                new ClusterFiles(ca, agent.certificate(), coordinator.key()),
                ClusterRole.AGENT,
                coordinator.key() + " is not the key of the certificate in " + agent.certificate());
        assertRefused(
                new ClusterFiles(ca, agent.key(), agent.key()),
                ClusterRole.AGENT,
                agent.key() + " contains no certificate");
        assertRefused(
                new ClusterFiles(ca, agent.certificate(), agent.certificate()),
                ClusterRole.AGENT,
                agent.certificate() + " contains no unencrypted private key");
        assertRefused(
                new ClusterFiles(ca, directory.resolve("none.pem"), agent.key()),
                ClusterRole.AGENT,
                "none.pem cannot be read");
        Path other = Files.createDirectory(directory.resolve("other"));
        assertRefused(
                new ClusterFiles(Certificates.in(other).authority(), agent.certificate(), agent.key()),
                ClusterRole.AGENT,
                agent.certificate() + " cannot be used with " + other.resolve("ca.pem"));
    }

    @Test
    void acceptsFilesWithAByteOrderMarkAndCarriageReturns() throws IOException {
        Path windows = Files.createDirectory(directory.resolve("windows"));
        ClusterFiles saved = new ClusterFiles(
                asOnWindows(agent.authority(), windows),
                asOnWindows(agent.certificate(), windows),
                asOnWindows(agent.key(), windows));
        assertThat(ClusterIdentity.read(saved, ClusterRole.AGENT).expiresAt()).isAfter(Instant.now());
    }

    private static Path asOnWindows(Path file, Path into) throws IOException {
        return Files.writeString(
                into.resolve(file.getFileName()),
                "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
    }

    @Test
    @Tag("full")
    void filesAreReloadedOnceKeyAndCertificateMatch() throws IOException {
        Path renewed = Files.createDirectory(directory.resolve("renewed"));
        ClusterFiles own = new ClusterFiles(agent.authority(), renewed.resolve("own.pem"), renewed.resolve("own.key"));
        put(agent, own);
        ClusterIdentity identity = ClusterIdentity.read(own, ClusterRole.AGENT);
        try (identity) {
            String alias = identity.keys().getClientAliases("EC", null)[0];
            identity.watch();
            Files.copy(coordinator.certificate(), own.certificate(), StandardCopyOption.REPLACE_EXISTING);
            touch(own.certificate(), 10);
            Awaitility.await()
                    .during(java.time.Duration.ofSeconds(3))
                    .until(() -> subject(identity, alias).contains("CN=a1"));
            put(coordinator, own);
            touch(own.key(), 20);
            Awaitility.await().until(() -> subject(identity, alias).contains("CN=c1"));
        }
    }

    private static String subject(ClusterIdentity identity, String alias) {
        return identity.keys()
                .getCertificateChain(alias)[0]
                .getSubjectX500Principal()
                .getName();
    }

    private static void put(Certificates certificates, ClusterFiles at) throws IOException {
        Files.copy(certificates.certificate(), at.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(certificates.key(), at.key(), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Sets a future modification time, so that the change is detected regardless of the file system's clock. */
    private static void touch(Path file, int seconds) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(seconds)));
    }

    private static void assertRefused(ClusterFiles files, ClusterRole role, String reason) {
        assertThatThrownBy(() -> ClusterIdentity.read(files, role))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
