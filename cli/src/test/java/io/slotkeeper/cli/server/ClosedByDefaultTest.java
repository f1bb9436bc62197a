package io.slotkeeper.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process that starts reaches the launcher, which fails with its settings. */
class ClosedByDefaultTest {
    private static final String COORDINATOR = "coordinator --data-dir unused ";
    private static final String AGENT = "agent --name a1 ";

    @TempDir
    Path directory;

    private String certificates;
    private String all;

    @BeforeEach
    void createSecrets() throws IOException {
        Files.writeString(directory.resolve("password"), "secret");
        all = CommandRun.of("certs", "--dir", directory.toString(), "--for-coordinator", "c1=192.0.2.1")
                .out()
                .strip();
        certificates = all.substring(0, all.indexOf(" --api-tokens-file"));
    }

    @ParameterizedTest
    @CsvSource({
        COORDINATOR + "--host 192.0.2.1, certificates and tokens",
        COORDINATOR + "--host 0.0.0.0 CERTIFICATES, tokens",
        COORDINATOR + "--host 2001:db8::1 --api-tokens-file DIR/tokens, certificates",
        COORDINATOR + "CERTIFICATES, tokens",
        COORDINATOR + "--topology-passwords DIR/password, certificates and tokens",
        AGENT + "--host 192.0.2.1, certificates",
        AGENT + "--redis-password-file DIR/password, certificates"
    })
    void aProcessThatWouldGrantMoreThanTheServersStartsOnlyOnRequest(String arguments, String missing) {
        CommandRun refused = run(Map.of(), arguments);

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("without " + missing + ", because", "slotkeeper certs", "--insecure");
        assertThat(run(Map.of(), arguments + " --insecure").err()).contains("Options[");
        assertThat(run(Map.of("SLOTKEEPER_INSECURE", "true"), arguments).err()).contains("Options[");
    }

    @Test
    void theFlagsThatCertsPrintsAreEnough() {
        assertThat(run(Map.of(), COORDINATOR + "--host 192.0.2.1 --insecure " + all)
                        .err())
                .contains("insecure=false")
                .doesNotContain("insecure=true");
        assertThat(run(Map.of(), COORDINATOR + "--host 192.0.2.1 " + all).err()).contains("Options[");
    }

    @Test
    void theStatusLearnsThatAProtectionIsMissing() {
        assertThat(run(Map.of(), COORDINATOR + "--insecure CERTIFICATES").err()).contains("insecure=true");
    }

    private CommandRun run(Map<String, String> environment, String arguments) {
        return CommandRun.of(
                environment,
                arguments
                        .replace("DIR", directory.toString())
                        .replace("CERTIFICATES", certificates)
                        .split(" ", -1));
    }
}
