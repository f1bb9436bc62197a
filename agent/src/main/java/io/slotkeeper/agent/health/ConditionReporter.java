package io.slotkeeper.agent.health;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.boot.BootGuardKeeper;
import io.slotkeeper.agent.declare.DeclaredReconciler;
import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ReplicationLogin;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.agent.BacklogAdvice;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks about once per second for problems that clients would see on the node, and passes the result to the
 * heartbeats. Runs on the agent's event loop.
 */
public final class ConditionReporter {

    /** The read interval for a node with many users and function libraries. */
    private static final long LARGE_CONFIG_INTERVAL_NANOS = 60_000_000_000L;

    private static final int LARGE_CONFIG_ENTRIES = 200;
    private static final RedisRequest EMPTY_SCRIPT = RedisRequest.of("EVAL", "return 0", "0");
    /**
     * The number of unanswered checks that indicates a pause. The pauses of a switchover or a slot migration are much
     * shorter.
     */
    private static final int MIN_UNANSWERED_CHECKS = 2;

    private final Vertx vertx;
    private final Consumer<NodeCondition> listener;
    private final DriverSelector driver;
    private final NodeWatch node;
    private final SideConnection side;
    private final AdmissionProbe admission;
    private final ImportProbe imports;
    private final BootGuardKeeper boot;
    private final Supplier<AgentIdentity> identity;
    private final DeclaredReconciler declared;
    private final FailoverChecks checks;
    private final String host;
    private final BacklogAdvice backlog = new BacklogAdvice();
    private Optional<Map<String, String>> users = Optional.empty();
    private Optional<Map<String, String>> userRules = Optional.empty();
    private List<String> aclLines = List.of();
    private Optional<Map<String, String>> libraries = Optional.empty();
    private long readNanos;
    private boolean started;
    private boolean checking;
    private Future<?> scriptReply = Future.succeededFuture();
    private int unansweredChecks;
    private final Optional<Credentials> credentials;
    private OwnSettings ownSettings = OwnSettings.NONE;

    public ConditionReporter(
            Vertx vertx,
            Consumer<NodeCondition> listener,
            AgentOptions options,
            DriverSelector driver,
            Supplier<AgentIdentity> identity,
            DeclaredReconciler declared,
            FailoverChecks checks) {
        this.declared = declared;
        this.checks = checks;
        this.host = options.host();
        this.vertx = vertx;
        this.listener = listener;
        this.driver = driver;
        this.node = driver.node();
        this.side = new SideConnection(vertx, options);
        this.admission = new AdmissionProbe(vertx, options);
        this.imports = new ImportProbe(node);
        this.credentials = options.credentials();
        this.boot = new BootGuardKeeper(vertx, node, side);
        this.identity = identity;
    }

    public Future<Void> stop() {
        admission.stop();
        return side.close();
    }

    public BootGuardKeeper bootGuard() {
        return boot;
    }

    /** Called after every probe. The first check must not wait for the timer, because a formation or an adoption depends on it. */
    public void onStateRead(NodeState state) {
        boot.onStateRead(state.process());
        if (!started && state.process() == ProcessState.UP && node.server().isPresent()) {
            started = true;
            vertx.runOnContext(identified -> check());
        }
    }

    /** Runs a check, unless one is running or the node is unusable. */
    public void check() {
        NodeState now = node.state();
        if (checking
                || now.process() != ProcessState.UP
                || now.problem() != NodeProblem.NONE
                || node.server().isEmpty()) {
            return;
        }
        ServerProcess server = node.server().get();
        checking = true;
        declared.checkDrift();
        boolean large =
                users.map(Map::size).orElse(0) + libraries.map(Map::size).orElse(0) > LARGE_CONFIG_ENTRIES;
        if (!large || System.nanoTime() - readNanos > LARGE_CONFIG_INTERVAL_NANOS) {
            readNanos = System.nanoTime();
            node.run(ConditionQueries.LOCAL_CONFIG).onSuccess(this::onLocalConfig);
        }
        boot.check()
                .compose(checked -> imports.check(now.nodeState()))
                .compose(checked -> now.nodeState()
                        .map(state -> checks.run(state, aclLines).compose(done -> readOwnSettings(state)))
                        .orElseGet(Future::succeededFuture))
                .compose(checked -> node.run(ConditionQueries.OBSTACLES))
                .compose(replies -> ownObstacle(replies).onSuccess(own -> publish(server, replies, own)))
                .onComplete(done -> checking = false);
    }

    private void onLocalConfig(List<NodeReply> replies) {
        List<String> acl =
                replies.get(0).elements().stream().map(NodeReply::text).toList();
        if (!acl.equals(aclLines)) {
            aclLines = acl;
            users = ConditionQueries.users(replies.get(0));
            userRules = ConditionQueries.userRules(replies.get(0));
        }
        libraries = ConditionQueries.libraries(replies.get(1));
    }

    /** Returns the obstacle that the server itself reports. */
    private Future<Optional<WriteObstacle>> ownObstacle(List<NodeReply> replies) {
        Optional<WriteObstacle> found = ConditionQueries.obstacle(replies);
        if (found.filter(WriteObstacle::isDiskError).isEmpty()) {
            return Future.succeededFuture(found);
        }
        return driver.selected()
                .canSaveRole()
                .map(saved -> saved ? found : Optional.of(WriteObstacle.CLUSTER_CONFIG_FAILS));
    }

    private Optional<WriteObstacle> obstacle(
            ServerProcess server, List<NodeReply> replies, Optional<WriteObstacle> own) {
        // Protected mode applies only while the default user has no password.
        String defaultUser = users.map(all -> all.get("default")).orElse("");
        admission.check(
                ConditionQueries.bind(replies), server.runId() + defaultUser + ConditionQueries.admission(replies));
        Optional<WriteObstacle> paused = checkPause();
        return own.or(admission::obstacle).or(() -> paused);
    }

    private void publish(ServerProcess server, List<NodeReply> replies, Optional<WriteObstacle> own) {
        Optional<WriteObstacle> obstacle = obstacle(server, replies, own);
        AgentIdentity self = identity.get();
        listener.accept(declared.addTo(NodeCondition.of(self.name(), self.instance(), obstacle, users, libraries)
                .withUserRules(userRules)
                .withChecks(host, checks.failed())
                .withSettings(ConditionQueries.replicationSettings(replies))
                .withOwnSettings(ownSettings)
                .withAdvisedBacklog(node.view()
                        .map(state -> backlog.check(
                                state, ConditionQueries.backlogBytes(replies), System.nanoTime() / 1_000_000))
                        .orElse(OptionalLong.empty()))
                .withImport(imports.found(System.nanoTime()))
                .withProcess(server.release(), boot.guard())));
    }

    /**
     * Detects a {@code CLIENT PAUSE WRITE}, which most servers do not report. During such a pause a server blocks every
     * script, even an empty one, but still answers the agent's other queries.
     *
     * <p>Returns an obstacle if writes are paused. Call each time the node has replied on the main connection.
     */
    private Optional<WriteObstacle> checkPause() {
        if (scriptReply.isComplete()) {
            unansweredChecks = 0;
            scriptReply = side.run(EMPTY_SCRIPT);
        } else {
            unansweredChecks++;
        }
        return unansweredChecks >= MIN_UNANSWERED_CHECKS ? Optional.of(WriteObstacle.WRITES_PAUSED) : Optional.empty();
    }

    /** Finds the operator's values of the settings that the agent has replaced, or would replace. */
    private Future<Void> readOwnSettings(ReportedNodeState state) {
        Map<String, String> wanted = OwnSettings.replacements(state.isStandalone());
        credentials.ifPresent(agent -> {
            wanted.put(ReplicationLogin.USER, agent.user().orElse(""));
            wanted.put(ReplicationLogin.PASSWORD, agent.password().reveal());
        });
        List<RedisRequest> queries =
                wanted.keySet().stream().map(RedisRequest::configGet).toList();
        Future<List<NodeReply>> current =
                node.settings().isConfigured(state.runId()) ? Future.succeededFuture(List.of()) : node.run(queries);
        return current.map(replies -> {
            SortedMap<String, String> own = new TreeMap<>();
            replies.forEach(reply -> own.putAll(reply.fields()));
            own.putAll(node.settings().originalValues());
            if (!"".equals(own.get(ReplicationLogin.PASSWORD))) {
                // The node keeps its login, and a password must not be reported.
                own.remove(ReplicationLogin.USER);
                own.remove(ReplicationLogin.PASSWORD);
            }
            own.keySet().retainAll(wanted.keySet());
            own.entrySet().removeAll(wanted.entrySet());
            ownSettings = new OwnSettings(own);
            return null;
        });
    }
}
