package io.slotkeeper.core.declare;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.settings.Sizes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a setting would make a node evict keys or refuse writes. Stateless.
 *
 * <pre>
 * maxmemory is removed, raised or unchanged           safe
 * maxmemory is set or lowered                         the data must fit, with 1 MiB to spare
 * the policy keeps its family, or there is no limit   safe; the families are allkeys, volatile and noeviction
 * the policy changes its family                       the data must fit, with 1 MiB to spare
 * </pre>
 *
 * <p>Data of unknown size does not fit. Replicas and spares that do not answer are exempt: a replica holds the data of its primary and does not
 * enforce {@code maxmemory}, and a spare holds none.
 */
public final class MemoryRules {
    private static final String LIMIT = "maxmemory";
    private static final String POLICY = "maxmemory-policy";
    private static final Pattern KNOWN_FAMILY = Pattern.compile("noeviction|(allkeys|volatile)-.*");
    private static final long MIB = 1 << 20;

    /** The required free memory. A full cache stays just below its limit, and client buffers vary. */
    private static final long HEADROOM = MIB;

    private MemoryRules() {}

    /** The known memory state of a node. A limit of 0 means no limit. */
    record Usage(OptionalLong used, OptionalLong limit, Optional<String> policy) {}

    /** Returns whether the name, with its kind prefix, is {@code maxmemory} or {@code maxmemory-policy}. */
    static boolean isMemorySetting(String name) {
        return List.of(Declared.SETTING + LIMIT, Declared.SETTING + POLICY).contains(Declared.withoutGroup(name));
    }

    /** Describes the first of the nodes that the new value endangers; empty if it is safe for all of them. */
    static Optional<String> risk(
            String entry, String value, ClusterState state, List<Node> nodes, Map<NodeId, NodeInventory> answers) {
        String name = Declared.withoutGroup(entry);
        Declared all = state.declared();
        Declared declared = Declared.groupOf(entry).map(all::ofGroup).orElse(all);
        Set<NodeId> primaries = state.map().shards().stream()
                .filter(shard -> shard.state().isManaged())
                .map(Shard::primary)
                .map(Node::id)
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> answers.containsKey(node.id()) || primaries.contains(node.id()))
                .flatMap(node -> risk(name, value, node.label(), usage(answers.get(node.id()), declared)).stream())
                .findFirst();
    }

    /**
     * Returns a node's memory state. For a node that has not replied ({@code null}), only the managed settings are
     * known.
     */
    private static Usage usage(NodeInventory answer, Declared declared) {
        return answer == null
                ? new Usage(
                        OptionalLong.empty(),
                        Sizes.bytes(declared.value(Declared.SETTING + LIMIT).orElse("")),
                        declared.value(Declared.SETTING + POLICY))
                : new Usage(
                        answer.usedMemory(), Sizes.bytes(answer.setting(LIMIT)), Optional.of(answer.setting(POLICY)));
    }

    /** Describes how the managed memory settings endanger a node that does not have them yet; empty if they are safe. */
    static Optional<String> riskOfAll(Declared declared, Node node, Map<NodeId, NodeInventory> answers) {
        Usage usage = answers.containsKey(node.id())
                ? usage(answers.get(node.id()), declared)
                : new Usage(OptionalLong.empty(), OptionalLong.empty(), Optional.empty());
        return Stream.of(Declared.SETTING + LIMIT, Declared.SETTING + POLICY)
                .flatMap(name -> declared.value(name).flatMap(value -> risk(name, value, node.label(), usage)).stream())
                .findFirst();
    }

    static Optional<String> risk(String name, String value, String node, Usage usage) {
        if (name.equals(Declared.SETTING + LIMIT)) {
            return limitRisk(value, node, usage);
        }
        return name.equals(Declared.SETTING + POLICY) ? policyRisk(value, node, usage) : Optional.empty();
    }

    private static Optional<String> limitRisk(String value, String node, Usage usage) {
        OptionalLong parsed = Sizes.bytes(value);
        if (parsed.isEmpty()) {
            // Servers accept some of these: they read "mb" as 0, and large numbers overflow.
            return Optional.of("maxmemory '" + value + "' is not a size such as 512mb or 4gb");
        }
        long limit = parsed.getAsLong();
        long present = usage.limit().orElse(0);
        if (limit == 0 || (present > 0 && limit >= present)) {
            return Optional.empty();
        }
        if (usage.used().isEmpty()) {
            return Optional.of(unknown(node, LIMIT + " " + value));
        }
        long used = usage.used().getAsLong();
        String unit = value.matches("[0-9]+") ? " (a number without a unit means bytes)" : "";
        return fits(used, limit)
                ? Optional.empty()
                : Optional.of(
                        node + " uses " + size(used) + ", so a maxmemory of " + size(limit) + unit + " would make it "
                                + usage.policy().map(MemoryRules::effect).orElse("evict keys"));
    }

    private static Optional<String> policyRisk(String value, String node, Usage usage) {
        boolean unlimited = usage.limit().equals(OptionalLong.of(0));
        boolean sameFamily = usage.policy().map(MemoryRules::family).equals(Optional.of(family(value)));
        // The server rejects other values, and its error lists the valid ones.
        boolean valid = KNOWN_FAMILY.matcher(value.toLowerCase(Locale.ROOT)).matches();
        if (unlimited || sameFamily || !valid) {
            return Optional.empty();
        }
        if (usage.used().isEmpty() || usage.limit().isEmpty()) {
            return Optional.of(unknown(node, POLICY + " " + value));
        }
        long used = usage.used().getAsLong();
        long limit = usage.limit().getAsLong();
        return fits(used, limit)
                ? Optional.empty()
                : Optional.of(node + " uses " + size(used) + " with a maxmemory of " + size(limit) + ", so " + POLICY
                        + " " + value + " would make it " + effect(value));
    }

    private static boolean fits(long used, long limit) {
        return used <= limit - HEADROOM;
    }

    private static String unknown(String node, String setting) {
        return "the memory use of " + node + " is unknown, because it does not respond or its agent runs an earlier"
                + " release; " + setting + " might make it evict keys or refuse writes";
    }

    private static String family(String policy) {
        return policy.toLowerCase(Locale.ROOT).split("-", 2)[0];
    }

    private static String effect(String policy) {
        return switch (family(policy)) {
            case "allkeys" -> "evict keys";
            case "volatile" -> "evict keys that have a TTL, or refuse writes";
            default -> "refuse writes";
        };
    }

    private static String size(long bytes) {
        return bytes < MIB ? bytes + " bytes" : String.format(Locale.ROOT, "%.1f MiB", (double) bytes / MIB);
    }
}
