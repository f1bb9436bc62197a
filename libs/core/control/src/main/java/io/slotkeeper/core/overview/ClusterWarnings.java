package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.FailoverProblems;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.FeatureGate;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.RecordType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * Warns about per-node configuration that should be the same on all nodes. Neither a promotion nor a slot migration
 * carries this configuration over.
 *
 * <pre>
 * USERS_DIFFER           an ACL user is missing on a node, or has other permissions or passwords there
 * FUNCTIONS_DIFFER       two shards have different versions of a function library
 * DECLARATION_NOT_TAKEN  a node rejects a managed user or setting
 * FAILOVER_CHECK_FAILED  a failover or repair would not work; see {@link FailoverProblems}
 * LEASE_TIMER_REFUSED    a primary does not run the lease timer of a replica's agent
 * CHANGES_WITHHELD       the coordinators' feature level is too low for a change that the leader has decided
 * </pre>
 *
 * <p>This class also records the {@link ServerWarnings}, {@link ImportWarnings}, {@link GroupWarnings}, {@link BackupWarnings} and
 * {@link ProtectionWarnings} in the history. Groups are independent of each other, so nodes are compared only within a {@link WarningScope}.
 */
public final class ClusterWarnings {
    /**
     * How long a warning must last before it is recorded. An operator who changes the nodes one by one needs that time.
     */
    private static final long MIN_DURATION_MILLIS = 1000;

    /** A check examines every node, and delays the control loop meanwhile. */
    private static final long MILLIS_PER_NODE = 20;

    private static final long MAX_INTERVAL_MILLIS = 5000;

    private static final int MAX_NAMES = 5;

    private final LoopContext context;
    private final ProtectionWarnings protectionWarnings;
    private final Map<Subject, TrackedWarning> tracked = new HashMap<>();
    private long lastCheckNanos;

    /** The current text of a warning, when that text first appeared, and whether it is recorded in the history. */
    private record TrackedWarning(String text, long sinceNanos, boolean recorded) {}

    /** Identifies a warning by its code and its group, which is empty for most. */
    private record Subject(String group, String code) {}

    public ClusterWarnings(LoopContext context) {
        this.context = context;
        this.protectionWarnings = new ProtectionWarnings(context);
    }

    /** Records new warnings in the history. */
    public void tick() {
        long intervalMillis =
                Math.clamp(MILLIS_PER_NODE * context.state().nodes().size(), MIN_DURATION_MILLIS, MAX_INTERVAL_MILLIS);
        if (context.now().millisSince(lastCheckNanos) < intervalMillis) {
            return;
        }
        lastCheckNanos = context.now().nanos();
        Map<Subject, String> current = new LinkedHashMap<>();
        warnings().forEach(found -> current.put(new Subject("", found.code()), found.text()));
        for (Shard shard : context.state().map().shards()) {
            groupFindings(shard).forEach(found -> current.put(new Subject(shard.id(), found.code()), found.text()));
        }
        tracked.keySet().retainAll(current.keySet());
        current.forEach(this::track);
    }

    private void track(Subject subject, String text) {
        TrackedWarning before = tracked.get(subject);
        if (before == null || !before.text.equals(text)) {
            tracked.put(subject, new TrackedWarning(text, context.now().nanos(), false));
        } else if (!before.recorded && context.now().millisSince(before.sinceNanos) >= MIN_DURATION_MILLIS) {
            tracked.put(subject, new TrackedWarning(text, before.sinceNanos, true));
            context.recordEvent(Effect.ReportEvent.Level.WARNING, subject.group(), subject.code(), text);
        }
    }

    /** Returns the problems that make a group unhealthy, in addition to the findings of the analysis table. */
    Stream<ShardStatus.Finding> groupFindings(Shard shard) {
        if (!shard.isStandalone()) {
            return Stream.empty();
        }
        GroupWarnings warnings = new GroupWarnings(context);
        return Stream.concat(warnings.foreignSentinels(shard).stream(), warnings.unconfirmedPrimary(shard).stream());
    }

    /** Returns the current warnings, one for each code. */
    List<ShardStatus.Finding> warnings() {
        Map<String, String> texts = new LinkedHashMap<>();
        Stream.of(
                        WarningScope.all(context.state())
                                .flatMap(scope -> warnings(scope).map(scope::label)),
                        new GroupWarnings(context).current(),
                        protectionWarnings.current(),
                        new BackupWarnings(context).current(),
                        withheldChanges().stream())
                .flatMap(Function.identity())
                .forEach(found -> texts.merge(found.code(), found.text(), (first, second) -> first + " " + second));
        return texts.entrySet().stream()
                .map(entry -> new ShardStatus.Finding(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** A new leader needs a moment to hear from all coordinators. */
    private Optional<ShardStatus.Finding> withheldChanges() {
        List<RecordType> types = context.features().withheld();
        return types.isEmpty() || !context.leader() || context.millisInRole() < MIN_DURATION_MILLIS
                ? Optional.empty()
                : Optional.of(new ShardStatus.Finding(
                        "CHANGES_WITHHELD",
                        "The leader cannot commit "
                                + types.stream().map(RecordType::name).collect(Collectors.joining(", ")) + ", because "
                                + FeatureGate.REMEDY + "."));
    }

    private Stream<ShardStatus.Finding> warnings(WarningScope scope) {
        // Fast path: this runs twice a second, and the nodes almost always agree.
        Stream<ShardStatus.Finding> configWarnings = context.heartbeats().areLocalConfigsEqual()
                ? Stream.empty()
                : Stream.of(users(scope), functions(scope), refused(scope)).flatMap(Optional::stream);
        return Stream.of(
                        configWarnings,
                        failoverProblems(scope),
                        refusedTimers(scope),
                        new ServerWarnings(context, scope).current(),
                        new ImportWarnings(context, scope).current())
                .flatMap(Function.identity());
    }

    private Stream<ShardStatus.Finding> failoverProblems(WarningScope scope) {
        return new FailoverProblems(scope.shards().stream()
                        .flatMap(Shard::nodes)
                        .map(context::observed)
                        .toList())
                .all().stream()
                        .map(problem -> new ShardStatus.Finding(
                                "FAILOVER_CHECK_FAILED",
                                Character.toUpperCase(problem.charAt(0)) + problem.substring(1) + "."));
    }

    private Stream<ShardStatus.Finding> refusedTimers(WarningScope scope) {
        return scope.shards().stream()
                .map(context::view)
                .filter(view -> view.primary().isUpAs(NodeRole.PRIMARY)
                        && !context.eligibility().canStopWithoutAgent(view))
                .flatMap(view -> view.replicas().stream()
                        .flatMap(replica -> replica.timer().stream())
                        .filter(timer -> !timer.problem().isEmpty())
                        .limit(1)
                        .map(timer -> new ShardStatus.Finding(
                                "LEASE_TIMER_REFUSED",
                                "Primary " + view.primary().name()
                                        + " would not be replaced if its host were lost, because it refuses the lease timer: "
                                        + timer.problem() + ".")))
                .limit(MAX_NAMES);
    }

    private Optional<ShardStatus.Finding> users(WarningScope scope) {
        boolean allReportRules = scope.nodes().stream()
                .flatMap(node -> context.observed(node).condition().stream())
                .allMatch(condition ->
                        condition.userRules().isPresent() || condition.users().isEmpty());
        return compare(scope.nodes().stream(), allReportRules ? NodeCondition::userRules : NodeCondition::users, true)
                .map(
                        names -> new ShardStatus.Finding(
                                "USERS_DIFFER",
                                "ACL users differ between nodes: " + names
                                        + ". Clients of these users may be rejected after a "
                                        + (scope.group().isPresent()
                                                ? "failover or switchover."
                                                : "failover, switchover or slot migration.")
                                        + " Set them on all nodes with `slotkeeper users set`, or use the same aclfile everywhere."));
    }

    /**
     * Compares only primaries with slots. An empty shard receives the libraries with its first slots, and replicas
     * replicate them.
     */
    private Optional<ShardStatus.Finding> functions(WarningScope scope) {
        return compare(
                        scope.shards().stream()
                                .filter(shard -> !shard.slots().isEmpty())
                                .map(Shard::primary),
                        NodeCondition::libraries,
                        false)
                .map(names -> new ShardStatus.Finding(
                        "FUNCTIONS_DIFFER",
                        "Shards have different versions of a function library: " + names
                                + ". A new shard could get either version."
                                + " Load the correct one on all shards with `slotkeeper functions set`."));
    }

    private Optional<ShardStatus.Finding> refused(WarningScope scope) {
        String texts = scope.nodes().stream()
                .map(context::observed)
                .filter(ObservedNode::isUp)
                .flatMap(observed -> observed
                        .condition()
                        .map(NodeCondition::refusedDeclarations)
                        .filter(text -> !text.isEmpty())
                        .map(text -> observed.node().label() + ": " + text)
                        .stream())
                .limit(MAX_NAMES)
                .collect(Collectors.joining("; "));
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new ShardStatus.Finding(
                                "DECLARATION_NOT_TAKEN",
                                "Some nodes reject managed users, settings or functions: " + texts
                                        + ". Use values that all servers accept, or run the same server version on all nodes."));
    }

    private Optional<String> compare(
            Stream<Node> nodes,
            Function<NodeCondition, Optional<SortedMap<String, String>>> kind,
            boolean reportMissing) {
        List<Map.Entry<Node, SortedMap<String, String>>> reported = nodes.map(context::observed)
                .filter(ObservedNode::isUp)
                .flatMap(observed ->
                        observed.condition().flatMap(kind).map(entries -> Map.entry(observed.node(), entries)).stream())
                .toList();
        if (reported.stream()
                .allMatch(node -> node.getValue().equals(reported.get(0).getValue()))) {
            return Optional.empty();
        }
        Map<Node, SortedMap<String, String>> known =
                reported.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        SortedSet<String> names = new TreeSet<>();
        known.values().forEach(entries -> names.addAll(entries.keySet()));
        List<String> texts = names.stream()
                .flatMap(name -> difference(name, known, reportMissing).stream())
                .toList();
        if (texts.isEmpty()) {
            return Optional.empty();
        }
        String more = texts.size() > MAX_NAMES ? "; and " + (texts.size() - MAX_NAMES) + " more" : "";
        return Optional.of(texts.stream().limit(MAX_NAMES).collect(Collectors.joining("; ")) + more);
    }

    /** Describes how one entry differs between the nodes. The most common value is assumed to be correct. */
    private static Optional<String> difference(
            String name, Map<Node, SortedMap<String, String>> known, boolean reportMissing) {
        Map<String, Long> votes = known.values().stream()
                .filter(entries -> entries.containsKey(name))
                .collect(Collectors.groupingBy(entries -> entries.get(name), Collectors.counting()));
        String mostCommon = votes.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .orElseThrow()
                .getKey();
        List<String> parts = new ArrayList<>();
        if (reportMissing) {
            nodes(known, entries -> !entries.containsKey(name)).ifPresent(nodes -> parts.add("missing on " + nodes));
        }
        nodes(known, entries -> entries.containsKey(name) && !entries.get(name).equals(mostCommon))
                .ifPresent(nodes -> parts.add("different on " + nodes));
        return parts.isEmpty() ? Optional.empty() : Optional.of("'" + name + "' is " + String.join(", ", parts));
    }

    private static Optional<String> nodes(
            Map<Node, SortedMap<String, String>> known, Function<SortedMap<String, String>, Boolean> filter) {
        List<String> labels = known.entrySet().stream()
                .filter(entry -> filter.apply(entry.getValue()))
                .map(entry -> entry.getKey().label())
                .sorted(Comparator.naturalOrder())
                .toList();
        String more = labels.size() > MAX_NAMES ? " and " + (labels.size() - MAX_NAMES) + " more" : "";
        return labels.isEmpty()
                ? Optional.empty()
                : Optional.of(labels.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) + more);
    }
}
