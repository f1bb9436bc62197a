package io.slotkeeper.coordinator.topology.emulation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the reply to {@code INFO}, with the fields that clients check before they use a server. Stateless. */
final class ServerInfo {
    private static final Set<String> EVERYTHING = Set.of("all", "default", "everything");

    private ServerInfo() {}

    static String of(List<String> words, TopologyView topology) {
        Set<String> requested = words.stream()
                .skip(1)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        boolean all = requested.isEmpty() || requested.stream().anyMatch(EVERYTHING::contains);
        return sections(topology).entrySet().stream()
                .filter(section -> all || requested.contains(section.getKey().toLowerCase(Locale.ROOT)))
                .map(section -> "# " + section.getKey() + "\r\n" + section.getValue())
                .collect(Collectors.joining("\r\n"));
    }

    private static Map<String, String> sections(TopologyView topology) {
        Map<String, String> sections = new TreeMap<>();
        sections.put(
                "Server",
                ClusterReplies.lines(
                        "redis_version:" + topology.serverVersion(),
                        "redis_mode:cluster",
                        "tcp_port:" + topology.localAddress().port()));
        sections.put("Persistence", ClusterReplies.lines("loading:0"));
        sections.put("Replication", ClusterReplies.lines("role:master", "connected_slaves:0", "master_repl_offset:0"));
        sections.put("Cluster", ClusterReplies.lines("cluster_enabled:1"));
        return sections;
    }
}
