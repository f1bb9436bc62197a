package io.slotkeeper.core.declare;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Names;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.raftlog.DeclarationChanged;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.settings.AclRules;
import io.slotkeeper.core.settings.SettingParts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Handles one request to change a managed user, setting or function library.
 *
 * <ol>
 *   <li>Query the nodes, if the decision depends on them; see {@link #rulesOnNodes} and {@link MemoryRules}.
 *   <li>Validate the resulting value with {@link DeclarationRules}. A dry run ends here, after a server has checked the
 *       syntax of a user's rules.
 *   <li>Apply the value on one node, so that a value which the server rejects never enters the log.
 *   <li>Commit the value, and send it to all nodes.
 * </ol>
 */
final class DeclarationRequest {
    private static final String ACTION = "change users, settings or functions";
    private static final String FULL_DEFINITION_ADVICE =
            "specify both its rules and its password (--rules and --password-file), without --overlap";

    private final LoopContext context;
    private final DeclarationAgents agents;
    private final Responder responder;
    private final MaintenanceRequest.Declare request;

    /** The name of the entry without its group. The request has the name with the group. */
    private final String name;

    private final Optional<String> group;

    /** The nodes of the entry that were up when the request arrived. */
    private final List<Node> up;

    private Map<NodeId, NodeInventory> answers = Map.of();

    DeclarationRequest(
            LoopContext context, DeclarationAgents agents, Responder responder, MaintenanceRequest.Declare request) {
        this.context = context;
        this.agents = agents;
        this.responder = responder;
        this.request = request;
        this.name = Declared.withoutGroup(request.name());
        this.group = Declared.groupOf(request.name());
        this.up = agents.up(request.name());
    }

    private Declared all() {
        return context.state().declared();
    }

    private Declared declared() {
        return agents.declared(group);
    }

    void run() {
        checkManaged();
        DeclarationRules.nameError(name, declared())
                .or(this::groupSettingError)
                .or(this::inheritedLimit)
                .ifPresent(DeclarationRequest::refuse);
        boolean needsNodes = isUndeclaredUser()
                || (request.dryRun() && setsUser())
                || (needsMemoryCheck() && !declared().value(name).equals(request.value()));
        if (!needsNodes) {
            decide();
            return;
        }
        checkAgents();
        NodeInventory.collect(
                context,
                up,
                collected -> responder.attempt(() -> {
                    answers = collected;
                    checkManaged();
                    decide();
                }));
    }

    private void checkManaged() {
        NotManaging.check(context, ACTION);
        SlotMap map = context.state().map();
        if (group.isPresent()) {
            Shard shard = map.shard(group.get())
                    .filter(Shard::isStandalone)
                    .orElseThrow(() -> new RefusedException(
                            RefusalCode.UNKNOWN_SHARD,
                            "there is no group '" + group.get() + "'; see `slotkeeper status`"));
            NotManaging.check(context, shard, ACTION);
        } else if (map.isStandalone() && map.shards().stream().noneMatch(context::isManaging)) {
            NotManaging.check(context, map.shards().iterator().next(), ACTION);
        }
    }

    private Optional<String> groupSettingError() {
        if (!context.state().map().isStandalone()
                || !name.startsWith(Declared.SETTING)
                || request.value().isEmpty()) {
            return Optional.empty();
        }
        return SettingRules.refusalReasonInGroups(name.substring(Declared.SETTING.length()))
                .map(reason -> "the " + Declared.label(name) + " cannot be managed: " + reason);
    }

    /** A group that loses its own memory setting would get the common one without a check of its data. */
    private Optional<String> inheritedLimit() {
        return all().value(name)
                .filter(common -> group.isPresent() && request.value().isEmpty() && MemoryRules.isMemorySetting(name))
                .filter(common -> !declared().value(name).equals(Optional.of(common)))
                .map(common -> "the group would get the value of all groups, " + common
                        + ", which might make it evict keys; set that value for the group first");
    }

    private void checkAgents() {
        if (up.isEmpty()) {
            boolean groups = new GroupMembership(context).isGroupMode();
            throw new RefusedException(
                    RefusalCode.WRONG_STATE, groups ? "no node of a managed group is up" : "no node is up");
        }
        for (Node node : up) {
            if (!agents.supportsDeclarations(node)) {
                throw new RefusedException(
                        RefusalCode.WRONG_STATE, "agent " + node.agent() + " has just started; try again in a moment");
            }
        }
    }

    private boolean setsUser() {
        return name.startsWith(Declared.USER) && request.value().isPresent();
    }

    private boolean isUndeclaredUser() {
        return setsUser()
                && declared().value(name).isEmpty()
                && !UserRules.resets(request.value().orElseThrow());
    }

    private boolean needsMemoryCheck() {
        return MemoryRules.isMemorySetting(name) && request.value().isPresent() && !request.force();
    }

    private void decide() {
        String current =
                isUndeclaredUser() ? rulesOnNodes() : declared().value(name).orElse("");
        Optional<String> value = valueAfter(current);
        if (setsUser() && request.keepPasswords() && UserRules.endsNopass(current, value.orElseThrow())) {
            refuse(
                    Declared.label(name) + " accepts any password (nopass), which cannot stay valid"
                            + " together with a new password; give the applications the password first, then set it without --overlap");
        }
        if (request.value().isPresent() || name.startsWith(Declared.SETTING)) {
            DeclarationRules.valueError(name, value.orElse(""), declared()).ifPresent(DeclarationRequest::refuse);
        }
        if (all().value(request.name()).equals(value)) {
            done(name, " is already managed with this value. Nothing was changed.");
            return;
        }
        checkAgents();
        if (needsMemoryCheck()) {
            List<Node> nodes = agents.managed(request.name());
            MemoryRules.risk(request.name(), request.value().orElseThrow(), context.state(), nodes, answers)
                    .ifPresent(risk -> refuse(risk + ". To set it anyway, use `slotkeeper settings set` with --force"));
        }
        proceed(value);
    }

    /** Returns the new value. A removed user or library keeps an empty entry, because a node that was down may still have it. */
    private Optional<String> valueAfter(String current) {
        if (name.startsWith(Declared.SETTING)) {
            return request.value().map(given -> SettingParts.merge(name, current, given));
        }
        String given = request.value().orElse("");
        return Optional.of(setsUser() ? UserRules.merge(current, given, request.keepPasswords()) : given);
    }

    /**
     * Returns the rules of a user that is not managed yet, but that the nodes may already have; empty for a new user. Whatever the request
     * omits is taken from the nodes, so the request must lead to the same user on all of them.
     */
    private String rulesOnNodes() {
        boolean replaces = !request.keepPasswords()
                && UserRules.hasPasswordsAndPermissions(request.value().orElseThrow());
        String label = Declared.label(name);
        // Agents never report the default user.
        if (!replaces && name.equals(Declared.USER + "default")) {
            refuse("the user 'default' cannot be managed if the agents log in with it; if they do not, "
                    + FULL_DEFINITION_ADVICE);
        }
        for (Node node : up) {
            NodeInventory answer = answers.get(node.id());
            if (answer == null) {
                throw new RefusedException(
                        RefusalCode.WRONG_STATE,
                        node.label() + " did not report whether it already has " + label + "; try again");
            }
            if (!replaces && !answer.listsUsers()) {
                refuse(node.label() + " refuses ACL LIST, so its " + label + " is unknown; " + FULL_DEFINITION_ADVICE);
            }
        }
        Node first = up.getFirst();
        Optional<String> expected = valueAfter(rulesAt(first)).map(AclRules::ordered);
        for (Node other : up) {
            if (!valueAfter(rulesAt(other)).map(AclRules::ordered).equals(expected)) {
                refuse("the nodes disagree about " + label + ", which is not managed yet: " + difference(first, other)
                        + ". To replace it on all nodes, " + FULL_DEFINITION_ADVICE
                        + ", and start the rules with on or off");
            }
        }
        return rulesAt(first);
    }

    private String difference(Node one, Node other) {
        if (rulesAt(one).isEmpty()) {
            return other.label() + " has it and " + one.label() + " does not";
        }
        return rulesAt(other).isEmpty()
                ? one.label() + " has it and " + other.label() + " does not"
                : "it differs between " + one.label() + " and " + other.label();
    }

    private String rulesAt(Node node) {
        return answers.get(node.id()).user(name);
    }

    private void proceed(Optional<String> value) {
        // Functions are loaded on a primary, and reach its replicas by replication.
        Node first = up.stream()
                .filter(node ->
                        !name.startsWith(Declared.FUNCTION) || context.state().isPrimary(node.id()))
                .findFirst()
                .orElseThrow(() -> new RefusedException(RefusalCode.WRONG_STATE, "no primary is up"));
        if (!request.dryRun()) {
            tryAt(first, value);
        } else if (setsUser()) {
            checkUser(value.orElseThrow());
        } else {
            done(name, " passes the checks. Nothing was changed.");
        }
    }

    private void checkUser(String rules) {
        Node node = up.stream()
                .filter(each -> answers.containsKey(each.id()))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.WRONG_STATE, "no agent can validate the user, because none responds"));
        AgentCommand check = new AgentCommand.CheckUser(name.substring(Declared.USER.length()), rules);
        context.ask(node, check, DeclarationAgents.TIMEOUT_MILLIS, outcome -> {
            if (outcome.done()) {
                done(name, " passes the checks. Nothing was changed.");
            } else if (outcome.stats().containsKey(AgentCommand.CheckUser.AGENT_USER)) {
                responder.refuse(RefusalCode.AGENT_USER, outcome.text());
            } else {
                onRejected(node, outcome);
            }
        });
    }

    /** Applies the value on one node, and commits it if that succeeds. A rejected value in the log would fail on every node, again and again. */
    private void tryAt(Node node, Optional<String> value) {
        Declared next = all().with(request.name(), value);
        agents.send(node, next, true, outcome -> {
            if (outcome.done()) {
                long now = context.now().epochMillis();
                responder.commit(
                        new DeclarationChanged(next.revision(), request.name(), value, now), () -> distribute(value));
            } else {
                onRejected(node, outcome);
            }
        });
    }

    private void onRejected(Node node, CommandOutcome outcome) {
        responder.refuse(
                RefusalCode.DECLARATION_REFUSED,
                node.label() + " rejected the change: " + AclRules.redact(outcome.text()));
    }

    private void distribute(Optional<String> value) {
        List<Node> nodes = new ArrayList<>();
        List<String> pending = new ArrayList<>();
        for (Node node : agents.managed(request.name())) {
            if (agents.supportsDeclarations(node)) {
                nodes.add(node);
            } else {
                pending.add(node.agent());
            }
        }
        int total = nodes.size() + pending.size();
        Set<Node> awaited = new HashSet<>(nodes);
        if (nodes.isEmpty()) {
            onDistributed(value, 0, pending);
        }
        nodes.forEach(node -> agents.send(node, all(), true, outcome -> {
            if (!outcome.done()) {
                pending.add(node.agent());
            }
            awaited.remove(node);
            if (awaited.isEmpty()) {
                onDistributed(value, total - pending.size(), pending);
            }
        }));
    }

    private void onDistributed(Optional<String> value, int nodes, List<String> pending) {
        String effect = value.map(given -> Declared.isRemoved(name, given) ? " is removed from " : " is applied on ")
                .orElse(" is no longer managed. Each node keeps its current value until it restarts. Notified ");
        String later = pending.isEmpty()
                ? ""
                : " Pending: " + String.join(", ", pending) + "; they receive the change as soon as they respond.";
        done(request.name(), effect + nodes + " nodes." + later + advice(value));
    }

    private String advice(Optional<String> value) {
        if (name.startsWith(Declared.SETTING) && !value.equals(request.value())) {
            return " The managed value is now '" + value.orElseThrow() + "'.";
        }
        return name.equals(Declared.APPEND_ONLY)
                ? " Also set it in the redis.conf of every node: only that file decides whether a server loads its AOF or its RDB at startup."
                : "";
    }

    private static void refuse(String text) {
        throw new RefusedException(RefusalCode.DECLARATION_REFUSED, text);
    }

    private void done(String subject, String predicate) {
        String text = Names.capitalized(Declared.label(subject)) + predicate;
        responder.answer(new MaintenanceResult.Done("", Optional.empty(), 0, text));
    }
}
