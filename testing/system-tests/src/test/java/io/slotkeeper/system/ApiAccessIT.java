package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the command line against a coordinator that requires TLS and API tokens. The coordinator has no cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiAccessIT {
    private static final String ADMIN = "admin-token-of-this-test";
    private static final String READER = "reader-token-of-this-test";
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int UNREACHABLE = 3;

    private final int port = FreePorts.reserve();

    @TempDir
    static Path dir;

    private Certificates certificates;
    private JavaProcess coordinator;

    @BeforeAll
    void start() throws IOException {
        certificates = Certificates.in(dir);
        Path tokens = Files.writeString(dir.resolve("tokens"), "admin " + ADMIN + "\nread " + READER + "\n");
        coordinator = JavaProcess.slotkeeper(
                dir.resolve("c1.log"),
                List.of("-Xmx256m"),
                List.of(
                        "coordinator",
                        "--adopt",
                        "--http-port=" + port,
                        "--cluster-port=" + FreePorts.reserve(),
                        "--raft-port=" + FreePorts.reserve(),
                        "--topology-port=0",
                        "--data-dir=" + dir.resolve("data"),
                        "--api-tokens-file=" + tokens,
                        "--api-cert-file=" + certificates.certificate(),
                        "--api-key-file=" + certificates.key()));
        coordinator.awaitOutput("is listening at https://127.0.0.1:" + port, SystemCluster.SOON);
    }

    @AfterAll
    void stop() {
        coordinator.close();
    }

    /** Runs a command that trusts the certificate and sends a token. */
    private CommandResult run(String token, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--api-ca-file=" + certificates.authority());
        all.add("--api-token-file=" + Files.writeString(dir.resolve("token"), token + "\n"));
        return runPlain(all.toArray(String[]::new));
    }

    private CommandResult runPlain(String... words) {
        return CommandResult.runInProcess("https://127.0.0.1:" + port, words);
    }

    @Test
    void aTokenAllowsOnlyTheRequestsOfItsRole() throws IOException {
        assertThat(run(READER, "status").code()).isZero();
        CommandResult refused = run(READER, "pause", "--for", "1m");
        assertThat(refused.code()).as(refused.toString()).isEqualTo(FAILED);
        assertThat(refused.err()).contains("ADMIN_TOKEN_REQUIRED").doesNotContain(READER);
        CommandResult allowed = run(ADMIN, "pause", "--for", "1m");
        assertThat(allowed.err()).as(allowed.toString()).doesNotContain("TOKEN_REQUIRED");
    }

    @Test
    void aMissingTokenErrorNamesTheFlag() throws IOException {
        String authority = "--api-ca-file=" + certificates.authority();
        for (String command : List.of("status", "watch")) {
            CommandResult unknown = runPlain(command, authority);
            assertThat(unknown.code()).as(unknown.toString()).isEqualTo(FAILED);
            assertThat(unknown.err()).contains("--api-token-file");
        }
    }

    @Test
    void anUntrustedCertificateErrorNamesTheFlag() throws IOException {
        CommandResult untrusted = CommandResult.run(dir.resolve("cli.log"), "https://127.0.0.1:" + port, "status");
        assertThat(untrusted.code()).as(untrusted.toString()).isEqualTo(UNREACHABLE);
        assertThat(untrusted.err()).contains("--api-ca-file");
        CommandResult wrong = runPlain("status", "--api-ca-file=" + Files.writeString(dir.resolve("no.pem"), "no"));
        assertThat(wrong.code()).as(wrong.toString()).isEqualTo(USAGE);
        CommandResult plain = CommandResult.runInProcess("http://127.0.0.1:" + port, "status");
        assertThat(plain.code()).as(plain.toString()).isEqualTo(UNREACHABLE);
        assertThat(plain.err()).contains("https://");
    }

    @Test
    void anInvalidTokensFileIsRefusedBeforeAnythingStarts() throws IOException {
        Path tokens = Files.writeString(dir.resolve("wrong"), "admin 0123456789abcdef and more\n");
        try (JavaProcess refused = JavaProcess.slotkeeper(
                dir.resolve("wrong.log"),
                List.of(),
                List.of("coordinator", "--data-dir=" + dir.resolve("unused"), "--api-tokens-file=" + tokens))) {
            assertThat(refused.awaitExit(SystemCluster.SOON)).isEqualTo(USAGE);
            assertThat(refused.output()).contains("line 1 of " + tokens).doesNotContain("0123456789abcdef");
            assertThat(dir.resolve("unused")).doesNotExist();
        }
    }

    @Test
    void noTokenIsInTheLog() {
        assertThat(coordinator.output()).doesNotContain(ADMIN).doesNotContain(READER);
    }
}
