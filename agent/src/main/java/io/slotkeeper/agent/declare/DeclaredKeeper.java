package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.core.declare.AclRules;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
public final class DeclaredKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredKeeper.class);

    private static final String UNREAD_FILE =
            "the node started without loading its AOF, and enabling the AOF now would overwrite that file." + " Add `appendonly yes` to its redis.conf; then restart the node to load the file's data, or keep" + " the data in memory with CONFIG SET appendonly yes";

    private final NodeCommands node;
    private final NodeCommands bounded;
    private final Optional<Credentials> credentials;
    private Declared declared = Declared.NONE;
    /**
     * For each applied name: the declared value and the value that the node reported afterwards, which is empty for a
     * user that does not exist.
     */
    private final Map<String, Kept> kept = new HashMap<>();

    private Map<String, String> changed = Map.of();
    private String refused = "";
    private String runId = "";
    private boolean ownsSlots;
    private boolean sparesFile;
    /** The number of changes to the node that are in progress. */
    private int busy;

    private record Kept(String declared, String said) {}

    /**
     * Creates the instance without sending anything.
     *
     * @param bounded a connection that limits reply sizes, used to list the code of all function libraries, because
     *     unmanaged libraries can exceed the agent's heap
     */
    public DeclaredKeeper(NodeCommands node, NodeCommands bounded, Optional<Credentials> credentials) {
        this.node = new ServingNode(node);
        this.bounded = new ServingNode(bounded);
        this.credentials = credentials;
    }

    /** Called after every probe. Applies everything immediately if the node has a new process. */
    public void stateRead(NodeState state) {
        String present = state.view().map(NodeView::runId).orElse("");
        ownsSlots = state.view().filter(view -> !view.slots().isEmpty()).isPresent();
        if (state.process() == ProcessState.UP && !present.isEmpty() && !present.equals(runId)) {
            runId = present;
            kept.clear();
            changed = Map.of();
            if (declared.revision() > 0) {
                applyAgain();
            }
        }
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
        busy++;
        boolean newlyAppends = trial ? !before.appends() : before.revision() > 0 && !before.appends();
        return putInForce(next, newlyAppends)
                .map(complaints -> {
                    String all = String.join("; ", complaints.values());
                    if (trial) {
                        complaints.keySet().removeIf(name -> before.value(name).equals(next.value(name)));
                    }
                    if (trial && !complaints.isEmpty()) {
                        declared = before;
                    } else {
                        refused = all;
                    }
                    return String.join("; ", complaints.values());
                })
                .onFailure(e -> {
                    // The node's state is unknown, so apply everything again when it next replies.
                    runId = "";
                    declared = trial ? before : next;
                })
                .onComplete(done -> busy--);
    }

    /** Applies the values and returns the errors by name. */
    private Future<Map<String, String>> putInForce(Declared wanted, boolean newlyAppends) {
        return say(wanted).compose(present -> change(wanted, present, newlyAppends)
                .compose(complaints -> say(wanted).compose(said -> {
                    if (!said.runId().equals(present.runId())) {
                        return Future.failedFuture("the node restarted during the change");
                    }
                    remember(wanted, said, complaints.keySet());
                    return Future.succeededFuture(complaints);
                })));
    }

    /**
     * Records the baseline. A library that was not loaded is dropped from the baseline, so that it is retried when the
     * node accepts writes.
     */
    private void remember(Declared given, Said said, Set<String> notTaken) {
        given.values().forEach((name, value) -> {
            if (!notTaken.contains(name) && said.concerns(name)) {
                kept.put(name, new Kept(value, said.comparable(name)));
            } else if (name.startsWith(Declared.FUNCTION)) {
                kept.remove(name);
            }
        });
        kept.keySet().retainAll(given.values().keySet());
        changed = Map.of();
    }

    /** Stops managing users, settings and functions on this node. */
    public void forget() {
        declared = Declared.NONE;
        kept.clear();
        changed = Map.of();
        refused = "";
    }

    /** Detects values that have been changed on the node since they were applied. Never fails. */
    public Future<Void> look() {
        if (busy > 0 || declared.values().isEmpty() || runId.isEmpty()) {
            return Future.succeededFuture();
        }
        Declared wanted = declared;
        return say(wanted).transform(answer -> {
            if (answer.failed()) {
                LOG.debug("Failed to read the node's managed users, settings and functions", answer.cause());
            } else if (busy == 0
                    && wanted.equals(declared)
                    && answer.result().runId().equals(runId)) {
                compare(answer.result());
            }
            return Future.succeededFuture();
        });
    }

    private void compare(Said said) {
        kept.keySet().removeIf(name -> !said.concerns(name));
        changed = kept.entrySet().stream()
                .filter(each ->
                        said.tells(each.getKey()) && !each.getValue().said().equals(said.comparable(each.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, each -> said.rules(each.getKey())));
        boolean lacks = declared.values().keySet().stream()
                .anyMatch(name -> name.startsWith(Declared.FUNCTION) && said.concerns(name) && !kept.containsKey(name));
        if (lacks || (sparesFile && !mayLoseFile(said))) {
            // The node's role has changed, or the node rejected writes during the last attempt.
            applyAgain();
        }
    }

    private void applyAgain() {
        apply(declared, false).onFailure(e -> LOG.debug("Lost the node while applying the managed users, settings and functions", e));
    }

    /** Adds the applied revision, the errors and any drift to the node's condition. */
    public NodeCondition addTo(NodeCondition condition) {
        return condition.withDeclared(declared.revision(), refused, changed);
    }

    /** Returns the read-only queries for the same node. */
    public DeclarationQueries queries() {
        return new DeclarationQueries(node, ownUser());
    }

    /** Reads the node's current values for the managed names. */
    private Future<Said> say(Declared wanted) {
        NodeCommands connection = Said.hasFunctions(wanted) ? bounded : node;
        return connection.run(Said.questions(wanted)).map(replies -> Said.of(wanted, replies));
    }

    /** Changes the values that differ and returns the errors by name. */
    private Future<Map<String, String>> change(Declared wanted, Said present, boolean newlyAppends) {
        sparesFile = wanted.appends() && !newlyAppends && mayLoseFile(present);
        Map<String, String> complaints = new TreeMap<>();
        List<String> names = new ArrayList<>();
        List<Request> requests = new ArrayList<>();
        wanted.values().forEach((name, value) -> {
            String now = present.comparable(name);
            boolean there = name.startsWith(Declared.FUNCTION) && now.equals(value);
            boolean gone = Declared.isRemoved(name, value) && now.isEmpty();
            if (!present.concerns(name) || there || gone || new Kept(value, now).equals(kept.get(name))) {
                return;
            }
            if (name.equals(Declared.USER + ownUser())) {
                complaints.put(name, DeclarationQueries.ownUserComplaint(ownUser()));
                return;
            }
            if (sparesFile && name.equals(Declared.APPEND_ONLY)) {
                complaints.put(name, Declared.label(name) + ": " + UNREAD_FILE);
                return;
            }
            names.add(name);
            requests.add(request(name, value));
        });
        if (requests.isEmpty()) {
            return Future.succeededFuture(complaints);
        }
        // Without an aclfile the node rejects ACL SAVE, and the agent reapplies the users after each start.
        requests.add(NodeRequests.of("ACL", "SAVE"));
        return node.run(requests).map(replies -> {
            for (int i = 0; i < names.size(); i++) {
                if (replies.get(i).isError()) {
                    complaints.put(
                            names.get(i),
                            Declared.label(names.get(i)) + ": "
                                    + AclRules.redact(replies.get(i).error()));
                }
            }
            return complaints;
        });
    }

    /**
     * Returns whether enabling the AOF could overwrite data that the node never loaded. If this process had the setting
     * before, it was disabled manually.
     */
    private boolean mayLoseFile(Said present) {
        return ownsSlots && present.rules(Declared.APPEND_ONLY).equals("no") && !kept.containsKey(Declared.APPEND_ONLY);
    }

    private String ownUser() {
        return credentials.flatMap(Credentials::user).orElse("default");
    }

    static Request request(String name, String value) {
        if (name.startsWith(Declared.SETTING)) {
            return NodeRequests.configSet(name.substring(Declared.SETTING.length()), value);
        }
        if (name.startsWith(Declared.FUNCTION)) {
            return value.isEmpty()
                    ? NodeRequests.of("FUNCTION", "DELETE", name.substring(Declared.FUNCTION.length()))
                    : NodeRequests.of("FUNCTION", "LOAD", "REPLACE", value);
        }
        String user = name.substring(Declared.USER.length());
        if (value.isEmpty()) {
            return NodeRequests.of("ACL", "DELUSER", user);
        }
        List<String> words = new ArrayList<>(List.of("SETUSER", user, "reset"));
        words.addAll(List.of(value.split(" ", -1)));
        return NodeRequests.of("ACL", words);
    }
}
