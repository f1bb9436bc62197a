package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sends the release command to the agents of a cluster that is being released.
 *
 * <p>The agent of a node that is down gets the command too, although it cannot restore any settings. Otherwise it would
 * fence the node's next process, and no leader would lift that fence. Each leadership has its own instance.
 */
final class HandBack {
    private static final long TIMEOUT_MILLIS = 3000;

    private final LoopContext context;
    private final Set<NodeId> underWay = new HashSet<>();
    /** The nodes whose agents have received the command, whether or not they could apply it. */
    private final Set<NodeId> told = new HashSet<>();

    /** The primaries that were up, with a replica that was up, when the release began. */
    private final Set<NodeId> runningPrimaries = new HashSet<>();

    HandBack(LoopContext context) {
        this.context = context;
    }

    /** Sends the commands that are still needed. Returns true when the release is complete. */
    boolean advance() {
        boolean done = underWay.isEmpty();
        for (Shard shard : context.state().map().shards()) {
            for (Node node : shard.nodes().toList()) {
                NodeSight sight = context.sight(node);
                if (needsOrder(sight)) {
                    release(shard, node);
                    done = false;
                }
                done &= sight.isUp() || sight.isGone();
            }
        }
        return done;
    }

    /**
     * Resets the state after a change of the management mode, so that a later release starts from the beginning.
     *
     * @param wasManaged whether Slotkeeper was replacing failed primaries until now
     */
    void restart(boolean wasManaged) {
        told.clear();
        runningPrimaries.clear();
        if (wasManaged) {
            shards().filter(shard -> shard.primary().isUp() && shard.anyReplica(NodeSight::isUp))
                    .forEach(shard -> runningPrimaries.add(shard.primary().id()));
        }
    }

    /**
     * Returns why the release must be aborted, as a clause. Redis would take 15 s to replace a primary that has just
     * died, and by then that primary may be back without its data.
     */
    Optional<String> risk() {
        return shards().map(shard -> shard.primary().isGone()
                                && runningPrimaries.contains(shard.primary().id())
                        ? Optional.of(shard.primary().name() + " has failed")
                        : ReleaseCheck.restartedPrimary(shard))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Stream<ShardView> shards() {
        return context.state().map().shards().stream().map(context::view);
    }

    private boolean needsOrder(NodeSight sight) {
        if (sight.isIn(ProcessState.GONE)) {
            return sight.isGuarded() || !told.contains(sight.id());
        }
        return sight.isUp()
                && (sight.isGuarded()
                        || sight.view()
                                .filter(view -> !view.configured() && !view.fenced())
                                .filter(view -> view.config().noFailover()
                                        == former(sight.node()).noFailover())
                                .isEmpty());
    }

    private NodeConfig former(Node node) {
        return context.custody().former(node.id());
    }

    private void release(Shard shard, Node node) {
        if (underWay.add(node.id())) {
            context.send(
                    node,
                    shard.id(),
                    context.state().nextElectionEpoch(shard),
                    new Order.Release(former(node)),
                    // A release allows full syncs, so it applies only to the process that was checked.
                    context.deadlineToFeed(node),
                    TIMEOUT_MILLIS,
                    outcome -> answered(node, outcome));
        }
    }

    private void answered(Node node, CommandOutcome outcome) {
        underWay.remove(node.id());
        if (outcome.report().isPresent()) {
            told.add(node.id());
        }
    }
}
