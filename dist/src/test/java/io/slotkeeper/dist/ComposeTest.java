package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.coordinator.CoordinatorOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Reads {@code compose.yaml} as Compose does, and parses its commands as the programs in the images do. */
class ComposeTest {
    private final List<CoordinatorOptions> coordinators = new ArrayList<>();
    private final List<AgentOptions> agents = new ArrayList<>();

    @Test
    void allServicesFindEachOther() throws IOException {
        Map<String, Map<String, Object>> services = services();
        Map<String, String> peers = new TreeMap<>();
        for (String id : List.of("c1", "c2", "c3")) {
            start("coordinator", services.get(id));
            peers.put(id, address(services.get(id)) + ":6701");
        }
        for (int i = 1; i <= 6; i++) {
            Map<String, Object> agent = services.get("a" + i);
            start("agent", agent);
            assertThat(agent).containsEntry("network_mode", "service:h" + i).containsEntry("pid", "service:h" + i);
            assertThat(agents.get(i - 1).redis()).hasToString(address(services.get("h" + i)) + ":6379");
        }
        assertThat(coordinators).allSatisfy(each -> assertThat(each.peers()).isEqualTo(peers));
        assertThat(agents).extracting(AgentOptions::zone).containsOnly("a", "b", "c");
    }

    @Test
    void allNodesBootFenced() throws IOException {
        for (int i = 1; i <= 6; i++) {
            assertThat(services().get("r" + i).get("command").toString())
                    .endsWith(" --min-replicas-to-write 255 --repl-diskless-sync yes"
                            + " --repl-diskless-sync-delay 999999999");
        }
    }

    private static Map<String, Map<String, Object>> services() throws IOException {
        Map<String, Map<String, Map<String, Object>>> file =
                new Yaml().load(Files.readString(Path.of("../deploy/compose.yaml")));
        return file.get("services");
    }

    private static String address(Map<String, Object> service) {
        var networks = (Map<?, ?>) service.get("networks");
        return ((Map<?, ?>) networks.get("default")).get("ipv4_address").toString();
    }

    private void start(String command, Map<String, Object> service) {
        Map<String, String> environment = ((Map<?, ?>) service.get("environment"))
                .entrySet().stream()
                        .collect(Collectors.toMap(
                                each -> each.getKey().toString(),
                                each -> each.getValue().toString()));
        List<String> arguments = new ArrayList<>(List.of(command));
        ((List<?>) service.get("command")).forEach(argument -> arguments.add(argument.toString()));
        new Cli(environment, new RecordingLauncher()).execute(arguments.toArray(String[]::new));
    }

    /** A launcher that records the settings and starts nothing. */
    private final class RecordingLauncher implements ProcessLauncher {
        @Override
        public StartingServer startCoordinator(CoordinatorOptions settings) {
            coordinators.add(settings);
            return notStarted();
        }

        @Override
        public StartingServer startAgents(BusOptions member, List<AgentOptions> options) {
            agents.addAll(options);
            return notStarted();
        }

        private static StartingServer notStarted() {
            return new StartingServer(
                    CompletableFuture.failedFuture(new IllegalStateException("the test only parses the command")),
                    () -> {});
        }
    }
}
