package io.slotkeeper.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigCheckTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "coordinator, cluster-port raft-port http-port bridge-port event-bus-port topology-port topology-outside-port",
        "agent, cluster-port http-port peer-lease-port migration-port"
    })
    @Tag("full")
    void rejectsEveryPairOfEqualPorts(String server, String settings) throws IOException {
        List<String> ports = List.of(settings.split(" ", -1));
        for (int i = 0; i < ports.size(); i++) {
            for (String other : ports.subList(i + 1, ports.size())) {
                CommandRun run = check(server, ports.get(i) + ": 9000", other + ": 9000");
                assertThat(run.code()).isNotZero();
                assertThat(run.err()).contains("Port 9000", "--" + ports.get(i), "--" + other);
            }
        }
    }

    @Test
    void rejectsConflictsWithDerivedPorts() throws IOException {
        assertThat(check("coordinator", "http-port: 15701").err()).contains("control port");
        assertThat(check("coordinator", "peers: c1=127.0.0.1:8080").err()).contains("Port 8080", "--peers");
        assertThat(check("agent", "http-port: 6379").err()).contains("Port 6379", "--redis");
    }

    @Test
    void acceptsPortsThatAreUnusedOrOnAnotherHost() throws IOException {
        assertThat(check("coordinator", "http-port: 26379").code()).isZero();
        assertThat(check("coordinator", "http-port: 6701", "peers: c1=127.0.0.1:6702")
                        .code())
                .isZero();
        assertThat(check("agent", "http-port: 6379", "redis: 127.0.0.2:6379").code())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.2, 127.0.0.2, true",
        "127.0.0.1, 127.0.0.2, false",
        "127.0.0.3, 127.0.0.2, false",
        "three, one, false",
        "127.0.0.2, one, true",
        "0.0.0.0, 127.0.0.2, true"
    })
    void comparesTheHostWithThePeers(String host, String own, boolean valid) throws IOException {
        CommandRun run = check(
                "coordinator",
                "insecure: true",
                "host: " + host,
                "peers: [c1=" + own + ":6701, c2=127.0.0.3:6701, c3=three:6701]");
        assertThat(run.code() == 0).isEqualTo(valid);
        assertThat(run.err().contains("--host is " + host)).isEqualTo(!valid);
    }

    @Test
    void aStartOnlyWarnsAboutTheHost() {
        assertThat(CommandRun.of("coordinator", "--data-dir=d", "--peers=c1=127.0.0.2:6701")
                        .err())
                .contains("Warning: --host is 127.0.0.1", "CoordinatorOptions[");
    }

    @Test
    void passesTheClusterNameToTheCoordinator() {
        String name = "eu-1." + "x".repeat(58);
        assertThat(CommandRun.of("coordinator", "--data-dir=d", "--cluster-name", name)
                        .err())
                .contains("clusterName=Optional[" + name + "]");
        assertThat(CommandRun.of("coordinator", "--data-dir=d", "--cluster-name", name + "x")
                        .err())
                .contains("not a valid cluster name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "<b>"})
    void rejectsInvalidClusterNames(String name) {
        assertThat(CommandRun.of("coordinator", "--data-dir=d", "--cluster-name", name)
                        .err())
                .contains("not a valid cluster name");
    }

    private CommandRun check(String server, String... lines) throws IOException {
        String required = server.equals("agent") ? "name: a1\n" : "data-dir: d\n";
        Path file = Files.writeString(directory.resolve("settings.yaml"), required + String.join("\n", lines));
        return CommandRun.of("config", "check", "--for", server, file.toString());
    }
}
