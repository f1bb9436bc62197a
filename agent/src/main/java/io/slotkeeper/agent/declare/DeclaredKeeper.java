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
 * Gives the node what is declared for all nodes, and does so again for every new process of it, without being told: a server knows only what
 * is in its files. A server words what it was given in its own way; what it says right after that is what it must go on saying. All on the
 * agent's event loop.
 *
 * <p>A server reads its append-only file only if redis.conf says so, and replaces the file when that is switched on later. So a primary that has
 * started without it is left as it is: the file may be the last copy.
 */
public final class DeclaredKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredKeeper.class);

    private static final String UNREAD_FILE =
            "it has started without reading its append-only file, which switching that on would"
                    + " replace. Write `appendonly yes` into its redis.conf; then restart it to have the data of the file, or keep"
                    + " those that it has by CONFIG SET appendonly yes";

    private final NodeCommands node;
    private final NodeCommands bounded;
    private final Optional<Credentials> credentials;
    private Declared declared = Declared.NONE;
    /** Of what was put in force: the declared value, and what the node says of it since; empty for a user that is not there. */
    private final Map<String, Kept> kept = new HashMap<>();

    private Map<String, String> changed = Map.of();
    private String refused = "";
    private String runId = "";
    private boolean ownsSlots;
    private boolean sparesFile;
    /** Changes of the node that are under way. */
    private int busy;

    private record Kept(String declared, String said) {}

    /**
     * Sends nothing yet.
     *
     * @param bounded a connection that limits the size of replies, for the code of all libraries: undeclared ones can exceed the agent's heap
     */
    public DeclaredKeeper(NodeCommands node, NodeCommands bounded, Optional<Credentials> credentials) {
        this.node = new ServingNode(node);
        this.bounded = new ServingNode(bounded);
        this.credentials = credentials;
    }

    /** The node has answered: a new process gets everything at once. */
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
     * Puts declarations in force.
     *
     * @param trial somebody declares them just now: the former ones stay if the node refuses what is new
     * @return what the node refuses, for people, in a trial only of what is new; empty when it takes all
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
                    // Whatever the node has now: it gets everything again when it answers.
                    runId = "";
                    declared = trial ? before : next;
                })
                .onComplete(done -> busy--);
    }

    /** Returns what was refused, by name. */
    private Future<Map<String, String>> putInForce(Declared wanted, boolean newlyAppends) {
        return say(wanted).compose(present -> change(wanted, present, newlyAppends)
                .compose(complaints -> say(wanted).compose(said -> {
                    if (!said.runId().equals(present.runId())) {
                        return Future.failedFuture("the node has restarted meanwhile");
                    }
                    remember(wanted, said, complaints.keySet());
                    return Future.succeededFuture(complaints);
                })));
    }

    /** A library that the node does not have from here is forgotten: so it is looked after again when the node takes writes. */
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

    /** Nobody declares anything for this node any more. */
    public void forget() {
        declared = Declared.NONE;
        kept.clear();
        changed = Map.of();
        refused = "";
    }

    /** Finds out what somebody has changed since. Never fails. */
    public Future<Void> look() {
        if (busy > 0 || declared.values().isEmpty() || runId.isEmpty()) {
            return Future.succeededFuture();
        }
        Declared wanted = declared;
        return say(wanted).transform(answer -> {
            if (answer.failed()) {
                LOG.debug("The node did not say what it has of the declarations", answer.cause());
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
            // Its role has changed, or it took no writes when it was told.
            applyAgain();
        }
    }

    private void applyAgain() {
        apply(declared, false).onFailure(e -> LOG.debug("The node was lost before it had all declarations", e));
    }

    /** Adds to what is told of the node. */
    public NodeCondition addTo(NodeCondition condition) {
        return condition.withDeclared(declared.revision(), refused, changed);
    }

    /** The read-only commands of the same node. */
    public DeclarationQueries queries() {
        return new DeclarationQueries(node, ownUser());
    }

    /** What the node has now for the names that are declared. */
    private Future<Said> say(Declared wanted) {
        NodeCommands connection = Said.hasFunctions(wanted) ? bounded : node;
        return connection.run(Said.questions(wanted)).map(replies -> Said.of(wanted, replies));
    }

    /** Changes what differs; returns what was refused, by name. */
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
        // Without an aclfile the node says no, and has them from its agent after each start.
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

    /** One that has had the setting before was changed by hand since. */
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
