package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.Coverage;
import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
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
 * no former primary still claims slots, or keeps keys that its successor may lack
 * </pre>
 */
final class ReleaseCheck {
    private ReleaseCheck() {}

    /** Objections, each with its remedy; empty when nothing speaks against it. */
    static List<String> objections(List<ShardView> shards) {
        List<String> silent = shards.stream()
                .flatMap(ShardView::nodes)
                .filter(NodeSight::agentLost)
                .map(NodeSight::name)
                .toList();
        if (!silent.isEmpty()) {
            return List.of("the agents of " + String.join(", ", silent)
                    + " are silent, so their nodes cannot get their settings back; start them again");
        }
        return shards.stream().flatMap(ReleaseCheck::risks).toList();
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
        if (!mayOverwrite(shard, replica)) {
            return Optional.empty();
        }
        return Optional.of(primary + " has restarted and would overwrite " + replica.name()
                + ", which may hold what it lacks; "
                + (replica.isUp()
                        ? "wait until it is known whose data counts, or do what `slotkeeper status` says"
                        : "start that one, or take it out: `slotkeeper remove-replica "
                                + replica.node().agent() + "`"));
    }

    private static boolean mayOverwrite(ShardView shard, NodeSight replica) {
        NodeSight primary = shard.primary();
        if (shard.shard().slots().isEmpty()
                || !primary.isUpAs(NodeRole.PRIMARY)
                || primary.view().filter(NodeView::syncHeld).isEmpty()) {
            return false;
        }
        return (replica.isUp() && replica.view().isPresent())
                ? Coverage.of(primary, replica) != Coverage.ALL
                : primary.view().filter(NodeView::isUnproven).isPresent();
    }
}
