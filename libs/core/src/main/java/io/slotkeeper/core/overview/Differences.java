package io.slotkeeper.core.overview;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each node has for itself, and should have alike: nothing brings it along when a replica takes over, or when slots go to another
 * shard.
 *
 * <pre>
 * USERS_DIFFER      an ACL user is missing at a node, or has other rights or passwords there
 * FUNCTIONS_DIFFER  two shards hold different versions of a library of functions
 * DECLARATION_NOT_TAKEN  a node refuses a user or a setting that is declared for all
 * </pre>
 *
 * It also records the {@link ServerWarnings} and {@link ImportWarnings} in the history.
 */
public final class Differences {
    /** Who changes all nodes one after the other needs a moment. */
    private static final long LASTS_MILLIS = 1000;

    private static final int MOST_NAMES = 5;

    private final LoopContext context;
    private final Map<String, Seen> seen = new HashMap<>();
    private long lookedNanos;

    /** A difference in these words, since when, and whether people were told. */
    private record Seen(String text, long sinceNanos, boolean told) {}

    public Differences(LoopContext context) {
        this.context = context;
    }

    /** Writes down what is new. */
    public void tick() {
        if (context.now().millisSince(lookedNanos) < LASTS_MILLIS) {
            return;
        }
        lookedNanos = context.now().nanos();
        List<ShardStatus.Finding> present = warnings();
        seen.keySet().removeIf(code -> present.stream()
                .noneMatch(found -> found.code().equals(code)));
        for (ShardStatus.Finding found : present) {
            Seen before = seen.get(found.code());
            if (before == null || !before.text.equals(found.text())) {
                seen.put(found.code(), new Seen(found.text(), context.now().nanos(), false));
            } else if (!before.told && context.now().millisSince(before.sinceNanos) >= LASTS_MILLIS) {
                seen.put(found.code(), new Seen(found.text(), before.sinceNanos, true));
                context.note(Effect.Note.Level.WARNING, "", found.code(), found.text());
            }
        }
    }

    /** What differs now. */
    List<ShardStatus.Finding> warnings() {
        // As nearly always; this is asked twice a second.
        Stream<ShardStatus.Finding> belongings = context.news().areBelongingsAlike()
                ? Stream.empty()
                : Stream.of(users(), functions(), refused()).flatMap(Optional::stream);
        return Stream.of(belongings, new ServerWarnings(context).current(), new ImportWarnings(context).current())
                .flatMap(Function.identity())
                .toList();
    }

    private Optional<ShardStatus.Finding> users() {
        boolean allReportRules = context.state().nodes().values().stream()
                .flatMap(node -> context.sight(node).condition().stream())
                .allMatch(condition ->
                        condition.userRules().isPresent() || condition.users().isEmpty());
        return compare(
                        context.state().nodes().values().stream(),
                        allReportRules ? NodeCondition::userRules : NodeCondition::users,
                        true)
                .map(names -> new ShardStatus.Finding(
                        "USERS_DIFFER",
                        "ACL users are not the same on all nodes: " + names
                                + ". After a failover, a switchover or a move of"
                                + " slots their clients would be refused: give every node the same, with `slotkeeper users set`, or one"
                                + " aclfile."));
    }

    /** A shard that has none gets them with its first slots; replicas have those of their primary. */
    private Optional<ShardStatus.Finding> functions() {
        return compare(
                        context.state().map().shards().stream()
                                .filter(shard -> !shard.slots().isEmpty())
                                .map(Shard::primary),
                        NodeCondition::libraries,
                        false)
                .map(names -> new ShardStatus.Finding(
                        "FUNCTIONS_DIFFER",
                        "Shards hold different versions of a library of functions: " + names
                                + ". A new shard gets one of"
                                + " them: give all the right one, with `slotkeeper functions set`."));
    }

    private Optional<ShardStatus.Finding> refused() {
        String texts = context.state().nodes().values().stream()
                .map(context::sight)
                .filter(NodeSight::isUp)
                .flatMap(sight -> sight
                        .condition()
                        .map(NodeCondition::refusedDeclarations)
                        .filter(text -> !text.isEmpty())
                        .map(text -> sight.node().label() + ": " + text)
                        .stream())
                .limit(MOST_NAMES)
                .collect(Collectors.joining("; "));
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(new ShardStatus.Finding(
                        "DECLARATION_NOT_TAKEN",
                        "Not every node takes what is declared for all: " + texts
                                + ". Declare what all servers take, or use servers of one version."));
    }

    private Optional<String> compare(
            Stream<Node> nodes,
            Function<NodeCondition, Optional<SortedMap<String, String>>> kind,
            boolean missingCounts) {
        List<Map.Entry<Node, SortedMap<String, String>>> told = nodes.map(context::sight)
                .filter(NodeSight::isUp)
                .flatMap(sight -> sight.condition().flatMap(kind).map(has -> Map.entry(sight.node(), has)).stream())
                .toList();
        if (told.stream().allMatch(node -> node.getValue().equals(told.get(0).getValue()))) {
            return Optional.empty();
        }
        Map<Node, SortedMap<String, String>> known =
                told.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        SortedSet<String> names = new TreeSet<>();
        known.values().forEach(has -> names.addAll(has.keySet()));
        List<String> texts = names.stream()
                .flatMap(name -> difference(name, known, missingCounts).stream())
                .toList();
        if (texts.isEmpty()) {
            return Optional.empty();
        }
        String more = texts.size() > MOST_NAMES ? "; and " + (texts.size() - MOST_NAMES) + " more" : "";
        return Optional.of(texts.stream().limit(MOST_NAMES).collect(Collectors.joining("; ")) + more);
    }

    /** What most nodes have is taken for right. */
    private static Optional<String> difference(
            String name, Map<Node, SortedMap<String, String>> known, boolean missingCounts) {
        Map<String, Long> votes = known.values().stream()
                .filter(has -> has.containsKey(name))
                .collect(Collectors.groupingBy(has -> has.get(name), Collectors.counting()));
        String usual = votes.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .orElseThrow()
                .getKey();
        List<String> parts = new ArrayList<>();
        if (missingCounts) {
            nodes(known, has -> !has.containsKey(name)).ifPresent(nodes -> parts.add("missing at " + nodes));
        }
        nodes(known, has -> has.containsKey(name) && !has.get(name).equals(usual))
                .ifPresent(nodes -> parts.add("another one at " + nodes));
        return parts.isEmpty() ? Optional.empty() : Optional.of("'" + name + "' is " + String.join(", ", parts));
    }

    private static Optional<String> nodes(
            Map<Node, SortedMap<String, String>> known, Function<SortedMap<String, String>, Boolean> which) {
        List<String> labels = known.entrySet().stream()
                .filter(entry -> which.apply(entry.getValue()))
                .map(entry -> entry.getKey().label())
                .sorted(Comparator.naturalOrder())
                .toList();
        String more = labels.size() > MOST_NAMES ? " and " + (labels.size() - MOST_NAMES) + " more" : "";
        return labels.isEmpty()
                ? Optional.empty()
                : Optional.of(labels.stream().limit(MOST_NAMES).collect(Collectors.joining(", ")) + more);
    }
}
