package io.slotkeeper.core.declare;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ShardSettings;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Request;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes the {@link ShardSettings} of each primary to the agents of its replicas, which decide what their nodes take over. An instance
 * belongs to one leadership.
 */
public final class SuccessorSettings {
    private static final long TIMEOUT_MILLIS = 500;
    private static final long RETRY_MILLIS = 1000;

    private final LoopContext context;
    private final Map<NodeId, Long> sentNanos = new HashMap<>();

    public SuccessorSettings(LoopContext context) {
        this.context = context;
    }

    /** Updates the replicas that hold other settings than the primary. */
    public void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        outdatedReplicas(view).stream()
                .filter(this::isDue)
                .forEach(replica -> send(shard, replica, held(view.primary()), () -> {}));
    }

    /**
     * Runs the handler of a request. If the request switches over, the primary's settings are read again and passed on first, because the
     * operator may have changed them a moment ago.
     */
    public void refreshBefore(Request<?> request, Runnable handler) {
        Optional<ShardView> affected = shardSwitchedBy(request)
                .map(context::view)
                .filter(view -> isServing(view) && held(view.primary()).isPresent());
        affected.ifPresentOrElse(
                view -> send(view.shard(), view.primary(), Optional.empty(), () -> updateAll(view.shard(), handler)),
                handler);
    }

    private Optional<Shard> shardSwitchedBy(Request<?> request) {
        if (request instanceof MaintenanceRequest.Drain drain) {
            return new NodeNames(context)
                    .resolve(drain.node())
                    .map(Node::id)
                    .filter(context.state()::isPrimary)
                    .flatMap(context.state().map()::shardOf);
        }
        return request instanceof PromotionRequest promotion && promotion.kind() == ElectionKind.SWITCHOVER
                ? context.state().map().shard(promotion.shard())
                : Optional.empty();
    }

    private void updateAll(Shard shard, Runnable then) {
        ShardView view = context.view(context.state().map().shard(shard.id()).orElse(shard));
        List<ObservedNode> replicas = outdatedReplicas(view);
        if (replicas.isEmpty()) {
            then.run();
            return;
        }
        Set<NodeId> pending =
                new HashSet<>(replicas.stream().map(ObservedNode::id).toList());
        replicas.forEach(replica -> send(shard, replica, held(view.primary()), () -> {
            pending.remove(replica.id());
            if (pending.isEmpty()) {
                then.run();
            }
        }));
    }

    private boolean isServing(ShardView view) {
        return context.isManaging(view.shard())
                && view.shard().state() == ShardState.ACTIVE
                && view.primary().isUpAs(NodeRole.PRIMARY);
    }

    private List<ObservedNode> outdatedReplicas(ShardView view) {
        Optional<ShardSettings> current = held(view.primary());
        if (!isServing(view) || current.orElse(ShardSettings.NONE).equals(ShardSettings.NONE)) {
            return List.of();
        }
        return view.replicas().stream()
                .filter(replica -> replica.isUpAs(NodeRole.REPLICA)
                        && held(replica)
                                .filter(own -> !own.equals(current.get()))
                                .isPresent())
                .toList();
    }

    private static Optional<ShardSettings> held(ObservedNode node) {
        return node.condition().flatMap(NodeCondition::shardSettings);
    }

    private boolean isDue(ObservedNode node) {
        Long nanos = sentNanos.get(node.id());
        return nanos == null || context.now().millisSince(nanos) >= RETRY_MILLIS;
    }

    private void send(Shard shard, ObservedNode node, Optional<ShardSettings> settings, Runnable then) {
        sentNanos.put(node.id(), context.now().nanos());
        context.ask(node.node(), new AgentCommand.Inherit(settings), TIMEOUT_MILLIS, outcome -> {
            if (outcome.done() && !outcome.text().isEmpty()) {
                context.recordEvent(
                        Effect.ReportEvent.Level.INFO,
                        shard.id(),
                        "SETTINGS_INHERITED",
                        "Replica " + node.name() + " now has " + outcome.text()
                                + ", because of the settings of its primary.");
            }
            then.run();
        });
    }
}
