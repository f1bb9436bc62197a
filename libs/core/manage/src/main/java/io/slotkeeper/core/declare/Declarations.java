package io.slotkeeper.core.declare;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.raftlog.DeclarationChanged;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.settings.AclRules;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Keeps the managed ACL users, settings and function libraries identical on all nodes of a cluster, or of
 * a group. An entry applies to one group, or to all that have no entry of that name.
 *
 * <pre>
 * event                          action
 * the operator changes an entry  try it on one node, commit it, and send it to all nodes at once
 * a node has an older revision   send the current one; the node has joined or was down, or its
 *                                agent has restarted
 * a node was changed manually    record a warning and revert the node; or, by policy, apply the
 *                                change to all nodes
 * a limit was raised manually    apply it to all nodes, because a revert would bring back the
 *                                outage or the evictions that the operator has ended
 * a cluster is adopted           manage what is identical on all its nodes
 * </pre>
 *
 * <p>An agent that has received the configuration applies it to every later process of its node by itself, before that
 * process accepts writes.
 */
public final class Declarations {
    /**
     * How long after an adoption to keep querying the nodes. If an earlier release runs for longer, the operator has to
     * add the entries manually.
     */
    private static final long ADOPTION_TIMEOUT_MILLIS = 60_000;

    private final LoopContext context;
    private final DeclarationAgents agents;

    /**
     * The entries that are waiting to become managed, one at a time. They were changed on one node, or are identical on
     * all nodes of an adopted cluster.
     */
    private final SortedMap<String, String> adopted = new TreeMap<>();
    /** The nodes of an adopted cluster, until all of them have reported their configuration. */
    private List<Node> awaitedNodes = List.of();

    private long queriedNanos;
    private long adoptionDeadlineNanos;

    public Declarations(LoopContext context) {
        this.context = context;
        this.agents = new DeclarationAgents(context);
    }

    private Declared declared() {
        return context.state().declared();
    }

    /** Updates the nodes that differ from the managed configuration. */
    public void tick() {
        if (!awaitedNodes.isEmpty() && context.now().millisSince(queriedNanos) >= DeclarationAgents.RETRY_MILLIS) {
            if (context.now().nanos() - adoptionDeadlineNanos < 0) {
                queryNodes();
            } else {
                awaitedNodes = List.of();
            }
        }
        if ((declared().revision() > 0 || !adopted.isEmpty()) && context.isManaging()) {
            if (!adopted.isEmpty()) {
                adoptNext();
                return;
            }
            agents.managed().forEach(this::reconcile);
        }
    }

    private void reconcile(Node node) {
        Optional<NodeCondition> condition = agents.conditionOf(node);
        if (condition.isEmpty() || condition.get().declaredRevision().isEmpty() || agents.wasJustHandled(node)) {
            return;
        }
        Declared managed = agents.declared(agents.groupOf(node));
        SortedMap<String, String> changed = new TreeMap<>(condition.get().manualChanges());
        boolean current = condition.get().declaredRevision().getAsLong() == managed.revision();
        if (!current) {
            // These changes have been adopted since the node's last update.
            changed.entrySet().removeAll(managed.values().entrySet());
        }
        if (current && changed.isEmpty()) {
            return;
        }
        SortedMap<String, String> raised = SettingRules.raisedLimits(changed, managed);
        if (!raised.isEmpty()) {
            adopt(node, raised);
        } else if (current
                && context.options().policies().foreignChange() == ForeignChangePolicy.ADOPT
                && mayAdopt(changed)) {
            agents.markHandled(node);
            adoptIfSafe(node, changed);
        } else {
            revert(node, changed, "");
        }
    }

    /**
     * Adopts a manual change unless it is unsafe. A memory setting that was mistyped on one node must not empty all
     * other nodes.
     */
    private void adoptIfSafe(Node node, SortedMap<String, String> changed) {
        SortedMap<String, String> entries = entriesOf(node, changed);
        List<Node> queried = entries.keySet().stream()
                .filter(MemoryRules::isMemorySetting)
                .flatMap(name -> agents.up(name).stream())
                .filter(agents::supportsDeclarations)
                .distinct()
                .toList();
        long revision = declared().revision();
        NodeInventory.collect(context, queried, answers -> {
            if (!context.isManaging() || declared().revision() != revision) {
                return;
            }
            Optional<String> risk = entries.entrySet().stream()
                    .flatMap(each -> MemoryRules.risk(
                            each.getKey(), each.getValue(), context.state(), agents.managed(each.getKey()), answers)
                            .stream())
                    .findFirst();
            if (risk.isPresent()) {
                revert(node, changed, " The change is not adopted: " + risk.get() + ".");
            } else {
                adopt(node, changed);
            }
        });
    }

    private void adopt(Node node, SortedMap<String, String> changed) {
        recordManualChange(node, changed, "Slotkeeper adopts the change and applies it to all nodes.");
        adopted.putAll(entriesOf(node, changed));
    }

    /** A change to a member of a group applies only to that group. */
    private SortedMap<String, String> entriesOf(Node node, SortedMap<String, String> changed) {
        SortedMap<String, String> entries = new TreeMap<>();
        Optional<String> group = agents.groupOf(node);
        changed.forEach((name, value) ->
                entries.put(group.map(own -> Declared.inGroup(own, name)).orElse(name), value));
        return entries;
    }

    private void revert(Node node, SortedMap<String, String> changed, String reason) {
        if (!changed.isEmpty()) {
            recordManualChange(node, changed, "Slotkeeper restores the managed configuration on that node." + reason);
        }
        agents.send(node, declared(), false, outcome -> {});
    }

    private void recordManualChange(Node node, SortedMap<String, String> changed, String consequence) {
        context.recordEvent(
                Effect.ReportEvent.Level.WARNING,
                "",
                "CHANGED_BY_HAND",
                "Found a manual change to " + labels(changed) + " on " + node.label() + ". " + consequence);
    }

    /**
     * Finds the unmanaged configuration that is identical on the nodes.
     *
     * @param callback receives empty if that cannot be determined now: a node does not respond, or its agent has just started
     */
    public void findCommonConfig(Collection<Node> nodes, Consumer<Optional<CommonNodeConfig>> callback) {
        if (nodes.isEmpty() || !nodes.stream().allMatch(agents::supportsDeclarations)) {

            callback.accept(Optional.empty());
            return;
        }
        NodeInventory.collect(
                context,
                nodes,
                answers -> callback.accept(Optional.of(answers.values())
                        .filter(all -> all.size() == nodes.size())
                        .map(all -> CommonNodeConfig.of(
                                all.stream().map(NodeInventory::config).toList(), this::isDeclarable))));
    }

    /**
     * Starts managing what is identical on the nodes of a newly adopted cluster, as soon as all of them have reported
     * it.
     */
    public void takeOver(Collection<Node> nodes) {
        awaitedNodes = List.copyOf(nodes);
        adoptionDeadlineNanos = context.now().nanos() + ADOPTION_TIMEOUT_MILLIS * 1_000_000;
        queryNodes();
    }

    private void queryNodes() {
        queriedNanos = context.now().nanos();
        findCommonConfig(
                awaitedNodes,
                agreement -> agreement.ifPresent(found -> {
                    awaitedNodes = List.of();
                    found.identical().entrySet().stream()
                            .limit(Math.max(
                                    0,
                                    DeclarationRules.MAX_DECLARATIONS
                                            - declared().values().size()))
                            .forEach(each -> adopted.put(each.getKey(), each.getValue()));
                }));
    }

    private static String labels(SortedMap<String, String> changed) {
        return changed.keySet().stream().map(Declared::label).collect(Collectors.joining(", "));
    }

    private boolean mayAdopt(SortedMap<String, String> changed) {
        return changed.entrySet().stream()
                .allMatch(each -> Declared.isRemoved(each.getKey(), each.getValue())
                        || isDeclarable(each.getKey(), each.getValue()));
    }

    private boolean isDeclarable(String name, String value) {
        return (!name.startsWith(Declared.USER) || AclRules.isReplayable(value))
                && DeclarationRules.valueError(name, value, declared()).isEmpty();
    }

    /**
     * Commits the next adopted entry. Nodes are updated only after the last one, or they would revert the entries that
     * are not committed yet.
     */
    private void adoptNext() {
        String name = adopted.firstKey();
        String value = Declared.withoutGroup(name).startsWith(Declared.USER)
                ? AclRules.portable(adopted.get(name))
                : adopted.get(name);
        Declared next = declared().with(name, Optional.of(value));
        if (declared().value(name).equals(next.value(name))) {
            adopted.remove(name);
        } else {
            context.propose(new DeclarationChanged(
                    next.revision(), name, next.value(name), context.now().epochMillis()));
        }
    }

    /**
     * Checks whether the managed memory settings would make an observed group evict keys or refuse writes once it is
     * adopted.
     *
     * @param callback receives the risk as a clause with its remedy, or empty if there is none
     */
    public void findMemoryRisk(Shard group, Consumer<Optional<String>> callback) {
        Declared declared = agents.declared(Optional.of(group.id()));
        boolean hasMemorySettings = declared.values().keySet().stream().anyMatch(MemoryRules::isMemorySetting);
        NodeInventory.collect(
                context,
                hasMemorySettings ? List.of(group.primary()) : List.of(),
                answers -> callback.accept(MemoryRules.riskOfAll(declared, group.primary(), answers)
                        .map(risk -> "the managed settings apply to every managed group, and " + risk
                                + "; change them with `slotkeeper settings set` or `reset` first")));
    }

    /** Handles a request to set a managed entry, or to stop managing it. */
    public void onRequest(Responder responder, MaintenanceRequest.Declare request) {
        new DeclarationRequest(context, agents, responder, request).run();
    }
}
