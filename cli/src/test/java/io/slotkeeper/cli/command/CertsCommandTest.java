package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertsCommandTest {
    @TempDir
    Path directory;

    @Test
    void issuesCertificatesByRoleAndRenewsThemWithTheSameCa() throws IOException {
        CommandRun created = certs("--for-coordinator=c1=10.0.0.1,c1.example.org", "--for-agent=a1", "--days=30");
        assertThat(created.code()).as(created.err()).isZero();
        assertThat(created.out()).contains("--cluster-cert-file " + files("c1").certificate());
        String ca = Files.readString(files("c1").ca());
        String first = Files.readString(files("c1").certificate());
        assertThat(ClusterIdentity.read(files("a1"), ClusterRole.AGENT).expiresAt())
                .isBetween(
                        Instant.now().plus(Duration.ofDays(29)), Instant.now().plus(Duration.ofDays(31)));

        assertThat(certs("--for-coordinator=c1").code()).isZero();
        assertThat(Files.readString(files("c1").ca())).isEqualTo(ca);
        assertThat(Files.readString(files("c1").certificate())).isNotEqualTo(first);
        ClusterIdentity.read(files("c1"), ClusterRole.COORDINATOR);
    }

    @Test
    void explainsAnInvalidNameAndCreatesNothing() {
        assertThat(certs().err()).contains("Name at least one certificate to issue");
        assertThat(certs("--for-agent=ca").err()).contains("'ca' is not a valid certificate name");
        assertThat(certs("--for-agent=a1=10.0.0.1;x").err()).contains("is neither a host name nor an IP address");
        assertThat(certs("--for-agent=a1", "--for-coordinator=a1").err())
                .contains("The certificate name a1 is used twice");
        assertThat(directory.resolve("certs")).doesNotExist();
    }

    private CommandRun certs(String... words) {
        List<String> all = new ArrayList<>(List.of("certs", "--dir=" + directory.resolve("certs")));
        all.addAll(List.of(words));
        return CommandRun.of(all.toArray(String[]::new));
    }

    private ClusterFiles files(String name) {
        Path certs = directory.resolve("certs");
        return new ClusterFiles(certs.resolve("ca.crt"), certs.resolve(name + ".crt"), certs.resolve(name + ".key"));
    }
}
