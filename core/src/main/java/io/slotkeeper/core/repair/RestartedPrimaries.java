package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tells of a primary that has restarted and stays the primary, since no node has more: no election stands in the history then, and yet what it
 * had not saved is lost.
 */
final class RestartedPrimaries {
    private final LoopContext context;
    /** By shard, the process that was last told of. */
    private final Map<String, String> told = new HashMap<>();

    RestartedPrimaries(LoopContext context) {
        this.context = context;
    }

    /** The data of a shard's primary counts from now on: its replicas may copy it. */
    void counts(Shard shard, NodeSight primary) {
        NodeView now = primary.view().orElseThrow();
        Optional<NodeView> before = context.sessionOf(primary.node()).flatMap(AgentSession::former);
        boolean serves = shard.state() == ShardState.ACTIVE && !shard.slots().isEmpty();
        if (serves && hasRestarted(now, before) && !now.runId().equals(told.put(shard.id(), now.runId()))) {
            context.note(
                    Effect.Note.Level.WARNING,
                    shard.id(),
                    "PRIMARY_RESTARTED",
                    primary.name() + " has restarted, and no other node is known to hold more: shard " + shard.id()
                            + " goes on with what its disk held. "
                            + loss(now, before.filter(former -> !former.runId().equals(now.runId()))));
        }
    }

    /**
     * A replica that was promoted by hand holds back copies too, and so does any young primary whose agent has just started. Of a process that nobody saw
     * end, only a dump tells; but one that was promoted has a former history as well.
     */
    private static boolean hasRestarted(NodeView now, Optional<NodeView> before) {
        if (before.filter(former -> former.runId().equals(now.runId()) && !former.isUnproven())
                .isPresent()) {
            return false;
        }
        boolean another = before.filter(former ->
                        former.role() == NodeRole.PRIMARY && !former.runId().equals(now.runId()))
                .isPresent();
        return now.isUnproven() && (another || !now.resumed().replicationId().isEmpty());
    }

    private static String loss(NodeView now, Optional<NodeView> before) {
        if (before.isEmpty()) {
            return "Writes after its last dump, if there were any, are lost.";
        }
        NodeView former = before.get();
        long missing = former.offset() + 1 - now.resumed().offset();
        String keys = "It has " + now.keys() + " keys, and had " + former.keys();
        return now.resumed().replicationId().equals(former.replicationId()) && missing > 0
                ? keys + "; the " + missing + " bytes of its replication stream after its last dump are lost."
                : keys + "; writes that it had not saved, if there were any, are lost.";
    }
}
