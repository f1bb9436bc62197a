package io.slotkeeper.simulation.comparison;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Calls ids that a server draws by chance by short names, in the order in which they are first seen, so that two clusters can be
 * compared. Offsets become ranks among the nodes that hold data of the same history.
 */
final class ShortNames {
    private final Map<String, String> names = new HashMap<>();

    /** One line for each node. New ids are named for good only by {@link #remember}. */
    List<String> describe(List<Optional<ServerState>> nodes) {
        return describe(nodes, new HashMap<>(names));
    }

    /** These nodes are as they should be: their ids keep their names. */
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
                ? "primary feeding " + node.replicas().fed() + ", not yet "
                        + node.replicas().waiting()
                : "replica of " + node.primary().getAsInt() + (node.link().up() ? " linked" : " without link")
                        + (node.link().synced() ? " synced" : "")
                        + (node.link().copying() ? " copying" : "");
        String known = node.known().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(other -> other.getKey() + other.getValue())
                .collect(Collectors.joining(" "));
        return role + "; process " + name(history.runId(), 'p', names) + ", history " + name(history.id(), 'h', names)
                + (history.former().isEmpty() ? "" : " after " + name(history.former(), 'h', names))
                + ", rank " + rank(history, all)
                + ", writes " + node.writes() + ", epoch " + node.configEpoch() + ", knows " + known + ", slots of "
                + node.owners();
    }

    private static String name(String id, char kind, Map<String, String> names) {
        String known = names.get(id);
        if (known == null) {
            known = kind + "" + (names.size() + 1);
            names.put(id, known);
        }
        return known;
    }

    /** How many different offsets of the same history are lower. */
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
