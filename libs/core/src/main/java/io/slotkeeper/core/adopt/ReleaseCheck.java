package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What speaks against handing a cluster back. A node that is released accepts writes and feeds its replicas, so no data may hang on its doing
 * neither. Pure.
 *
 * <pre>
 * every agent is heard
 * no primary holds back copies from a replica that has, or may have, what it lacks
 * no primary may turn out to be such a one
 * no former primary still claims slots, or keeps keys that its successor may lack
 * </pre>
 */
final class ReleaseCheck {
    private ReleaseCheck() {}

    /** Objections, each with its remedy; empty when nothing speaks against it. */
    static List<String> objections(List<ShardView> shards) {
        List<String> silent = shards.stream()
                .flatMap(ShardView::nodes)
                .filter(node -> !node.agentAlive())
                .map(NodeSight::name)
                .toList();
        if (!silent.isEmpty()) {
            return List.of(
                    "the agents of " + String.join(", ", silent)
                            + " are silent or elsewhere, so their nodes cannot get their settings back; start them again, beside their nodes");
        }
        return shards.stream().flatMap(ReleaseCheck::risks).toList();
    }

    /** Why a release that has begun must not go on, as a clause: a primary has restarted since, and would overwrite a replica. */
    static Optional<String> restartedPrimary(ShardView shard) {
        return shard.replicas().stream()
                .filter(replica -> Evidence.mayOverwrite(shard, replica))
                .map(replica -> shard.primary().name() + " has restarted, and " + replica.name()
                        + " may hold data that it lacks")
                .findFirst();
    }

    private static Stream<String> risks(ShardView shard) {
        return shard.replicas().stream().flatMap(replica -> risk(shard, replica).stream());
    }

    private static Optional<String> risk(ShardView shard, NodeSight replica) {
        String primary = shard.primary().name();
        if (Evidence.claims(shard, replica) || Evidence.clingsToKeys(shard, replica)) {
            return Optional.of(replica.name() + " takes itself for a primary beside " + primary
                    + ", and Redis would drop the data of one of them; wait until it follows, or do what `slotkeeper"
                    + " status` says");
        }
        if (!shard.shard().slots().isEmpty() && hasUnknownData(shard.primary())) {
            return Optional.of(primary + " does not tell what it holds, and might overwrite " + replica.name()
                    + " with less; wait until it answers, or do what `slotkeeper status` says");
        }
        if (!shard.shard().slots().isEmpty() && shard.primary().isGone() && runsWithoutTakingOver(replica)) {
            return Optional.of(primary + " is down, and might come back with less than " + replica.name()
                    + ", which cannot take over; do what `slotkeeper status` says first");
        }
        if (!Evidence.mayOverwrite(shard, replica)) {
            return Optional.empty();
        }
        return Optional.of(primary + " has restarted and would overwrite " + replica.name()
                + ", which may hold what it lacks; "
                + (replica.isUp()
                        ? "wait until it is known whose data counts, or do what `slotkeeper status` says"
                        : "start that one, or take it out: `slotkeeper remove-replica "
                                + replica.node().agent() + "`"));
    }

    /** It is released as soon as it answers, whatever it turns out to hold. One that is merely slow has what it had. */
    private static boolean hasUnknownData(NodeSight primary) {
        if (primary.isUp() || primary.isGone()) {
            return false;
        }
        return primary.isUnusable()
                || primary.isIn(ProcessState.LOADING)
                || primary.view().map(NodeView::isUnproven).orElse(true);
    }

    /** Redis promotes no replica that has had no link since its start. */
    private static boolean runsWithoutTakingOver(NodeSight replica) {
        return !replica.isGone()
                && !(replica.isUp() && replica.view().filter(NodeView::synced).isPresent());
    }
}
