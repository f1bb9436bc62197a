package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.resp.Reply;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the replies to {@code HELLO} and {@code INFO}, with the fields that clients check. Stateless. */
final class ServerInfo {
    private static final Set<String> EVERYTHING = Set.of("all", "default", "everything");

    private ServerInfo() {}

    /** Returns the reply to {@code HELLO}. A Sentinel reports no role. */
    static Reply hello(int protocol, long clientId, String mode, TopologyView topology) {
        Map<String, Reply> fields = new LinkedHashMap<>();
        fields.put("server", Reply.text("redis"));
        fields.put("version", Reply.text(topology.serverVersion()));
        fields.put("proto", Reply.number(protocol));
        fields.put("id", Reply.number(clientId));
        fields.put("mode", Reply.text(mode));
        if (!topology.map().isStandalone()) {
            fields.put("role", Reply.text("master"));
        }
        fields.put("modules", Reply.items());
        return new Reply.MapReply(fields.entrySet().stream()
                .flatMap(field -> Stream.of(Reply.text(field.getKey()), field.getValue()))
                .toList());
    }

    /**
     * Returns the requested sections.
     *
     * @param mode the value of {@code redis_mode}
     */
    static String of(List<String> words, String mode, TopologyView topology, SessionBackend backend) {
        Set<String> requested = words.stream()
                .skip(1)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        boolean all = requested.isEmpty() || requested.stream().anyMatch(EVERYTHING::contains);
        return sections(mode, topology, backend).entrySet().stream()
                .filter(section -> all || requested.contains(section.getKey().toLowerCase(Locale.ROOT)))
                .map(section -> "# " + section.getKey() + "\r\n" + section.getValue())
                .collect(Collectors.joining("\r\n"));
    }

    private static Map<String, String> sections(String mode, TopologyView topology, SessionBackend backend) {
        String id = SentinelFields.idOf(backend.advertisedAddress());
        Map<String, String> sections = new LinkedHashMap<>();
        sections.put(
                "Server",
                ClusterReplies.lines(
                        "redis_version:" + topology.serverVersion(),
                        "redis_git_sha1:00000000",
                        "redis_git_dirty:0",
                        "redis_build_id:0",
                        "redis_mode:" + mode,
                        "os:" + System.getProperty("os.name"),
                        "arch_bits:64",
                        "process_id:" + ProcessHandle.current().pid(),
                        "run_id:" + id,
                        "tcp_port:" + topology.localAddress().port(),
                        "server_time_usec:" + ChronoUnit.MICROS.between(Instant.EPOCH, backend.now()),
                        "uptime_in_seconds:" + backend.uptime().toSeconds(),
                        "uptime_in_days:" + backend.uptime().toDays()));
        if (topology.map().isStandalone()) {
            sections.put("Clients", ClusterReplies.lines("connected_clients:" + backend.connectedClients()));
        } else {
            addClusterNodeSections(sections, id);
        }
        sections.put("Sentinel", sentinel(topology, backend.standing()));
        return sections;
    }

    private static void addClusterNodeSections(Map<String, String> sections, String id) {
        sections.put("Persistence", ClusterReplies.lines("loading:0"));
        sections.put(
                "Replication",
                ClusterReplies.lines(
                        "role:master",
                        "connected_slaves:0",
                        "master_failover_state:no-failover",
                        "master_replid:" + id,
                        "master_replid2:" + "0".repeat(id.length()),
                        "master_repl_offset:0",
                        "second_repl_offset:-1"));
        sections.put("Cluster", ClusterReplies.lines("cluster_enabled:1"));
    }

    private static String sentinel(TopologyView topology, MapStanding standing) {
        List<Shard> masters = topology.namedMasters(standing);
        StringBuilder text = new StringBuilder(ClusterReplies.lines(
                "sentinel_masters:" + masters.size(),
                "sentinel_tilt:0",
                "sentinel_tilt_since_seconds:-1",
                "sentinel_running_scripts:0",
                "sentinel_scripts_queue_length:0",
                "sentinel_simulate_failure_flags:0"));
        int index = 0;
        for (Shard shard : masters) {
            text.append(ClusterReplies.lines("master" + index++ + ":name=" + shard.id()
                    + ",status=" + (topology.isPrimaryDown(shard) ? "odown" : "ok")
                    + ",address=" + topology.addressOf(shard.primary())
                    + ",slaves=" + shard.replicas().size()
                    + ",sentinels=" + topology.coordinatorCount()));
        }
        return text.toString();
    }
}
