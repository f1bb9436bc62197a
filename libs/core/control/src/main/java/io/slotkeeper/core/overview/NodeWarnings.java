package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.FailoverProblems;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.VersionSkew;
import io.slotkeeper.core.map.Names;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.plan.NaturalOrder;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.UnfinishedImport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about the nodes of a cluster, or of one group. Groups are independent of each other, so their nodes are not compared. Neither a
 * promotion nor a slot migration carries a node's own configuration over.
 *
 * <pre>
 * USERS_DIFFER           an ACL user is missing on a node, or has other permissions or passwords there
 * FUNCTIONS_DIFFER       two shards have different versions of a function library
 * DECLARATION_NOT_TAKEN  a node rejects a managed user or setting
 * FAILOVER_CHECK_FAILED  a failover or repair would not work; see {@link FailoverProblems}
 * LEASE_TIMER_REFUSED    a primary does not run the lease timer of a replica's agent
 * BOOT_GUARD_MISSING     a managed node would restart without the boot guard
 * MIXED_VERSIONS         the nodes run different products or versions
 * IMPORT_RUNNING         an import into this cluster has not reached its cutover yet
 * IMPORT_INCOMPLETE      an import into this cluster stopped before its cutover
 * CUT_OVER_FENCE         this cluster was the source of an import, and nodes still have the cutover fence
 * </pre>
 *
 * @param nodes the nodes of the shards; in a cluster, also the spares
 * @param warnings receives the code and the text of each warning
 */
record NodeWarnings(
        ClusterModel cluster, Collection<Shard> shards, List<ObservedNode> nodes, BiConsumer<String, String> warnings) {
    private static final int MAX_NAMES = 5;

    /** Checks the cluster, or each group. The warnings of a group begin with its name. */
    static void check(ClusterModel cluster, BiConsumer<String, String> warnings) {
        SlotMap map = cluster.state().map();
        if (map.isStandalone()) {
            for (Shard group : map.shards()) {
                BiConsumer<String, String> named = (code, text) -> warnings.accept(code, group.id() + ": " + text);
                new NodeWarnings(
                                cluster,
                                List.of(group),
                                group.nodes().map(cluster::observed).toList(),
                                named)
                        .checkAll();
            }
        } else {
            List<ObservedNode> nodes = cluster.state().nodes().values().stream()
                    .filter(node -> !node.isStandalone())
                    .map(cluster::observed)
                    .toList();
            new NodeWarnings(cluster, map.shards(), nodes, warnings).checkAll();
        }
    }

    private void checkAll() {
        // Fast path: this runs twice a second, and the nodes almost always agree.
        if (!cluster.heartbeats().areLocalConfigsEqual()) {
            checkUsers();
            checkFunctions();
            checkDeclarations();
        }
        List<ObservedNode> members =
                shards.stream().flatMap(Shard::nodes).map(cluster::observed).toList();
        new FailoverProblems(members)
                .all()
                .forEach(problem -> warnings.accept("FAILOVER_CHECK_FAILED", Names.capitalized(problem) + "."));
        checkTimers();
        if (!cluster.heartbeats().haveSameReleaseAndBootGuard()) {
            List<ObservedNode> sorted = views().flatMap(ShardView::nodes)
                    .sorted(Comparator.comparing(node -> node.node().agent(), NaturalOrder.INSTANCE))
                    .toList();
            checkBootGuards(sorted);
            checkVersions(sorted);
        }
        shards.stream()
                .flatMap(shard ->
                        cluster.observed(shard.primary()).condition().flatMap(NodeCondition::unfinishedImport).stream())
                .findFirst()
                .ifPresent(this::onImport);
        checkCutoverFence();
    }

    private boolean isGroup() {
        return cluster.state().map().isStandalone();
    }

    private String noun() {
        return isGroup() ? "group" : "cluster";
    }

    private Stream<ShardView> views() {
        return shards.stream().map(cluster::view);
    }

    private void checkUsers() {
        boolean allReportRules = nodes.stream()
                .flatMap(node -> node.condition().stream())
                .allMatch(condition ->
                        condition.userRules().isPresent() || condition.users().isEmpty());
        String events = isGroup() ? "failover or switchover." : "failover, switchover or slot migration.";
        compare(nodes.stream(), allReportRules ? NodeCondition::userRules : NodeCondition::users, true)
                .map(names -> "ACL users differ between nodes: " + names
                        + ". Clients of these users may be rejected after a " + events
                        + " Set them on all nodes with `slotkeeper users set`, or use the same aclfile everywhere.")
                .ifPresent(text -> warnings.accept("USERS_DIFFER", text));
    }

    /** Compares only primaries with slots. An empty shard receives the libraries with its first slots, and replicas replicate them. */
    private void checkFunctions() {
        Stream<Node> primaries =
                shards.stream().filter(shard -> !shard.slots().isEmpty()).map(Shard::primary);
        compare(primaries.map(cluster::observed), NodeCondition::libraries, false)
                .map(names -> "Shards have different versions of a function library: " + names
                        + ". A new shard could get either version."
                        + " Load the correct one on all shards with `slotkeeper functions set`.")
                .ifPresent(text -> warnings.accept("FUNCTIONS_DIFFER", text));
    }

    private void checkDeclarations() {
        String texts = nodes.stream()
                .filter(ObservedNode::isUp)
                .flatMap(node -> node
                        .condition()
                        .map(NodeCondition::refusedDeclarations)
                        .filter(text -> !text.isEmpty())
                        .map(text -> node.node().label() + ": " + text)
                        .stream())
                .limit(MAX_NAMES)
                .collect(Collectors.joining("; "));
        if (!texts.isEmpty()) {
            warnings.accept(
                    "DECLARATION_NOT_TAKEN",
                    "Some nodes reject managed users, settings or functions: " + texts
                            + ". Use values that all servers accept, or run the same server version on all nodes.");
        }
    }

    private void checkTimers() {
        views().filter(view -> view.primary().isUpAs(NodeRole.PRIMARY)
                        && !cluster.eligibility().canStopWithoutAgent(view))
                .flatMap(view -> view.replicas().stream()
                        .flatMap(replica -> replica.timer().stream())
                        .filter(timer -> !timer.problem().isEmpty())
                        .limit(1)
                        .map(timer -> "Primary " + view.primary().name()
                                + " would not be replaced if its host were lost, because it refuses the lease timer: "
                                + timer.problem() + "."))
                .limit(MAX_NAMES)
                .forEach(text -> warnings.accept("LEASE_TIMER_REFUSED", text));
    }

    private void checkBootGuards(List<ObservedNode> members) {
        List<ObservedNode> unguarded = members.stream()
                .filter(node -> node.bootGuard() == BootGuard.MISSING)
                .toList();
        if (!unguarded.isEmpty() && shards.stream().allMatch(cluster::isManaging)) {
            warnings.accept(
                    "BOOT_GUARD_MISSING",
                    names(unguarded)
                            + " would restart without the boot guard, and could then accept writes on stale data or overwrite replicas."
                            + " To prevent that, "
                            + BootGuard.remedy(ownRequiredReplicas(unguarded.getFirst()), isGroup()) + ".");
        }
    }

    /** Returns the operator's own {@code min-replicas-to-write}, which the boot guard must preserve. Returns 0 under strict write safety, where the leader sets that value. */
    private int ownRequiredReplicas(ObservedNode node) {
        String shard = cluster.state().map().shardOf(node.id()).map(Shard::id).orElse("");
        return cluster.state().writeRules().requiredReplicas(shard).isPresent() ? 0 : requiredReplicas(node);
    }

    private static int requiredReplicas(ObservedNode node) {
        return node.reportedState()
                .map(state -> state.replicaRequirement().required())
                .orElse(0);
    }

    private void checkVersions(List<ObservedNode> members) {
        Map<String, List<ObservedNode>> byRelease = members.stream()
                .filter(node -> node.release().isPresent())
                .collect(Collectors.groupingBy(
                        node -> node.release().orElseThrow().toString(), TreeMap::new, Collectors.toList()));
        if (byRelease.size() < 2) {
            return;
        }
        String releases = byRelease.entrySet().stream()
                .map(group -> group.getKey() + " on " + names(group.getValue()))
                .collect(Collectors.joining("; "));
        String risks = views().map(view -> VersionSkew.warning(view, view.primary()))
                .filter(text -> !text.isEmpty())
                .limit(MAX_NAMES)
                .collect(Collectors.joining());
        String advice =
                " Upgrade the replicas of a " + ShardNames.noun(cluster.state().map()) + " before its primary.";
        warnings.accept(
                "MIXED_VERSIONS",
                "The nodes run different server versions: " + releases + "." + (risks.isEmpty() ? advice : risks));
    }

    private static String names(List<ObservedNode> nodes) {
        return Names.firstFew(nodes.stream().map(ObservedNode::name).toList(), MAX_NAMES);
    }

    private void onImport(UnfinishedImport found) {
        String subject = found.source().isEmpty() ? "An import" : "An import from " + found.source();
        if (found.running()) {
            warnings.accept(
                    "IMPORT_RUNNING", subject + " is running. Do not write to this " + noun() + " before its cutover.");
        } else {
            warnings.accept(
                    "IMPORT_INCOMPLETE",
                    subject + " has stopped before its cutover, so keys may be missing or outdated. Continue it"
                            + " with `slotkeeper import --resume`, or delete the key " + UnfinishedImport.KEY
                            + " to keep the data as it is.");
        }
    }

    private void checkCutoverFence() {
        labels(nodes.stream()
                        .filter(node -> node.isUp() && requiredReplicas(node) == FenceValue.CUT_OVER)
                        .map(ObservedNode::node))
                .map(fenced -> "An import has cut over from this " + noun() + " and fenced " + fenced + " ("
                        + FenceValue.SETTING + " " + FenceValue.CUT_OVER + "). To roll back, run CONFIG SET "
                        + FenceValue.SETTING + " 0 on each of these nodes, replicas included.")
                .ifPresent(text -> warnings.accept("CUT_OVER_FENCE", text));
    }

    private static Optional<String> compare(
            Stream<ObservedNode> nodes,
            Function<NodeCondition, Optional<SortedMap<String, String>>> kind,
            boolean reportMissing) {
        Map<Node, Map<String, String>> known = new HashMap<>();
        nodes.filter(ObservedNode::isUp)
                .forEach(node -> node.condition().flatMap(kind).ifPresent(entries -> known.put(node.node(), entries)));
        if (Set.copyOf(known.values()).size() <= 1) {
            return Optional.empty();
        }
        SortedSet<String> names = new TreeSet<>();
        known.values().forEach(entries -> names.addAll(entries.keySet()));
        List<String> texts = names.stream()
                .flatMap(name -> difference(name, known, reportMissing).stream())
                .toList();
        String more = texts.size() > MAX_NAMES ? "; and " + (texts.size() - MAX_NAMES) + " more" : "";
        return texts.stream()
                .limit(MAX_NAMES)
                .reduce((one, other) -> one + "; " + other)
                .map(listed -> listed + more);
    }

    /** Describes how one entry differs between the nodes. The most common value is assumed to be correct. */
    private static Optional<String> difference(
            String name, Map<Node, Map<String, String>> known, boolean reportMissing) {
        Map<Boolean, List<Node>> has = known.keySet().stream()
                .collect(Collectors.partitioningBy(node -> known.get(node).containsKey(name)));
        Function<Node, String> value = node -> known.get(node).get(name);
        Map<String, Long> votes = has.get(true).stream().collect(Collectors.groupingBy(value, Collectors.counting()));
        String mostCommon = Collections.max(
                votes.keySet(), Comparator.<String, Long>comparing(votes::get).thenComparing(text -> text));
        List<String> parts = new ArrayList<>();
        if (reportMissing) {
            labels(has.get(false).stream()).ifPresent(nodes -> parts.add("missing on " + nodes));
        }
        labels(has.get(true).stream().filter(node -> !value.apply(node).equals(mostCommon)))
                .ifPresent(nodes -> parts.add("different on " + nodes));
        return parts.isEmpty() ? Optional.empty() : Optional.of("'" + name + "' is " + String.join(", ", parts));
    }

    private static Optional<String> labels(Stream<Node> nodes) {
        List<String> labels = nodes.map(Node::label).sorted().toList();
        return labels.isEmpty() ? Optional.empty() : Optional.of(Names.firstFew(labels, MAX_NAMES));
    }
}
