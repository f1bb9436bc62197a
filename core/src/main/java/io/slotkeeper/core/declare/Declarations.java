package io.slotkeeper.core.declare;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.protocol.Belongings;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.DeclarationChanged;
import io.slotkeeper.core.record.RecordType;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.RefusalCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private static final long TIMEOUT_MILLIS = 3000;
    /** Agents tell their node's condition once a second. */
    private static final long AGAIN_MILLIS = 4000;

    /** Whoever has an earlier release for longer declares things by hand. */
    private static final long TAKE_OVER_WITHIN_MILLIS = 60_000;

    private static final int MOST = 500;

    private final LoopContext context;
    private final Map<NodeId, Long> toldNanos = new HashMap<>();
    /** Changed at one node, or found alike at all nodes of an adopted cluster: to be declared for all, one after the other. */
    private final SortedMap<String, String> adopted = new TreeMap<>();
    /** Nodes of an adopted cluster that have yet to say what they have. */
    private List<Node> untold = List.of();

    private long askedNanos;
    private long takeOverUntilNanos;

    public Declarations(LoopContext context) {
        this.context = context;
    }

    private Declared declared() {
        return context.state().maintenance().declared();
    }

    /** Tells nodes that do not have what is declared. */
    public void tick() {
        if (!untold.isEmpty() && context.now().millisSince(askedNanos) >= AGAIN_MILLIS) {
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
        Optional<NodeCondition> condition = conditionOf(node);
        Long told = toldNanos.get(node.id());
        if (condition.isEmpty()
                || condition.get().declaredRevision().isEmpty()
                || (told != null && context.now().millisSince(told) < AGAIN_MILLIS)) {
            return;
        }
        SortedMap<String, String> changed = condition.get().changedByHand();
        boolean current =
                condition.get().declaredRevision().getAsLong() == declared().revision();
        if (current && changed.isEmpty()) {
            return;
        }
        if (current && context.options().policies().foreignChange() == ForeignChangePolicy.ADOPT && mayAdopt(changed)) {
            context.note(
                    Effect.Note.Level.WARNING,
                    "",
                    "CHANGED_BY_HAND",
                    "Somebody has changed " + labels(changed) + " at " + node.label()
                            + " alone. From now on that is declared for all nodes.");
            adopted.putAll(changed);
            toldNanos.put(node.id(), context.now().nanos());
            return;
        }
        if (!changed.isEmpty()) {
            context.note(
                    Effect.Note.Level.WARNING,
                    "",
                    "CHANGED_BY_HAND",
                    "Somebody has changed " + labels(changed) + " at " + node.label()
                            + " alone. It gets what is declared for all nodes again.");
        }
        tell(node, false, outcome -> {});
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
                || !nodes.stream().allMatch(this::keepsDeclarations)) {
            then.accept(Optional.empty());
            return;
        }
        List<Belongings> told = new ArrayList<>();
        int[] left = {nodes.size()};
        for (Node node : nodes) {
            context.send(node, "", 0, new Order.Disclose(), Long.MAX_VALUE, TIMEOUT_MILLIS, outcome -> {
                if (outcome.done()) {
                    told.add(Belongings.ofText(outcome.text()));
                }
                if (--left[0] == 0) {
                    then.accept(
                            told.size() == nodes.size()
                                    ? Optional.of(Agreement.of(told, this::isDeclarable))
                                    : Optional.empty());
                }
            });
        }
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
                            .limit(Math.max(0, MOST - declared().values().size()))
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

    /** Rules with selectors cannot be told apart from their words any more. */
    private boolean isDeclarable(String name, String value) {
        return !(name.startsWith(Declared.USER) && value.contains("("))
                && complaint(name, value).isEmpty();
    }

    /** Nodes are told when all of them are declared: else they would be told to take back those that are not. */
    private void adoptNext() {
        String name = adopted.firstKey();
        Declared next = declared().with(name, Optional.of(adopted.get(name)));
        if (declared().value(name).equals(next.value(name))) {
            adopted.remove(name);
        } else {
            context.propose(new DeclarationChanged(
                    next.revision(), name, next.value(name), context.now().epochMillis()));
        }
    }

    private Optional<NodeCondition> conditionOf(Node node) {
        NodeSight sight = context.sight(node);
        return sight.isUp() ? sight.condition() : Optional.empty();
    }

    /** An agent of the first release could not even read the order. */
    private boolean keepsDeclarations(Node node) {
        return conditionOf(node)
                .filter(condition -> condition.declaredRevision().isPresent())
                .isPresent();
    }

    private void tell(Node node, boolean news, Consumer<CommandOutcome> then) {
        toldNanos.put(node.id(), context.now().nanos());
        context.send(node, "", 0, new Order.Declare(declared(), news), Long.MAX_VALUE, TIMEOUT_MILLIS, then);
    }

    /** Somebody declares something, or ends that. */
    public void requested(long id, MaintenanceRequest.Declare request) {
        if (!context.inCharge()) {
            context.refuse(id, RefusalCode.NOT_IN_CHARGE, "Slotkeeper only observes; adopt the cluster first");
            return;
        }
        if (!context.isReadable(RecordType.DECLARATION_CHANGED)) {
            context.refuse(
                    id,
                    RefusalCode.WRONG_STATE,
                    "some coordinator is of an earlier release, keeps the way back to one, or has not been heard; update them all and end --keep-way-back first");
            return;
        }
        Optional<String> value = valueOf(request);
        Optional<String> complaint = complaint(request, value);
        if (complaint.isPresent()) {
            context.refuse(id, RefusalCode.DECLARATION_REFUSED, complaint.get());
            return;
        }
        if (declared().value(request.name()).equals(value)) {
            done(id, sentence(request.name()) + " is declared so already.");
            return;
        }
        List<Node> up = context.state().nodes().values().stream()
                .filter(node -> context.sight(node).isUp())
                .toList();
        Optional<Node> old =
                up.stream().filter(node -> !keepsDeclarations(node)).findFirst();
        if (up.isEmpty() || old.isPresent()) {
            context.refuse(
                    id,
                    RefusalCode.WRONG_STATE,
                    old.map(node -> "agent " + node.agent()
                                    + " is of an earlier release and could not keep it: update it first. Or it has just started:"
                                    + " try again in a moment")
                            .orElse("no node is up"));
            return;
        }
        // Replicas have the functions of their primary.
        Optional<Node> first = up.stream()
                .filter(node -> !request.name().startsWith(Declared.FUNCTION) || isPrimary(node))
                .findFirst();
        if (first.isEmpty()) {
            context.refuse(id, RefusalCode.WRONG_STATE, "no primary is up");
            return;
        }
        tryAt(first.get(), id, request.name(), value);
    }

    private boolean isPrimary(Node node) {
        return context.state().map().shards().stream()
                .anyMatch(shard -> shard.primary().id().equals(node.id()));
    }

    /** A user that is removed stays named: a node that was away may still have it. */
    private Optional<String> valueOf(MaintenanceRequest.Declare request) {
        if (request.name().startsWith(Declared.SETTING)) {
            return request.value();
        }
        if (request.name().startsWith(Declared.FUNCTION)) {
            return Optional.of(request.value().orElse(""));
        }
        String present = declared().value(request.name()).orElse("");
        return Optional.of(request.value()
                .map(given -> UserRules.merge(present, given, request.keepPasswords()))
                .orElse(""));
    }

    private Optional<String> complaint(MaintenanceRequest.Declare request, Optional<String> value) {
        String name = request.name().substring(request.name().indexOf(':') + 1);
        boolean user = request.name().startsWith(Declared.USER);
        boolean function = request.name().startsWith(Declared.FUNCTION);
        if (!name.matches(function ? "\\w{1,64}" : user ? "[A-Za-z0-9_.@:-]{1,64}" : "[a-z0-9-]{1,64}")) {
            return Optional.of("'" + name + "' is no name of "
                    + (function ? "a library: use letters, digits and _" : user ? "a user" : "a setting")
                    + (function ? "" : ": use letters, digits and -"));
        }
        if (declared().values().size() >= MOST
                && declared().value(request.name()).isEmpty()) {
            return Optional.of(MOST + " users, settings and libraries are declared already; no more can be");
        }
        return request.value().isEmpty() && (user || function)
                ? Optional.empty()
                : complaint(request.name(), value.orElse(""));
    }

    private Optional<String> complaint(String full, String value) {
        String name = full.substring(full.indexOf(':') + 1);
        if (full.startsWith(Declared.USER)) {
            return UserRules.complaint(value);
        }
        if (full.startsWith(Declared.FUNCTION)) {
            return FunctionRules.complaint(name, value, declared());
        }
        return SettingRules.why(name).map(why -> "the setting " + name + " cannot be declared: " + why);
    }

    /** What a server does not take must not be in the log: it would be refused by all, again and again. */
    private void tryAt(Node node, long id, String name, Optional<String> value) {
        Declared next = declared().with(name, value);
        toldNanos.put(node.id(), context.now().nanos());
        context.send(node, "", 0, new Order.Declare(next, true), Long.MAX_VALUE, TIMEOUT_MILLIS, outcome -> {
            if (!outcome.done()) {
                context.refuse(
                        id, RefusalCode.DECLARATION_REFUSED, node.label() + " does not take it: " + outcome.text());
                return;
            }
            context.proposeFor(
                    id,
                    new DeclarationChanged(
                            next.revision(), name, value, context.now().epochMillis()),
                    applied -> applied.rejection()
                            .ifPresentOrElse(
                                    why -> context.refuse(id, RefusalCode.OPERATION_IN_PROGRESS, why.text()),
                                    () -> spread(id, what(name, value), advice(name))));
        });
    }

    private static String what(String name, Optional<String> value) {
        if (value.isEmpty()) {
            return sentence(name) + " is declared no more: nodes keep their value until they restart. Told: ";
        }
        boolean gone = Declared.isRemoved(name, value.get());
        return sentence(name) + (gone ? " is removed from " : " is the same on ");
    }

    private static String advice(String name) {
        return name.equals(Declared.APPEND_ONLY)
                ? " Write the same into the redis.conf of every node: that alone says which file a server reads when it starts."
                : "";
    }

    private void spread(long id, String what, String advice) {
        List<Node> nodes = new ArrayList<>();
        List<String> without = new ArrayList<>();
        for (Node node : context.state().nodes().values()) {
            if (keepsDeclarations(node)) {
                nodes.add(node);
            } else {
                without.add(node.agent());
            }
        }
        if (nodes.isEmpty()) {
            done(id, what + reached(0, without) + advice);
        }
        int[] done = {0, 0};
        for (Node node : nodes) {
            tell(node, true, outcome -> {
                if (outcome.done()) {
                    done[0]++;
                } else {
                    without.add(node.agent());
                }
                if (++done[1] == nodes.size()) {
                    done(id, what + reached(done[0], without) + advice);
                }
            });
        }
    }

    private static String reached(int nodes, List<String> without) {
        String away = without.isEmpty()
                ? ""
                : " Not yet: " + String.join(", ", without) + "; they get it as soon as they answer.";
        return nodes + " nodes." + away;
    }

    private static String sentence(String name) {
        String label = Declared.label(name);
        return Character.toUpperCase(label.charAt(0)) + label.substring(1);
    }

    private void done(long id, String text) {
        context.emit(new Effect.Answer(id, new MaintenanceResult.Done("", Optional.empty(), 0, text)));
    }
}
