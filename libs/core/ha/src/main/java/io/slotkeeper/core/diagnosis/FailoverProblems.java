package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.FailoverCheck;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what would make a failover or a repair fail, before one is needed. Each problem is a clause with its remedy. Pure.
 *
 * @param nodes the nodes of one group, or of the cluster
 */
public record FailoverProblems(List<ObservedNode> nodes) {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)127\\.[0-9.]+|localhost|\\[?(::1|0:0:0:0:0:0:0:1)]?");
    private static final int MAX_NAMES = 5;
    private static final String COMMAND_REMEDY =
            "; grant the agent's user these commands, and enable them or give their new names with --rename-command";

    /** Returns the problems with which no failover can work. They refuse an adoption. */
    public List<String> obstacles() {
        return Stream.concat(
                        loopbackAddresses().stream(),
                        failures(FailoverCheck.ROLE_COMMANDS, commands -> "cannot run " + commands + COMMAND_REMEDY))
                .toList();
    }

    /** Returns the obstacles, and the problems that affect only some failovers or repairs. */
    public List<String> all() {
        return Stream.of(
                        obstacles().stream(),
                        failures(
                                FailoverCheck.REPAIR_COMMANDS,
                                commands -> "cannot run " + commands + ", which switchovers or repairs need"
                                        + COMMAND_REMEDY),
                        failures(
                                FailoverCheck.KILL,
                                none -> "cannot see or kill its server, so a hung primary is not replaced; run the"
                                        + " agent as the server's user, on its host and in its PID namespace"),
                        failures(
                                FailoverCheck.ROLE_HOOK,
                                end -> "reports that the role hook " + end + "; the agent's log has its output"))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<String> failures(FailoverCheck check, Function<String, String> predicate) {
        Map<String, List<ObservedNode>> byFinding = nodes.stream()
                .filter(node -> node.agentAlive() && failure(node, check).isPresent())
                .collect(Collectors.groupingBy(
                        node -> failure(node, check).orElseThrow(), TreeMap::new, Collectors.toList()));
        return byFinding.entrySet().stream()
                .limit(MAX_NAMES)
                .map(entry -> (entry.getValue().size() == 1 ? "the" : "each") + " agent of " + names(entry.getValue())
                        + " " + predicate.apply(entry.getKey()));
    }

    private static Optional<String> failure(ObservedNode node, FailoverCheck check) {
        return node.condition().flatMap(condition -> condition.failure(check));
    }

    private Optional<String> loopbackAddresses() {
        List<ObservedNode> local =
                nodes.stream().filter(node -> isLoopback(node.node().host())).toList();
        if (local.isEmpty() || agentHosts() < 2) {
            return Optional.empty();
        }
        return Optional.of("the agents run on separate hosts, so clients and replicas cannot reach " + names(local)
                + "; restart " + (local.size() == 1 ? "its agent" : "their agents")
                + " with the host's address in --redis or --announce");
    }

    private long agentHosts() {
        return nodes.stream()
                .flatMap(node -> node.condition().flatMap(NodeCondition::agentHost).stream())
                .filter(host -> !isLoopback(host))
                .distinct()
                .count();
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    private static String names(List<ObservedNode> some) {
        String more = some.size() > MAX_NAMES ? " and " + (some.size() - MAX_NAMES) + " more" : "";
        return some.stream().map(ObservedNode::name).sorted().limit(MAX_NAMES).collect(Collectors.joining(", ")) + more;
    }
}
