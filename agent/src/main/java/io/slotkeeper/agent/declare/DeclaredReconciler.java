package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.settings.AclRules;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the managed users, settings and functions to the node. Reapplies them to every new process without a command,
 * because a restarted server has only what is in its files.
 *
 * <p>A server normalizes the values that it is given. The value that it reports right after a change is therefore the
 * baseline for detecting drift. Runs on the agent's event loop.
 *
 * <p>A server loads its AOF only if redis.conf enables it, and overwrites the file when the AOF is enabled later. The
 * AOF is therefore not enabled on a primary that started without it, because the file may be the last copy of the data.
 */
public final class DeclaredReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredReconciler.class);

    private static final String AOF_NOT_LOADED =
            "the node started without loading its AOF, and enabling the AOF now would overwrite that file."
                    + " Add `appendonly yes` to its redis.conf; then restart the node to load the file's data, or keep"
                    + " the data in memory with CONFIG SET appendonly yes";
    private static final String INVALID_RULE = "slotkeeper-dry-run";

    private final NodeCommands node;
    private final NodeCommands bounded;
    private final String agentUser;
    private Declared declared = Declared.NONE;
    /**
     * For each applied name: the declared value and the value that the node reported afterwards, which is empty for a
     * user that does not exist.
     */
    private final Map<String, AppliedValue> applied = new HashMap<>();

    private Map<String, String> drifted = Map.of();
    private String refused = "";
    private String runId = "";
    private boolean ownsSlots;
    private boolean protectsAof;
    /** The number of changes to the node that are in progress. */
    private int changesInProgress;

    private record AppliedValue(String declared, String reported) {}

    /**
     * Creates the instance without sending anything.
     *
     * @param bounded a connection that limits reply sizes, used to list the code of all function libraries, because
     *     unmanaged libraries can exceed the agent's heap
     */
    public DeclaredReconciler(NodeCommands node, NodeCommands bounded, Optional<Credentials> credentials) {
        this.node = node.serving();
        this.bounded = bounded.serving();
        this.agentUser = credentials.flatMap(Credentials::user).orElse("default");
    }

    /** Called after every probe. Applies everything immediately if the node has a new process. */
    public void onStateRead(NodeState state) {
        String present = state.nodeState().map(ReportedNodeState::runId).orElse("");
        ownsSlots = state.nodeState()
                .filter(nodeState -> !nodeState.slots().isEmpty())
                .isPresent();
        if (state.process() == ProcessState.UP && !present.isEmpty() && !present.equals(runId)) {
            runId = present;
            applied.clear();
            drifted = Map.of();
            if (declared.revision() > 0) {
                reapply();
            }
        }
    }

    /** Handles the command, which fails with what the node has rejected. */
    public Future<Outcome> handle(AgentCommand.Declare command) {
        return apply(command.declared(), command.trial())
                .map(errors -> errors.isEmpty() ? Outcome.DONE : Outcome.failed(errors));
    }

    /**
     * Applies the managed users, settings and functions.
     *
     * @param trial whether the change is being tested before it is committed; the previous values stay in effect if the
     *     node rejects a new value
     * @return a readable list of what the node rejected, limited to new values in a trial; empty if the node accepted
     *     everything
     */
    public Future<String> apply(Declared next, boolean trial) {
        Declared before = declared;
        declared = next;
        changesInProgress++;
        boolean newlyEnablesAof = trial ? !before.isAofEnabled() : before.revision() > 0 && !before.isAofEnabled();
        return applyAndVerify(next, newlyEnablesAof)
                .map(errors -> {
                    String all = errors.values().stream()
                            .filter(error -> !isFenceError(error))
                            .collect(Collectors.joining("; "));
                    if (trial && !ownsSlots) {
                        errors.values().removeIf(DeclaredReconciler::isFenceError);
                    }
                    if (trial) {
                        errors.keySet().removeIf(name -> before.value(name).equals(next.value(name)));
                    }
                    if (trial && !errors.isEmpty()) {
                        declared = before;
                    } else {
                        refused = all;
                    }
                    return String.join("; ", errors.values());
                })
                .onFailure(e -> {
                    // The node's state is unknown, so apply everything again when it next replies.
                    runId = "";
                    declared = trial ? before : next;
                })
                .onComplete(done -> changesInProgress--);
    }

    /** A fenced node rejects every function library, which says nothing about the library. It is loaded later. */
    private static boolean isFenceError(String error) {
        return error.contains(": NOREPLICAS");
    }

    /** Applies the values and returns the errors by name. */
    private Future<Map<String, String>> applyAndVerify(Declared wanted, boolean newlyEnablesAof) {
        return readSnapshot(wanted)
                .compose(present -> change(wanted, present, newlyEnablesAof)
                        .compose(errors -> readSnapshot(wanted).compose(snapshot -> {
                            if (!snapshot.runId().equals(present.runId())) {
                                return Future.failedFuture("the node restarted during the change");
                            }
                            recordBaseline(wanted, snapshot, errors.keySet());
                            return Future.succeededFuture(errors);
                        })));
    }

    /**
     * Records the baseline. A library that was not loaded is dropped from the baseline, so that it is retried when the
     * node accepts writes.
     */
    private void recordBaseline(Declared given, DeclaredSnapshot snapshot, Set<String> rejected) {
        given.values().forEach((name, value) -> {
            if (!rejected.contains(name) && snapshot.isApplicable(name)) {
                applied.put(name, new AppliedValue(value, snapshot.comparable(name)));
            } else if (name.startsWith(Declared.FUNCTION)) {
                applied.remove(name);
            }
        });
        applied.keySet().retainAll(given.values().keySet());
        drifted = Map.of();
    }

    /** Stops managing users, settings and functions on this node. */
    public void clear() {
        declared = Declared.NONE;
        applied.clear();
        drifted = Map.of();
        refused = "";
    }

    /** Detects values that have been changed on the node since they were applied. Never fails. */
    public Future<Void> checkDrift() {
        if (changesInProgress > 0 || declared.values().isEmpty() || runId.isEmpty()) {
            return Future.succeededFuture();
        }
        Declared wanted = declared;
        return readSnapshot(wanted).transform(answer -> {
            if (answer.failed()) {
                LOG.debug("Failed to read the node's managed users, settings and functions", answer.cause());
            } else if (changesInProgress == 0
                    && wanted.equals(declared)
                    && answer.result().runId().equals(runId)) {
                compare(answer.result());
            }
            return Future.succeededFuture();
        });
    }

    private void compare(DeclaredSnapshot snapshot) {
        applied.keySet().removeIf(name -> !snapshot.isApplicable(name));
        drifted = applied.entrySet().stream()
                .filter(each -> snapshot.isReadable(each.getKey())
                        && !each.getValue().reported().equals(snapshot.comparable(each.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, each -> snapshot.rules(each.getKey())));
        boolean lacksLibrary = declared.values().keySet().stream()
                .anyMatch(name -> name.startsWith(Declared.FUNCTION)
                        && snapshot.isApplicable(name)
                        && !applied.containsKey(name));
        if (lacksLibrary || (protectsAof && !mayOverwriteAof(snapshot))) {
            // The node's role has changed, or the node rejected writes during the last attempt.
            reapply();
        }
    }

    private void reapply() {
        apply(declared, false)
                .onFailure(e -> LOG.debug("Lost the node while applying the managed users, settings and functions", e));
    }

    /** Adds the applied revision, the errors and any drift to the node's condition. */
    public NodeCondition addTo(NodeCondition condition) {
        return condition.withDeclared(declared.revision(), refused, drifted);
    }

    /** Returns whether a setting has a managed value. */
    public boolean managesSetting(String name) {
        return declared.value(Declared.SETTING + name).isPresent();
    }

    /** Reads the node's current values for the managed names. */
    private Future<DeclaredSnapshot> readSnapshot(Declared wanted) {
        NodeCommands connection = DeclaredSnapshot.hasFunctions(wanted) ? bounded : node;
        return connection.run(DeclaredSnapshot.queries(wanted)).map(replies -> DeclaredSnapshot.of(wanted, replies));
    }

    /** Changes the values that differ and returns the errors by name. */
    private Future<Map<String, String>> change(Declared wanted, DeclaredSnapshot present, boolean newlyEnablesAof) {
        protectsAof = wanted.isAofEnabled() && !newlyEnablesAof && mayOverwriteAof(present);
        Map<String, String> errors = new TreeMap<>();
        List<String> names = new ArrayList<>();
        List<RedisRequest> requests = new ArrayList<>();
        wanted.values().forEach((name, value) -> {
            String now = present.comparable(name);
            boolean alreadyLoaded = name.startsWith(Declared.FUNCTION) && now.equals(value);
            boolean alreadyRemoved = Declared.isRemoved(name, value) && now.isEmpty();
            if (!present.isApplicable(name)
                    || alreadyLoaded
                    || alreadyRemoved
                    || new AppliedValue(value, now).equals(applied.get(name))) {
                return;
            }
            if (name.equals(Declared.USER + agentUser)) {
                errors.put(name, agentUserError());
                return;
            }
            if (protectsAof && name.equals(Declared.APPEND_ONLY)) {
                errors.put(name, Declared.label(name) + ": " + AOF_NOT_LOADED);
                return;
            }
            names.add(name);
            requests.add(request(name, value));
        });
        if (requests.isEmpty()) {
            return Future.succeededFuture(errors);
        }
        // Without an aclfile the node rejects ACL SAVE, and the agent reapplies the users after each start.
        requests.add(RedisRequest.of("ACL", "SAVE"));
        return node.run(requests).map(replies -> {
            for (int i = 0; i < names.size(); i++) {
                if (replies.get(i).isError()) {
                    errors.put(
                            names.get(i),
                            Declared.label(names.get(i)) + ": "
                                    + AclRules.redact(replies.get(i).error()));
                }
            }
            return errors;
        });
    }

    /**
     * Returns whether enabling the AOF could overwrite data that the node never loaded. If this process had the setting
     * before, it was disabled manually.
     */
    private boolean mayOverwriteAof(DeclaredSnapshot present) {
        return ownsSlots
                && present.rules(Declared.APPEND_ONLY).equals("no")
                && !applied.containsKey(Declared.APPEND_ONLY);
    }

    private static RedisRequest request(String name, String value) {
        if (name.startsWith(Declared.SETTING)) {
            return RedisRequest.configSet(name.substring(Declared.SETTING.length()), value);
        }
        if (name.startsWith(Declared.FUNCTION)) {
            return value.isEmpty()
                    ? RedisRequest.of("FUNCTION", "DELETE", name.substring(Declared.FUNCTION.length()))
                    : RedisRequest.of("FUNCTION", "LOAD", "REPLACE", value);
        }
        String user = name.substring(Declared.USER.length());
        if (value.isEmpty()) {
            return RedisRequest.of("ACL", "DELUSER", user);
        }
        List<String> words = new ArrayList<>(List.of("SETUSER", user, "reset"));
        words.addAll(List.of(value.split(" ", -1)));
        return RedisRequest.of("ACL", words);
    }

    /** Handles {@link AgentCommand.ReadLocalConfig} without changing the node. Omits the {@code default} user and the user that the agent logs in with. */
    public Future<Outcome> disclose() {
        SortedMap<String, String> defaults = new TreeMap<>();
        NodeLocalConfig.COMMON_SETTING_DEFAULTS.forEach(
                (name, defaultValue) -> defaults.put(Declared.SETTING + name, defaultValue));
        Declared wanted = new Declared(1, defaults);
        List<RedisRequest> queries = new ArrayList<>(DeclaredSnapshot.queries(wanted));
        queries.add(RedisRequest.INFO_MEMORY);
        return node.run(queries).map(replies -> {
            DeclaredSnapshot snapshot = DeclaredSnapshot.of(wanted, replies);
            SortedMap<String, String> own = new TreeMap<>(snapshot.values());
            own.entrySet().removeIf(each -> each.getValue().equals(defaults.get(each.getKey())));
            own.keySet().removeAll(List.of(Declared.USER + agentUser, Declared.USER + "default"));
            return Outcome.doneWith(new NodeLocalConfig(own).toText()).withStats(stats(snapshot, replies.getLast()));
        });
    }

    private static Map<String, Long> stats(DeclaredSnapshot snapshot, NodeReply memory) {
        Map<String, Long> stats = new HashMap<>();
        stats.put(AgentCommand.ReadLocalConfig.USERS_LISTED, snapshot.isReadable(Declared.USER) ? 1L : 0L);
        if (!memory.isError()) {
            InfoReply info = memory.info();
            stats.put(
                    AgentCommand.ReadLocalConfig.USED_MEMORY,
                    info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0));
        }
        return stats;
    }

    /**
     * Handles {@link AgentCommand.CheckUser}. Servers have no dry run for {@code ACL SETUSER}, but the command is atomic and
     * its error names the first invalid rule. An invalid rule is therefore appended: if the error names that rule, all
     * others are valid.
     */
    public Future<Outcome> checkUser(AgentCommand.CheckUser command) {
        if (command.user().equals(agentUser)) {
            return Future.succeededFuture(
                    Outcome.failed(agentUserError()).withStats(Map.of(AgentCommand.CheckUser.AGENT_USER, 1L)));
        }
        RedisRequest request = request(Declared.USER + command.user(), command.rules() + " " + INVALID_RULE);
        return node.run(request).map(NodeReply::error).map(error -> {
            return error.contains("'" + INVALID_RULE + "'") ? Outcome.DONE : Outcome.failed(AclRules.redact(error));
        });
    }

    private String agentUserError() {
        return "the agents log in with the user '" + agentUser + "': declare separate users for applications";
    }
}
