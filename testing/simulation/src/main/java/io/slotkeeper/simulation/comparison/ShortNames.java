package io.slotkeeper.simulation.comparison;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replaces the servers' random IDs with short names, in order of first appearance, so that two clusters can be
 * compared. Offsets are replaced with their rank among the nodes of the same replication history.
 */
final class ShortNames {
    private final Map<String, String> names = new HashMap<>();

    /** Returns one line per node. The names of new IDs become permanent only with {@link #remember}. */
    List<String> describe(List<Optional<ServerState>> nodes) {
        return describe(nodes, new HashMap<>(names));
    }

    /** Makes the names of these nodes' IDs permanent. Call this once the nodes are in the expected state. */
    void remember(List<Optional<ServerState>> nodes) {
        describe(nodes, names);
    }

    private static List<String> describe(List<Optional<ServerState>> nodes, Map<String, String> names) {
        return nodes.stream()
                .map(node -> node.map(n -> describe(n, nodes, names)).orElse("down"))
                .toList();
    }

    private static String describe(ServerState node, List<Optional<ServerState>> all, Map<String, String> names) {
        ServerState.History history = node.history();
        String role = node.primary().isEmpty()
                ? "primary, replicas online " + node.replicas().online() + ", waiting "
                        + node.replicas().waiting()
                : "replica of " + node.primary().getAsInt() + (node.link().up() ? ", link up" : ", link down")
                        + (node.link().synced() ? ", synced" : "")
                        + (node.link().copying() ? ", in full sync" : "");
        String known = node.known().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(other -> other.getKey() + other.getValue())
                .collect(Collectors.joining(" "));
        return role + "; process " + name(history.runId(), 'p', names) + ", history " + name(history.id(), 'h', names)
                + (history.former().isEmpty() ? "" : " after " + name(history.former(), 'h', names)) + ", offset rank "
                + rank(history, all) + ", writes " + node.writes() + ", epoch " + node.configEpoch() + ", knows "
                + known + ", slot owners " + node.owners();
    }

    private static String name(String id, char kind, Map<String, String> names) {
        String known = names.get(id);
        if (known == null) {
            known = kind + "" + (names.size() + 1);
            names.put(id, known);
        }
        return known;
    }

    /** Returns the number of distinct lower offsets in the same replication history. */
    private static long rank(ServerState.History history, List<Optional<ServerState>> all) {
        return all.stream()
                .flatMap(Optional::stream)
                .map(ServerState::history)
                .filter(other -> other.id().equals(history.id()) && other.offset() < history.offset())
                .mapToLong(ServerState.History::offset)
                .distinct()
                .count();
    }
}
