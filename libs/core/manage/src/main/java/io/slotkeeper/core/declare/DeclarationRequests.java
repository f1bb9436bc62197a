package io.slotkeeper.core.declare;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.raftlog.DeclarationChanged;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.settings.AclRules;
import io.slotkeeper.core.settings.SettingParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles one request to change a managed user, setting or function library.
 *
 * <ol>
 *   <li>Query the nodes, if the decision depends on them; see {@link UndeclaredUser} and {@link MemoryRules}.
 *   <li>Validate the resulting value with {@link DeclarationRules}. A dry run ends here, after a server has checked the
 *       syntax of a user's rules.
 *   <li>Apply the value on one node, so that a value which the server rejects never enters the log.
 *   <li>Commit the value, and send it to all nodes.
 * </ol>
 */
final class DeclarationRequests {
    private final LoopContext context;
    private final DeclarationAgents agents;

    /** The name of the entry with its group, if it has one. The request has the name without the group. */
    private final String entry;

    private final Optional<String> group;

    DeclarationRequests(LoopContext context, DeclarationAgents agents, String entry) {
        this.entry = entry;
        this.group = Declared.groupOf(entry);
        this.context = context;
        this.agents = agents;
    }

    private Declared all() {
        return context.state().declared();
    }

    private Declared declared() {
        return agents.declared(group);
    }

    void onRequest(long id, MaintenanceRequest.Declare request) {
        Optional<Result.Refused> refusal = clusterRefusal()
                .or(() -> DeclarationRules.nameError(request.name(), declared()).map(DeclarationRequests::refused))
                .or(() -> groupSettingError(request)
                        .or(() -> inheritedLimit(request))
                        .map(DeclarationRequests::refused));
        if (refusal.isPresent()) {
            refuse(id, refusal.get());
            return;
        }
        List<Node> up = agents.up(entry);
        boolean needsNodes = isUndeclaredUser(request)
                || (request.dryRun() && setsUser(request))
                || (needsMemoryCheck(request)
                        && !declared().value(request.name()).equals(request.value()));
        if (!needsNodes) {
            decide(id, request, up, Map.of());
            return;
        }
        agentRefusal(up)
                .ifPresentOrElse(
                        reason -> refuse(id, reason),
                        () -> NodeInventory.collect(
                                context,
                                up,
                                answers -> clusterRefusal()
                                        .ifPresentOrElse(
                                                reason -> refuse(id, reason), () -> decide(id, request, up, answers))));
    }

    private Optional<Result.Refused> clusterRefusal() {
        if (!context.isManaging()) {
            return Optional.of(new Result.Refused(
                    RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, "change users, settings or functions")));
        }
        SlotMap map = context.state().map();
        if (group.isPresent()) {
            return groupRefusal(map, group.get());
        }
        if (map.isStandalone() && map.shards().stream().noneMatch(context::isManaging)) {
            return Optional.of(new Result.Refused(
                    RefusalCode.NOT_IN_CHARGE,
                    NotManaging.refusal(
                            context, map.shards().iterator().next(), "change users, settings or functions")));
        }
        return Optional.empty();
    }

    private Optional<Result.Refused> groupRefusal(SlotMap map, String name) {
        Optional<Shard> shard = map.shard(name).filter(Shard::isStandalone);
        if (shard.isEmpty()) {
            return Optional.of(new Result.Refused(
                    RefusalCode.UNKNOWN_SHARD, "there is no group '" + name + "'; see `slotkeeper status`"));
        }
        if (!context.isManaging(shard.get())) {
            return Optional.of(new Result.Refused(
                    RefusalCode.NOT_IN_CHARGE,
                    NotManaging.refusal(context, shard.get(), "change users, settings or functions")));
        }
        return Optional.empty();
    }

    private Optional<String> groupSettingError(MaintenanceRequest.Declare request) {
        if (!context.state().map().isStandalone()
                || !request.name().startsWith(Declared.SETTING)
                || request.value().isEmpty()) {
            return Optional.empty();
        }
        return SettingRules.refusalReasonInGroups(request.name().substring(Declared.SETTING.length()))
                .map(reason -> "the " + Declared.label(request.name()) + " cannot be managed: " + reason);
    }

    /** A group that loses its own memory setting would get the common one without a check of its data. */
    private Optional<String> inheritedLimit(MaintenanceRequest.Declare request) {
        return all().value(request.name())
                .filter(common -> group.isPresent() && request.value().isEmpty() && MemoryRules.isMemorySetting(entry))
                .filter(common -> !declared().value(request.name()).equals(Optional.of(common)))
                .map(common -> "the group would get the value of all groups, " + common
                        + ", which might make it evict keys; set that value for the group first");
    }

    private Optional<Result.Refused> agentRefusal(List<Node> up) {
        if (up.isEmpty()) {
            return Optional.of(new Result.Refused(
                    RefusalCode.WRONG_STATE,
                    new GroupMembership(context).isGroupMode() ? "no node of a managed group is up" : "no node is up"));
        }
        return up.stream()
                .filter(node -> !agents.supportsDeclarations(node))
                .findFirst()
                .map(node -> new Result.Refused(
                        RefusalCode.WRONG_STATE, "agent " + node.agent() + " has just started; try again in a moment"));
    }

    private static boolean setsUser(MaintenanceRequest.Declare request) {
        return request.name().startsWith(Declared.USER) && request.value().isPresent();
    }

    private boolean isUndeclaredUser(MaintenanceRequest.Declare request) {
        return setsUser(request)
                && declared().value(request.name()).isEmpty()
                && !UserRules.resets(request.value().orElseThrow());
    }

    private static boolean needsMemoryCheck(MaintenanceRequest.Declare request) {
        return MemoryRules.isMemorySetting(request.name()) && request.value().isPresent() && !request.force();
    }

    private void decide(
            long id, MaintenanceRequest.Declare request, List<Node> up, Map<NodeId, NodeInventory> answers) {
        String name = request.name();
        String current = declared().value(name).orElse("");
        if (isUndeclaredUser(request)) {
            UndeclaredUser user = new UndeclaredUser(request, up, answers);
            Optional<Result.Refused> refusal = user.refusal();
            if (refusal.isPresent()) {
                refuse(id, refusal.get());
                return;
            }
            current = user.currentRules();
        }
        Optional<String> value = valueOf(request, current);
        Optional<String> validationError = validationError(request, current, value);
        if (validationError.isPresent()) {
            refuse(id, refused(validationError.get()));
        } else if (all().value(entry).equals(value)) {
            done(id, capitalizedLabel(name) + " is already managed with this value. Nothing was changed.");
        } else {
            agentRefusal(up)
                    .or(() -> memoryRefusal(request, answers))
                    .ifPresentOrElse(reason -> refuse(id, reason), () -> proceed(id, request, value, up, answers));
        }
    }

    /**
     * Returns the new value. A removed user or library keeps an empty entry, because a node that was down may still
     * have it.
     */
    private static Optional<String> valueOf(MaintenanceRequest.Declare request, String current) {
        if (request.name().startsWith(Declared.SETTING)) {
            return request.value().map(given -> SettingParts.merge(request.name(), current, given));
        }
        return Optional.of(request.value()
                .map(given -> setsUser(request) ? UserRules.merge(current, given, request.keepPasswords()) : given)
                .orElse(""));
    }

    private Optional<String> validationError(
            MaintenanceRequest.Declare request, String current, Optional<String> value) {
        if (request.value().isEmpty() && !request.name().startsWith(Declared.SETTING)) {
            return Optional.empty();
        }
        if (setsUser(request) && request.keepPasswords() && UserRules.endsNopass(current, value.orElseThrow())) {
            return Optional.of(
                    Declared.label(request.name()) + " accepts any password (nopass), which cannot stay valid"
                            + " together with a new password; give the applications the password first, then set it without --overlap");
        }
        return DeclarationRules.valueError(request.name(), value.orElse(""), declared());
    }

    private Optional<Result.Refused> memoryRefusal(
            MaintenanceRequest.Declare request, Map<NodeId, NodeInventory> answers) {
        if (!needsMemoryCheck(request)) {
            return Optional.empty();
        }
        return MemoryRules.risk(entry, request.value().orElseThrow(), context.state(), agents.managed(entry), answers)
                .map(risk -> refused(risk + ". To set it anyway, use `slotkeeper settings set` with --force"));
    }

    private void proceed(
            long id,
            MaintenanceRequest.Declare request,
            Optional<String> value,
            List<Node> up,
            Map<NodeId, NodeInventory> answers) {
        String name = request.name();
        // Functions are loaded on a primary, and reach its replicas by replication.
        Optional<Node> first = up.stream()
                .filter(node -> !name.startsWith(Declared.FUNCTION) || isPrimary(node))
                .findFirst();
        if (first.isEmpty()) {
            context.refuse(id, RefusalCode.WRONG_STATE, "no primary is up");
        } else if (!request.dryRun()) {
            tryAt(first.get(), id, entry, value, advice(request, value));
        } else if (setsUser(request)) {
            up.stream()
                    .filter(node -> answers.containsKey(node.id()))
                    .findFirst()
                    .ifPresentOrElse(
                            node -> checkUserAt(node, id, name, value.orElseThrow()),
                            () -> context.refuse(
                                    id,
                                    RefusalCode.WRONG_STATE,
                                    "no agent can validate the user, because none responds"));
        } else {
            done(id, capitalizedLabel(name) + " passes the checks. Nothing was changed.");
        }
    }

    private boolean isPrimary(Node node) {
        return context.state().map().shards().stream()
                .anyMatch(shard -> shard.primary().id().equals(node.id()));
    }

    private void checkUserAt(Node node, long id, String name, String rules) {
        AgentCommand check = new AgentCommand.CheckUser(name.substring(Declared.USER.length()), rules);
        context.send(node, "", 0, check, Long.MAX_VALUE, DeclarationAgents.TIMEOUT_MILLIS, outcome -> {
            if (outcome.done()) {
                done(id, capitalizedLabel(name) + " passes the checks. Nothing was changed.");
            } else if (outcome.stats().containsKey(AgentCommand.CheckUser.AGENT_USER)) {
                context.refuse(id, RefusalCode.AGENT_USER, outcome.text());
            } else {
                refuse(id, rejectedBy(node, outcome.text()));
            }
        });
    }

    /**
     * Applies the value on one node, and commits it if that succeeds. A rejected value in the log would fail on every
     * node, again and again.
     */
    private void tryAt(Node node, long id, String name, Optional<String> value, String advice) {
        Declared next = all().with(name, value);
        agents.send(node, next, true, outcome -> {
            if (!outcome.done()) {
                refuse(id, rejectedBy(node, outcome.text()));
                return;
            }
            context.proposeFor(
                    id,
                    new DeclarationChanged(
                            next.revision(), name, value, context.now().epochMillis()),
                    applied -> applied.rejection()
                            .ifPresentOrElse(
                                    reason -> context.refuse(id, RefusalCode.OPERATION_IN_PROGRESS, reason.text()),
                                    () -> distribute(id, resultPrefix(name, value), advice)));
        });
    }

    private static Result.Refused rejectedBy(Node node, String error) {
        return refused(node.label() + " rejected the change: " + AclRules.redact(error));
    }

    private static Result.Refused refused(String text) {
        return new Result.Refused(RefusalCode.DECLARATION_REFUSED, text);
    }

    private void refuse(long id, Result.Refused refusal) {
        context.refuse(id, refusal.code(), refusal.text());
    }

    private static String resultPrefix(String name, Optional<String> value) {
        if (value.isEmpty()) {
            return capitalizedLabel(name)
                    + " is no longer managed. Each node keeps its current value until it restarts. Notified ";
        }
        boolean removed = Declared.isRemoved(name, value.get());
        return capitalizedLabel(name) + (removed ? " is removed from " : " is applied on ");
    }

    private static String advice(MaintenanceRequest.Declare request, Optional<String> value) {
        if (request.name().startsWith(Declared.SETTING) && !value.equals(request.value())) {
            return " The managed value is now '" + value.orElseThrow() + "'.";
        }
        return request.name().equals(Declared.APPEND_ONLY)
                ? " Also set it in the redis.conf of every node: only that file decides whether a server loads its AOF or its RDB at startup."
                : "";
    }

    private void distribute(long id, String resultPrefix, String advice) {
        List<Node> nodes = new ArrayList<>();
        List<String> pending = new ArrayList<>();
        for (Node node : agents.managed(entry)) {
            if (agents.supportsDeclarations(node)) {
                nodes.add(node);
            } else {
                pending.add(node.agent());
            }
        }
        if (nodes.isEmpty()) {
            done(id, resultPrefix + nodeCountText(0, pending) + advice);
        }
        int[] done = {0, 0};
        for (Node node : nodes) {
            agents.send(node, all(), true, outcome -> {
                if (outcome.done()) {
                    done[0]++;
                } else {
                    pending.add(node.agent());
                }
                if (++done[1] == nodes.size()) {
                    done(id, resultPrefix + nodeCountText(done[0], pending) + advice);
                }
            });
        }
    }

    private static String nodeCountText(int nodes, List<String> pending) {
        String pendingText = pending.isEmpty()
                ? ""
                : " Pending: " + String.join(", ", pending) + "; they receive the change as soon as they respond.";
        return nodes + " nodes." + pendingText;
    }

    private static String capitalizedLabel(String name) {
        String label = Declared.label(name);
        return Character.toUpperCase(label.charAt(0)) + label.substring(1);
    }

    private void done(long id, String text) {
        context.emit(new Effect.Answer(id, new MaintenanceResult.Done("", Optional.empty(), 0, text)));
    }
}
