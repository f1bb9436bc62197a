package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the release command to the agents of a cluster or group that is being released.
 *
 * <p>The agent of a node that is down gets the command too, although it cannot restore any settings. Otherwise it would
 * fence the node's next process, and no leader would lift that fence. Each leadership has its own instance.
 */
public final class ClusterRelease {
    private static final long TIMEOUT_MILLIS = 3000;

    private final LoopContext context;
    private final Predicate<Shard> filter;
    private final Set<NodeId> pending = new HashSet<>();
    /** The nodes whose agents have received the command, whether or not they could apply it. */
    private final Set<NodeId> notified = new HashSet<>();

    /** The primaries that were up, with a replica that was up, when the release began. */
    private final Set<NodeId> runningPrimaries = new HashSet<>();

    /** Creates the release of the shards that the filter selects. */
    public ClusterRelease(LoopContext context, Predicate<Shard> filter) {
        this.context = context;
        this.filter = filter;
    }

    /** Sends the commands that are still needed. Returns true when the release is complete. */
    public boolean advance() {
        boolean done = pending.isEmpty();
        for (Shard shard : shards().map(ShardView::shard).toList()) {
            for (Node node : shard.nodes().toList()) {
                ObservedNode observed = context.observed(node);
                if (needsCommand(observed)) {
                    release(shard, node);
                    done = false;
                }
                done &= observed.isUp() || observed.isDown();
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
        notified.clear();
        runningPrimaries.clear();
        if (wasManaged) {
            shards().filter(shard -> shard.primary().isUp() && shard.anyReplica(ObservedNode::isUp))
                    .forEach(shard -> runningPrimaries.add(shard.primary().id()));
        }
    }

    /**
     * Returns why the release must be aborted, as a clause. Redis would take 15 s to replace a primary that has just
     * died, and by then that primary may be back without its data.
     */
    Optional<String> risk() {
        return shards().map(shard -> shard.primary().isDown()
                                && runningPrimaries.contains(shard.primary().id())
                        ? Optional.of(shard.primary().name() + " has failed")
                        : ReleaseCheck.restartedPrimary(shard).or(() -> refusedNode(shard)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> refusedNode(ShardView shard) {
        return shard.replicas().stream()
                .filter(node ->
                        needsCommand(node) && !shard.evidence().release(node).isPermitted())
                .map(node -> node.name() + " and " + shard.primary().name() + " both act as the primary")
                .findFirst();
    }

    private Stream<ShardView> shards() {
        return context.state().map().shards().stream().filter(filter).map(context::view);
    }

    private boolean needsCommand(ObservedNode observed) {
        if (observed.isIn(ProcessState.GONE)) {
            return observed.isGuarded() || !notified.contains(observed.id());
        }
        // An agent that has just restarted does not know that its node has replaced settings.
        boolean unrestored = !notified.contains(observed.id())
                && !context.management().ownSettings(observed.id()).equals(OwnSettings.NONE);
        return observed.isUp()
                && (unrestored
                        || observed.isGuarded()
                        || observed.reportedState()
                                .filter(nodeState -> !nodeState.configured() && !nodeState.fenced())
                                .filter(nodeState -> nodeState.config().noFailover()
                                        == former(observed.node()).noFailover())
                                .isEmpty());
    }

    private NodeConfig former(Node node) {
        return context.management().originalConfig(node.id());
    }

    private void release(Shard shard, Node node) {
        Optional<Permit<Facts.Release>> permit =
                context.view(shard).evidence().release(context.observed(node)).permit();
        if (permit.isPresent() && pending.add(node.id())) {
            context.send(
                    node,
                    shard.id(),
                    context.state().nextElectionEpoch(shard),
                    PermittedCommands.release(
                            permit.get(), former(node), context.management().ownSettings(node.id())),
                    // A release allows full syncs, so it applies only to the process that was checked.
                    context.allowSyncDeadline(node),
                    TIMEOUT_MILLIS,
                    outcome -> onReply(node, outcome));
        }
    }

    private void onReply(Node node, CommandOutcome outcome) {
        pending.remove(node.id());
        if (outcome.report().isPresent()) {
            notified.add(node.id());
        }
    }
}
