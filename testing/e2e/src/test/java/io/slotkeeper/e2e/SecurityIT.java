package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityIT extends KubernetesTest {
    private static final String FIRST = "first \"one\"";
    private static final String SECOND = "second";

    /** A user ID from the range that OpenShift assigns. The images have no account for it. */
    private static final long USER_ID = 1_000_650_000;

    @Test
    void passwordsAndCertificatesRotateUnderLoad(@TempDir Path old, @TempDir Path next) throws IOException {
        Certificates first = Certificates.in(old);
        Certificates second = Certificates.in(next);
        String bothAuthorities = Files.readString(first.authority()) + Files.readString(second.authority());
        namespace.secret("password", Map.of("password", FIRST));
        certificates(first, bothAuthorities);
        cluster.apply(SMALL + ", " + ONE_COORDINATOR + ", auth: {secretName: password}, tls: {secretName: tls}"
                + ", podSecurityContext: {runAsUser: " + USER_ID + "}");
        ClientPod client = new ClientPod(cluster);
        client.login(FIRST, Files.readString(first.authority()));
        cluster.awaitSettled();
        assertThat(namespace.kubectl("exec demo-shard-0-0 -c agent -- id -u").strip())
                .isEqualTo(Long.toString(USER_ID));

        History withFirst = client.losesNothingDuring("accepting a second password", () -> {
            Set<String> before = cluster.uids("redis");
            namespace.secret("password", Map.of("password", FIRST, "also-accepted", SECOND));
            cluster.awaitCondition("Progressing", "True RollingUpdate");
            Chart.killOperator();
            cluster.awaitReplaced(before);
            passwords(Map.of("password", SECOND, "also-accepted", FIRST));
        });
        client.login(SECOND, Files.readString(first.authority()));
        client.losesNothingDuring("removing the first password", () -> passwords(Map.of("password", SECOND)));
        assertThat(ping("demo-shard-0-0", FIRST, first)).doesNotContain("PONG");

        Set<String> pods = cluster.uids("redis");
        certificates(second, bothAuthorities);
        cluster.await(
                "the servers present the new certificate",
                () -> cluster.pods("redis").keySet().stream()
                        .allMatch(pod -> ping(pod, SECOND, second).contains("PONG")));
        client.login(SECOND, Files.readString(second.authority()));
        client.verify(History.of(List.of(withFirst, client.write())));
        assertThat(cluster.uids("redis")).isEqualTo(pods);
    }

    private void passwords(Map<String, String> data) {
        Set<String> before = cluster.uids("redis");
        namespace.secret("password", data);
        cluster.awaitReplaced(before);
    }

    private void certificates(Certificates server, String authorities) throws IOException {
        namespace.secret(
                "tls",
                Map.of(
                        "tls.crt",
                        Files.readString(server.certificate()),
                        "tls.key",
                        Files.readString(server.key()),
                        "ca.crt",
                        authorities));
    }

    /** Sends PING from a client that trusts only one CA. The password and the CA go through standard input. */
    private String ping(String pod, String password, Certificates trusted) {
        String script = "read -r REDISCLI_AUTH; export REDISCLI_AUTH; cat >/run/slotkeeper/test-ca;"
                + " redis-cli --tls --cacert /run/slotkeeper/test-ca ping 2>&1 || true";
        try {
            return Commands.run(
                    namespace.command("exec -i " + pod + " -c redis -- sh -c", script),
                    (password + "\n" + Files.readString(trusted.authority())).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
