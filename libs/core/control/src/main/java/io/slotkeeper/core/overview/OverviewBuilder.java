package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ConfirmationCheck;
import io.slotkeeper.core.diagnosis.SavedWrites;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.drill.Drills;
import io.slotkeeper.core.maintenance.Pauses;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.raftlog.ManagementMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the {@link ClusterOverview} that the status command, the dashboard and the APIs show. */
public record OverviewBuilder(
        ClusterModel context, Pauses pauses, OperationProgressTracker operation, ClusterWarnings clusterWarnings)
        implements Drills.Health {
    /** A replica with more lag than this is catching up: the writes between two heartbeats cannot explain it. */
    private static final long MAX_LAG_BYTES = 16 << 20;

    public ClusterOverview overview() {
        List<NodeStatus> nodes = new NodeStatusBuilder(context).nodes();
        List<ShardStatus> shards =
                context.state().map().shards().stream().map(this::shard).toList();
        List<ShardStatus.Finding> warnings = context.state().initialized() ? clusterWarnings.warnings() : List.of();
        Summary summary = summary(nodes, shards, warnings);
        List<ClusterOverview.Pause> paused = new ArrayList<>();
        context.state()
                .maintenance()
                .pauses()
                .forEach((shard, pause) ->
                        paused.add(new ClusterOverview.Pause(shard, pauses.leftMillis(shard), pause.reason())));
        // Lost writes are no warning, because the shards are healthy.
        String text = summary.text
                + extendedLeaseNotice(shards)
                + (paused.isEmpty() ? "" : " Automatic failovers and repairs are paused for maintenance.")
                + unreviewedWritesNotice()
                + smallBacklogNotice();
        return new ClusterOverview(
                summary.ready, summary.phase, text, nodes, shards, paused, operation.progress(), warnings);
    }

    private record Summary(boolean ready, String phase, String text) {}

    private Summary summary(List<NodeStatus> nodes, List<ShardStatus> shards, List<ShardStatus.Finding> warnings) {
        SlotMap map = context.state().map();
        if (!context.state().initialized()) {
            return new Summary(false, "electing", "Waiting for a leader.");
        }
        Stream<String> alerts =
                Stream.concat(warnings.stream().map(ShardStatus.Finding::text), stuckOperation().stream());
        boolean serving = !shards.isEmpty()
                && shards.stream().allMatch(status -> status.refusal().isEmpty());
        if (new GroupMembership(context).isGroupMode()) {
            GroupSummary groups = new GroupSummary(context);
            List<String> problems = shards.stream()
                    .filter(status -> status.shard().state() != ShardState.FORMING)
                    .flatMap(status -> problems(status).stream())
                    .toList();
            String text =
                    join(problems.isEmpty() ? groups.allServing() : problems.stream(), groups.notices(nodes), alerts);
            return new Summary(serving, groups.phase(problems.isEmpty()), text);
        }
        if (map.shards().isEmpty()) {
            return context.options().adopt() || Formation.hasExistingCluster(context)
                    ? new Summary(false, "waiting", waitingText(nodes))
                    : new Summary(false, "gathering", gatheringText(nodes));
        }
        boolean forming = map.shards().stream()
                .anyMatch(s -> s.state() == ShardState.FORMING && !s.slots().isEmpty());
        return forming || !map.coversAllSlots()
                ? new Summary(false, "forming", forming())
                : summaryOfCluster(shards, serving, alerts);
    }

    private Summary summaryOfCluster(List<ShardStatus> shards, boolean serving, Stream<String> alerts) {
        Optional<String> misled = context.movedPrimaries().misledNodes().stream()
                .findFirst()
                .map(node -> node.label() + " still redirects clients to the former address of a primary.");
        List<String> problems = Stream.concat(
                        shards.stream().flatMap(status -> problems(status).stream()), misled.stream())
                .toList();
        boolean ready = serving && misled.isEmpty();
        String text = problems.isEmpty()
                ? join(Stream.of(allServing(shards.size())), alerts, incompleteShards())
                : join(problems.stream(), alerts, Stream.empty());
        ManagementMode mode = context.management().mode();
        if (context.isSuperseded() && mode == ManagementMode.IN_CHARGE) {
            String notice =
                    "Another coordinator group has taken over the nodes, and the agents now follow that group. ";
            return new Summary(ready, ManagementMode.OBSERVING.label(), notice + text);
        }
        return context.isManaging()
                ? new Summary(ready, problems.isEmpty() ? "active" : "degraded", text)
                : new Summary(ready, mode.label(), "Slotkeeper is " + mode.displayName() + ". " + text);
    }

    private static String join(Stream<String> first, Stream<String> second, Stream<String> third) {
        return Stream.concat(first, Stream.concat(second, third)).collect(Collectors.joining(" "));
    }

    /**
     * Describes the problems of a shard and their remedies. The reason why a failover is blocked comes before the
     * findings that call for it. If all nodes are down, only that is reported.
     */
    private List<String> problems(ShardStatus status) {
        String id = status.shard().id();
        Optional<String> lost = status.findings().stream()
                .filter(finding -> finding.code().equals(AnalysisCode.SHARD_LOST.name()))
                .map(ShardStatus.Finding::text)
                .findFirst();
        if (lost.isPresent()) {
            return List.of(id + ": " + lost.get());
        }
        if (status.shard().state() == ShardState.LOST && status.shard().slots().isEmpty()) {
            return List.of(id
                    + ": The shard is lost, and its slots were reassigned without their keys. Remove it with `slotkeeper remove-shard "
                    + id + "`.");
        }
        Optional<String> blockedReason =
                status.shard().state() == ShardState.ACTIVE ? context.failoverBlocker(id) : Optional.empty();
        List<String> texts = new ArrayList<>(blockedReason.stream().toList());
        status.findings().stream()
                .map(ShardStatus.Finding::text)
                .filter(text ->
                        blockedReason.filter(reason -> reason.startsWith(text)).isEmpty())
                .forEach(texts::add);
        boolean explained = blockedReason.isPresent()
                || status.findings().stream().anyMatch(finding -> finding.code().startsWith("PRIMARY_"));
        if (!explained || !context.sendsCommands() || !status.shard().state().isManaged()) {
            status.refusal().filter(refusal -> !texts.contains(refusal)).ifPresent(refusal -> texts.add(0, refusal));
        }
        return texts.stream().map(text -> id + ": " + text).toList();
    }

    /**
     * Describes an operation that has paused itself. It stays paused until the operator acts, and blocks all queued
     * operations.
     */
    private Optional<String> stuckOperation() {
        return context.state()
                .operations()
                .current()
                .filter(operation -> operation.state() == OperationState.PAUSED
                        && MoveProblem.isProblem(operation.status().code()))
                .map(operation -> "Operation " + operation.id() + " is paused: "
                        + operation.status().text());
    }

    /** Describes the shards that have no slots or no replica, unless an operation in progress may fix that. */
    private Stream<String> incompleteShards() {
        boolean busy = context.state().operations().current().isPresent();
        return context.state().map().shards().stream()
                .filter(shard -> !busy && shard.state() == ShardState.ACTIVE)
                .flatMap(shard -> shard.slots().isEmpty() ? Stream.of(withoutSlots(shard)) : withoutReplica(shard));
    }

    private static String withoutSlots(Shard shard) {
        return "Shard " + shard.id()
                + " has no slots. Give it some with `slotkeeper rebalance`, or remove it with `slotkeeper"
                + " remove-shard " + shard.id() + "`.";
    }

    private Stream<String> withoutReplica(Shard shard) {
        boolean wanted = context.state().settings().orElseThrow().replicas() > 0;
        if (!wanted || !shard.replicas().isEmpty()) {
            return Stream.empty();
        }
        boolean spare = context.state().nodes().values().stream()
                .anyMatch(node -> !context.state().isMember(node.id()) && Formation.isFresh(context.observed(node)));
        return Stream.of("Shard " + shard.id() + " has no replica, so it becomes unavailable if "
                + shard.primary().label() + " fails. "
                + (spare ? "Add one" : "Start a new node and its agent, then add it") + " with `slotkeeper add-replica "
                + shard.id() + "`.");
    }

    /** Describes the shards whose leases, and therefore failover times, are longer than configured. */
    private String extendedLeaseNotice(List<ShardStatus> shards) {
        long configuredMillis = context.options().leases().leaseMillis();
        List<ShardStatus> extended = shards.stream()
                .filter(shard -> shard.leaseMillis() > configuredMillis)
                .toList();
        return extended.stream()
                .max(Comparator.comparingLong(ShardStatus::failoverDelayMillis))
                .map(longest -> " Leases were extended, so a primary on an unreachable host is replaced after up to "
                        + longest.failoverDelayMillis()
                        + " ms (" + (extended.size() == 1 ? "1 lease" : extended.size() + " leases")
                        + "). Either renewals arrive late and the agents need more CPU, or a host has many servers.")
                .orElse("");
    }

    /** Returns the first health problem as a clause, or empty if the cluster is healthy. */
    @Override
    public Optional<String> firstProblem() {
        ClusterOverview overview = overview();
        if (!overview.ready() || !overview.phase().equals("active")) {
            return Optional.of("this cluster is " + overview.phase() + ": " + overview.text());
        }
        if (!overview.pauses().isEmpty()) {
            return Optional.of("automatic failovers are paused for maintenance; resume them first");
        }
        return firstProblem(overview.nodes().stream(), context.state().map().shards());
    }

    /** Returns the first health problem of these groups as a clause, or empty if they are healthy. */
    @Override
    public Optional<String> firstProblem(List<Shard> groups) {
        for (Shard group : groups) {
            List<String> problems = problems(shard(group));
            if (!problems.isEmpty()) {
                return Optional.of("there is a problem in group " + problems.get(0));
            }
            if (context.state().maintenance().isPaused(group.id())) {
                return Optional.of("automatic failovers of group " + group.id() + " are paused; resume them first");
            }
        }
        Stream<NodeStatus> members = new NodeStatusBuilder(context)
                .nodes().stream()
                        .filter(node ->
                                groups.stream().anyMatch(group -> node.shard().equals(Optional.of(group.id()))));
        return firstProblem(members, groups);
    }

    private Optional<String> firstProblem(Stream<NodeStatus> nodes, Collection<Shard> shards) {
        return nodes.flatMap(node -> nodeProblem(node).stream())
                .findFirst()
                .or(() -> laggingReplica(shards))
                .or(() -> blockedFailover(shards));
    }

    /** Finds a shard that has healthy replicas, but would not fail over to them. */
    private Optional<String> blockedFailover(Collection<Shard> shards) {
        return shards.stream()
                .map(shard -> new FailoverReadiness(context, context.view(shard)))
                .flatMap(readiness -> readiness.onlyStandbys().or(readiness::wouldWait).stream())
                .map(warning -> "an automatic failover is not possible: " + warning)
                .findFirst();
    }

    /**
     * Finds a replica that is far behind. After a full sync, the link is up before the replica has received the writes
     * made during the sync.
     */
    private Optional<String> laggingReplica(Collection<Shard> shards) {
        return shards.stream()
                .map(context::view)
                .filter(view -> view.maxLagBytes() > MAX_LAG_BYTES)
                .map(view -> "a replica of " + ShardNames.of(view.shard()) + " is " + view.maxLagBytes()
                        + " bytes behind; wait until it has caught up")
                .findFirst();
    }

    private static Optional<String> nodeProblem(NodeStatus node) {
        if (!node.note().isEmpty()) {
            return Optional.of("node " + node.agent() + ": " + node.note());
        }
        boolean inSync = !node.role().equals("replica")
                || node.reportedState().map(ReportedNodeState::linkUp).orElse(false);
        return inSync ? Optional.empty() : Optional.of("replica " + node.agent() + " is not in sync with its primary");
    }

    private String waitingText(List<NodeStatus> nodes) {
        return "Agents are running on " + nodes.size() + " nodes"
                + (Formation.hasExistingCluster(context) ? ", which already form a cluster with data" : "")
                + ". Run `slotkeeper adopt` to manage the cluster, or" + " `slotkeeper observe` to only monitor it.";
    }

    private String gatheringText(List<NodeStatus> nodes) {
        ClusterSettings settings = context.state().settings().orElseThrow();
        int wanted = settings.nodes();
        long usable = nodes.stream()
                .filter(n -> context.options().policies().grouping().admits(settings, n.agent()))
                .filter(n -> n.node().isPresent() && n.process() == ProcessState.UP && n.problem() == NodeProblem.NONE)
                .filter(n -> BootGuardCheck.ofNewNode(context.observed(n.node().get()))
                        .isEmpty())
                .count();
        String problems = nodes.stream()
                        .filter(n -> !n.note().isEmpty())
                        .map(n -> " " + n.agent() + ": " + n.note())
                        .collect(Collectors.joining())
                + BootGuardCheck.ofNewNodes(context.state().nodes().values().stream()
                                .map(context::observed)
                                .toList())
                        .map(problem -> " Node " + problem + ".")
                        .orElse("");
        return usable + " of " + wanted + " nodes are available; " + Math.max(0, wanted - usable)
                + " more are needed to form "
                + settings.shards() + " shards." + problems;
    }

    private String forming() {
        long formed = context.state().map().shards().stream()
                .filter(s -> s.state() != ShardState.FORMING)
                .count();
        return formed + " of " + context.state().map().shards().size() + " shards are formed.";
    }

    private ShardStatus shard(Shard shard) {
        ShardView view = context.view(shard);
        Optional<String> refusal = context.servingRefusal(shard);
        Optional<String> unconfirmed = refusal.isEmpty() && mustConfirmWrites(shard)
                ? ConfirmationCheck.obstacle(
                        view, context.state().map().acksOf(shard), context.observedWrites(view.primary()))
                : Optional.empty();
        List<ShardStatus.Finding> findings = Stream.of(
                        unconfirmed.map(text -> new ShardStatus.Finding(ConfirmationCheck.CODE, text)).stream(),
                        ShardAnalyzer.forStatus(view).stream()
                                .map(f -> new ShardStatus.Finding(f.code().name(), f.text())),
                        clusterWarnings.groupFindings(shard))
                .flatMap(Function.identity())
                .toList();
        Optional<TimerStatus> timer = context.eligibility()
                .timerHolders(view)
                .flatMap(holder -> holder.timer().stream())
                .min(Comparator.comparingLong(TimerStatus::expiryMillis));
        return new ShardStatus(
                shard,
                findings,
                refusal.or(() -> unconfirmed),
                view.maxLagBytes(),
                timer.map(TimerStatus::millis).orElse(context.options().leaseMillis()),
                timer.map(TimerStatus::expiryMillis).orElse(-1L),
                SavedWrites.recordedProcesses(view));
    }

    /** A shard that is meant to have no replica has a warning instead, because it could never be ready. */
    private boolean mustConfirmWrites(Shard shard) {
        return context.options().policies().writeSafety() == WriteSafety.CONFIRMED
                && context.isManaging(shard)
                && !shard.slots().isEmpty()
                && (!shard.replicas().isEmpty()
                        || context.options().desiredSize().replicas() > 0);
    }

    private static String allServing(int shards) {
        return shards == 1 ? "The shard is serving clients." : "All " + shards + " shards are serving clients.";
    }

    private String unreviewedWritesNotice() {
        List<LostWrites> open = context.lostWrites().keySet().stream()
                .filter(saved -> !saved.reviewed())
                .toList();
        return open.isEmpty()
                ? ""
                : " " + open.get(open.size() - 1).describe() + " See `slotkeeper lost-writes list`"
                        + (open.size() > 1 ? " for all " + open.size() + " unreviewed records." : ".");
    }

    private String smallBacklogNotice() {
        OptionalInt megabytes = context.state().map().shards().stream()
                .filter(shard -> !shard.replicas().isEmpty() && context.isManaging(shard))
                .flatMap(shard -> context.view(shard).primary().condition().stream())
                .filter(NodeCondition::savesLostWrites)
                .flatMapToInt(condition -> condition.advisedBacklogMegabytes().stream())
                .max();
        return megabytes.isEmpty()
                ? ""
                : " At this write rate, the backlog is too small to save the writes that a failover loses. Run `slotkeeper settings set"
                        + " repl-backlog-size " + megabytes.getAsInt() + "mb`.";
    }
}
