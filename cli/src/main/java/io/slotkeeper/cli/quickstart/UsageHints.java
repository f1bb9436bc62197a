package io.slotkeeper.cli.quickstart;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.local.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The lines after READY, which explain how to connect and what to try.
 *
 * @param sentinelPorts the topology ports on which the coordinators listen
 */
record UsageHints(QuickstartSettings settings, List<Integer> sentinelPorts) {
    private static final int DEFAULT_HTTP_PORT = 8080;

    /** Notes which topology ports are free. A real Sentinel may hold the default port, and must not be advertised. */
    static UsageHints beforeStart(QuickstartSettings settings) {
        return new UsageHints(
                settings,
                IntStream.range(0, settings.coordinators)
                        .mapToObj(i -> settings.topologyOf(i))
                        .filter(topology -> topology.port() != 0)
                        .filter(topology ->
                                !topology.optional() || FreePorts.isFree(QuickstartSettings.HOST, topology.port()))
                        .map(TopologyOptions::port)
                        .toList());
    }

    String text(CoordinatorClient client, Optional<Path> adminToken) {
        boolean standalone = settings.standalone;
        List<String> lines = new ArrayList<>();
        if (standalone) {
            lines.add(redisCli() + " -p " + primaryPort(client) + "    the current primary");
            lines.addAll(sentinelLines());
        } else {
            lines.add(redisCli() + " -c -p " + settings.redisPort + "    any Redis Cluster client works");
        }
        lines.add("slotkeeper status"
                + (settings.httpPort == DEFAULT_HTTP_PORT ? "" : " --coordinator " + settings.url()));
        adminToken.ifPresent(
                file -> lines.add("export SLOTKEEPER_API_TOKEN_FILE=" + file.toAbsolutePath() + "    for changes"));
        lines.add("dashboard: open the READY URL in a browser");
        lines.add("also: " + (standalone ? "" : "slots, ") + "nodes, watch, history, switchover, failover");
        lines.add("kill -9 a redis-server to see a failover; Ctrl-C stops everything");
        return lines.stream().map(line -> "  " + line).collect(Collectors.joining("\n"));
    }

    private String redisCli() {
        return (settings.access.password().isPresent() ? "REDISCLI_AUTH=... " : "") + "redis-cli";
    }

    private static int primaryPort(CoordinatorClient client) {
        return Json.parse(client.get("/v1/slots")).at("/shards/0/primary/port").asInt();
    }

    private List<String> sentinelLines() {
        if (sentinelPorts.isEmpty()) {
            return List.of("Sentinel clients cannot connect, because the topology port is disabled or taken;"
                    + " choose one with --topology-port");
        }
        String addresses = sentinelPorts.stream()
                .map(port -> QuickstartSettings.HOST + ":" + port)
                .collect(Collectors.joining(","));
        return List.of(
                "redis-cli -p " + sentinelPorts.get(0) + " SENTINEL GET-MASTER-ADDR-BY-NAME "
                        + GroupReport.DEFAULT_NAME,
                "any Sentinel client works: Sentinel address " + addresses + ", master name "
                        + GroupReport.DEFAULT_NAME);
    }
}
