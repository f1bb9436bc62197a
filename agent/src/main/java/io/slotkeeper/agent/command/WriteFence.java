package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.agent.CommandChecks;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Fences and unfences the node at the leader's command. The fence is a {@code min-replicas-to-write} value that encodes
 * the previous value, so an agent can restore that value even after a restart.
 */
final class WriteFence {
    private final DriverSelector driver;
    private final NodeWatch node;
    private final NodeSettings settings;
    private final NodeGuard nodeGuard;

    WriteFence(DriverSelector driver, NodeGuard nodeGuard) {
        this.driver = driver;
        this.node = driver.node();
        this.settings = node.settings();
        this.nodeGuard = nodeGuard;
    }

    /** Fences the node by requiring more replicas for every write than exist. */
    Future<Outcome> fence(Validity validity) {
        nodeGuard.onFenceCommand(validity.epoch());
        String fenceValue = settings.fencedValue();
        List<RedisRequest> requests = new ArrayList<>(List.of(RedisRequest.configGet(NodeSettings.MIN_REPLICAS)));
        requests.addAll(driver.fence());
        return node.runAndRefresh(requests)
                .compose(replies -> {
                    settings.recordMinReplicas(replies.get(0).setting());
                    // If the setting has changed since it was last read, set the fence again so that it encodes the new
                    // value.
                    return settings.fencedValue().equals(fenceValue)
                            ? Future.succeededFuture(replies)
                            : node.runAndRefresh(List.of(set(settings.fencedValue())));
                })
                .map(replies -> Outcome.ofReplies(replies).markFresh())
                .onComplete(outcome -> {
                    if (outcome.failed() || outcome.result().result() != Result.DONE) {
                        nodeGuard.onFenceFailed();
                    }
                });
    }

    /**
     * Restores the value from before the fence. Fails while the node may not accept writes, because it needs a lease
     * first.
     */
    Future<Outcome> unfence(Validity validity) {
        Optional<String> refusal = nodeGuard.tryUnfence(validity.epoch());
        if (refusal.isPresent()) {
            return Future.succeededFuture(Outcome.failed(refusal.get()));
        }
        return node.runAndRefresh(List.of(set(settings.unfencedValue())))
                .map(replies -> Outcome.ofReplies(replies).markFresh());
    }

    /**
     * Sets the number of replicas that a write needs. On a fenced node, the number is encoded in the fence, which stays
     * in effect.
     */
    Future<Outcome> requireReplicas(AgentCommand.RequireReplicas command) {
        if (nodeGuard.mayHaveRestarted()) {
            return Future.succeededFuture(Outcome.failed(CommandChecks.NOT_SERVING));
        }
        settings.requireReplicas(command.replicas());
        settings.recordMaxLag(NodeSettings.STRICT_LAG);
        return node.runAndRefresh(List.of(
                        RedisRequest.configGet(NodeSettings.MAX_LAG),
                        RedisRequest.configSet(NodeSettings.MAX_LAG, NodeSettings.STRICT_LAG),
                        set(nodeGuard.isFenced() ? settings.fencedValue() : settings.unfencedValue())))
                .map(replies -> {
                    NodeReply before = replies.get(0);
                    if (before.size() == 2) {
                        settings.remember(
                                NodeSettings.MAX_LAG, before.element(1).text());
                    }
                    return Outcome.ofReplies(replies).markFresh();
                });
    }

    /**
     * Runs writes regardless of {@code min-replicas-to-write}, and returns their replies. Only for a node without
     * slots, which has no other writers. Ends a write pause, which would block the agent's probes behind the writes.
     */
    Future<List<NodeReply>> bypass(List<RedisRequest> writes) {
        List<RedisRequest> requests = new ArrayList<>(List.of(RedisRequest.UNPAUSE, set("0")));
        int first = requests.size();
        requests.addAll(writes);
        requests.add(set(nodeGuard.isFenced() ? settings.fencedValue() : settings.unfencedValue()));
        return node.runAndRefresh(requests).map(replies -> replies.subList(first, first + writes.size()));
    }

    private static RedisRequest set(String value) {
        return RedisRequest.configSet(NodeSettings.MIN_REPLICAS, value);
    }
}
