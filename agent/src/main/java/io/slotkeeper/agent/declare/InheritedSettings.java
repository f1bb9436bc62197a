package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.MemoryLimit;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.agent.SettingsInheritance;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ShardSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link SettingsInheritance} on the node. Runs on the agent's event loop. */
public final class InheritedSettings {
    private static final Logger LOG = LoggerFactory.getLogger(InheritedSettings.class);

    private static final List<RedisRequest> SECTIONS = List.of(
            RedisRequest.INFO_SERVER,
            RedisRequest.INFO_REPLICATION,
            RedisRequest.of("INFO", "persistence"),
            RedisRequest.INFO_MEMORY);

    private static final List<RedisRequest> QUERIES = Stream.concat(
                    SECTIONS.stream(), SettingsInheritance.NAMES.stream().map(RedisRequest::configGet))
            .toList();
    private final NodeWatch node;
    private final MemoryLimit memoryLimit;
    private final Predicate<String> managed;
    private final BiConsumer<ShardSettings, String> listener;
    private final SettingsInheritance inheritance = new SettingsInheritance();
    private Future<String> lastCheck = Future.succeededFuture("");
    private boolean answering;
    private boolean replica;

    /**
     * Creates the instance without sending anything.
     *
     * @param managed tests whether a setting has a managed value
     * @param listener receives the held settings and the shortfall after every check
     */
    public InheritedSettings(
            Vertx vertx, NodeWatch node, Predicate<String> managed, BiConsumer<ShardSettings, String> listener) {
        this.node = node;
        this.memoryLimit = new MemoryLimit(vertx, node.process());
        this.managed = managed;
        this.listener = listener;
    }

    /** Checks at once when the node has become a replica, because it may be promoted at any time from then on. */
    public void onStateRead(NodeState state) {
        boolean wasReplica = replica;
        answering = state.process() == ProcessState.UP && state.problem() == NodeProblem.NONE;
        replica = answering
                && state.nodeState()
                        .filter(own -> own.role() == NodeRole.REPLICA)
                        .isPresent();
        if (replica && !wasReplica) {
            checkIfIdle();
        }
    }

    /** Handles the command. The text of the outcome lists the changed values. */
    public Future<Outcome> handle(AgentCommand.Inherit command) {
        lastCheck = lastCheck.transform(earlier -> {
            command.settings().ifPresent(inheritance::onShardSettings);
            return check();
        });
        return lastCheck.map(changed -> Outcome.doneWith(changed).markFresh());
    }

    /** Stops changing a node that is released or leaves its shard. */
    public void onCommand(GuardedCommand guarded) {
        if (guarded.command() instanceof AgentCommand.Release || guarded.command() instanceof AgentCommand.Retire) {
            inheritance.clear();
            publish();
        }
    }

    /** Compares the settings, unless a check is running. Call about once per second. */
    public void checkIfIdle() {
        if (answering && lastCheck.isComplete()) {
            lastCheck = check().onFailure(e -> LOG.debug("Lost the node while comparing its settings", e));
        }
    }

    private Future<String> check() {
        return read().map(inheritance::onRead)
                .compose(changes -> changes.isEmpty()
                        ? Future.succeededFuture("")
                        : set(changes)
                                .compose(changed ->
                                        read().map(inheritance::onRead).map(changed)))
                .onSuccess(changed -> publish());
    }

    private void publish() {
        listener.accept(inheritance.held(), inheritance.shortfall());
    }

    private Future<SettingsInheritance.Reading> read() {
        String runId = node.server().map(ServerProcess::runId).orElse("");
        return memoryLimit
                .bytes(runId)
                .compose(limit -> node.serving().run(QUERIES).map(replies -> reading(replies, limit)));
    }

    private SettingsInheritance.Reading reading(List<NodeReply> replies, long limit) {
        List<InfoReply> info = replies.subList(0, SECTIONS.size()).stream()
                .map(NodeReply::info)
                .toList();
        InfoReply replication = info.get(1);
        Map<String, String> values = new HashMap<>();
        replies.stream().skip(SECTIONS.size()).forEach(reply -> values.putAll(reply.fields()));
        values.keySet().removeIf(managed);
        return new SettingsInheritance.Reading(
                info.get(0).text("run_id"),
                replication.isPrimary(),
                replication.isPrimary() ? replication.onlineReplicas() > 0 : replication.linkUp(),
                Stream.of("rdb_last_bgsave_status", "aof_last_write_status", "aof_last_bgrewrite_status")
                        .anyMatch(field -> info.get(2).text(field).equals("err")),
                Math.min(limit, info.get(3).number("total_system_memory", 0)),
                values);
    }

    /** Returns the values that the node has accepted, as text. */
    private Future<String> set(Map<String, String> changes) {
        List<String> names = List.copyOf(changes.keySet());
        List<RedisRequest> requests = names.stream()
                .flatMap(name ->
                        Stream.of(RedisRequest.configSet(name, changes.get(name)), RedisRequest.configGet(name)))
                .toList();
        return node.serving().run(requests).map(replies -> {
            List<String> accepted = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) {
                String name = names.get(i);
                NodeReply reply = replies.get(2 * i);
                String result = replies.get(2 * i + 1).fields().getOrDefault(name, "");
                if (inheritance.onSet(name, changes.get(name), result)) {
                    LOG.info("Set {} '{}' on the replica, because of the settings of its primary", name, result);
                    accepted.add(name + " '" + result + "'");
                } else {
                    LOG.warn(
                            "The replica rejects {} '{}', which it needs to succeed its primary: {}",
                            name,
                            changes.get(name),
                            reply.isError() ? reply.error() : "it reports '" + result + "'");
                }
            }
            return String.join(", ", accepted);
        });
    }
}
