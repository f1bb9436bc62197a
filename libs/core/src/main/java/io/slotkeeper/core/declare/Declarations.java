package io.slotkeeper.core.declare;

import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.record.DeclarationChanged;
import io.slotkeeper.core.record.RecordType;
import io.slotkeeper.core.request.MaintenanceRequest;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has ACL users, settings and functions the same on all nodes, as people have declared them.
 *
 * <pre>
 * somebody declares one        one node tries it; what it takes is committed, and all others are told at once
 * a node has an older state    it is told: it has joined, was away, or its agent has started
 * a node was changed by hand   that is noted, and the node is told again; or, by policy, all nodes get it
 * a cluster is adopted         what all of its nodes have alike is declared
 * </pre>
 *
 * <p>An agent that was told sees to every later process of its node by itself, before that accepts writes.
 */
public final class Declarations {
    /** Whoever has an earlier release for longer declares things by hand. */
    private static final long TAKE_OVER_WITHIN_MILLIS = 60_000;

    private final LoopContext context;
    private final DeclarationAgents agents;
    private final DeclarationRequests requests;
    /** Changed at one node, or found alike at all nodes of an adopted cluster: to be declared for all, one after the other. */
    private final SortedMap<String, String> adopted = new TreeMap<>();
    /** Nodes of an adopted cluster that have yet to say what they have. */
    private List<Node> untold = List.of();

    private long askedNanos;
    private long takeOverUntilNanos;

    public Declarations(LoopContext context) {
        this.context = context;
        this.agents = new DeclarationAgents(context);
        this.requests = new DeclarationRequests(context, agents);
    }

    private Declared declared() {
        return context.state().maintenance().declared();
    }

    /** Tells nodes that do not have what is declared. */
    public void tick() {
        if (!untold.isEmpty() && context.now().millisSince(askedNanos) >= DeclarationAgents.RETRY_MILLIS) {
            if (context.now().nanos() - takeOverUntilNanos < 0) {
                askAgain();
            } else {
                untold = List.of();
            }
        }
        if ((declared().revision() > 0 || !adopted.isEmpty()) && context.inCharge()) {
            if (!adopted.isEmpty()) {
                adoptNext();
                return;
            }
            List.copyOf(context.state().nodes().values()).forEach(this::attendTo);
        }
    }

    private void attendTo(Node node) {
        Optional<NodeCondition> condition = agents.conditionOf(node);
        if (condition.isEmpty() || condition.get().declaredRevision().isEmpty() || agents.wasJustHandled(node)) {
            return;
        }
        SortedMap<String, String> changed = condition.get().changedByHand();
        boolean current =
                condition.get().declaredRevision().getAsLong() == declared().revision();
        if (current && changed.isEmpty()) {
            return;
        }
        if (current && context.options().policies().foreignChange() == ForeignChangePolicy.ADOPT && mayAdopt(changed)) {
            agents.markHandled(node);
            adoptIfSafe(node, changed);
        } else {
            revert(node, changed, "");
        }
    }

    /** A memory setting that was mistyped at one node must not empty all the others. */
    private void adoptIfSafe(Node node, SortedMap<String, String> changed) {
        List<Node> queried = changed.keySet().stream().anyMatch(MemoryRules::concerns)
                ? agents.up().stream().filter(agents::keepsDeclarations).toList()
                : List.of();
        long revision = declared().revision();
        NodeInventory.collect(context, queried, answers -> {
            if (!context.inCharge() || declared().revision() != revision) {
                return;
            }
            Optional<String> risk = changed.entrySet().stream()
                    .flatMap(
                            each -> MemoryRules.risk(each.getKey(), each.getValue(), context.state(), answers).stream())
                    .findFirst();
            if (risk.isPresent()) {
                revert(node, changed, " The change is not adopted: " + risk.get() + ".");
            } else {
                noteChange(node, changed, "From now on that is declared for all nodes.");
                adopted.putAll(changed);
            }
        });
    }

    private void revert(Node node, SortedMap<String, String> changed, String reason) {
        if (!changed.isEmpty()) {
            noteChange(node, changed, "It gets what is declared for all nodes again." + reason);
        }
        agents.send(node, declared(), false, outcome -> {});
    }

    private void noteChange(Node node, SortedMap<String, String> changed, String consequence) {
        context.note(
                Effect.Note.Level.WARNING,
                "",
                "CHANGED_BY_HAND",
                "Somebody has changed " + labels(changed) + " at " + node.label() + " alone. " + consequence);
    }

    /**
     * Finds out what nodes have alike without its being declared.
     *
     * @param then gets nothing when it cannot be found out now: some node does not answer, or an agent or a coordinator is of an earlier
     *     release, or has not yet said that it is not
     */
    public void agree(Collection<Node> nodes, Consumer<Optional<Agreement>> then) {
        if (nodes.isEmpty()
                || !context.isReadable(RecordType.DECLARATION_CHANGED)
                || !nodes.stream().allMatch(agents::keepsDeclarations)) {
            then.accept(Optional.empty());
            return;
        }
        NodeInventory.collect(
                context,
                nodes,
                answers -> then.accept(Optional.of(answers.values())
                        .filter(all -> all.size() == nodes.size())
                        .map(all -> Agreement.of(
                                all.stream().map(NodeInventory::belongings).toList(), this::isDeclarable))));
    }

    /** Declares what the nodes of a cluster that was just adopted have alike, as soon as all of them can tell. */
    public void takeOver(Collection<Node> nodes) {
        untold = List.copyOf(nodes);
        takeOverUntilNanos = context.now().nanos() + TAKE_OVER_WITHIN_MILLIS * 1_000_000;
        askAgain();
    }

    private void askAgain() {
        askedNanos = context.now().nanos();
        agree(
                untold,
                agreement -> agreement.ifPresent(found -> {
                    untold = List.of();
                    found.alike().entrySet().stream()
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
                && DeclarationRules.valueComplaint(name, value, declared()).isEmpty();
    }

    /** Nodes are told when all of them are declared: else they would be told to take back those that are not. */
    private void adoptNext() {
        String name = adopted.firstKey();
        String value = name.startsWith(Declared.USER) ? AclRules.portable(adopted.get(name)) : adopted.get(name);
        Declared next = declared().with(name, Optional.of(value));
        if (declared().value(name).equals(next.value(name))) {
            adopted.remove(name);
        } else {
            context.propose(new DeclarationChanged(
                    next.revision(), name, next.value(name), context.now().epochMillis()));
        }
    }

    /** Handles a request to declare something, or to end a declaration. */
    public void requested(long id, MaintenanceRequest.Declare request) {
        requests.requested(id, request);
    }
}
