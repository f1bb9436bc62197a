package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.CrossCheck;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges the probes of servers that their own agents cannot reach; see {@link CrossCheck}. Only results from after the start
 * of a check count, and any sign of life wins. This is in-memory state of one leadership.
 */
public final class CrossChecks {
    /** A replica notices within this time that its primary has exited, even if the primary's host has restarted. */
    private static final long LINK_CLOSES_MILLIS = 2000;

    private final ClusterModel model;
    private final ProbeResults probes;
    private final Map<NodeId, Long> beganNanos = new HashMap<>();

    CrossChecks(ClusterModel model, ProbeResults probes) {
        this.model = model;
        this.probes = probes;
    }

    /** Begins the check of a node, and returns whether it is new. */
    public boolean begin(NodeId node) {
        return beganNanos.putIfAbsent(node, model.now().nanos()) == null;
    }

    public void end(NodeId node) {
        beganNanos.remove(node);
    }

    /** Returns the result so far. Only the leader probes, and only the members of shards. */
    CrossCheck resultFor(Node node, AgentReport report, ContactLoss loss) {
        if (!CrossCheck.isNeeded(report, loss) || !model.leader()) {
            return CrossCheck.NOT_NEEDED;
        }
        Optional<Shard> shard = model.state().map().shardOf(node.id());
        Long began = beganNanos.get(node.id());
        if (shard.isEmpty() || began == null) {
            return shard.isEmpty() ? CrossCheck.NOT_NEEDED : CrossCheck.PENDING;
        }
        List<Node> witnesses = shard.get()
                .nodes()
                .filter(other -> !other.equals(node) && model.isReported(other))
                .toList();
        return judge(node.id(), witnesses, CrossCheck.claimsExit(report, loss), began);
    }

    private CrossCheck judge(NodeId node, List<Node> witnesses, boolean claimsExit, long began) {
        Moment now = model.now();
        Optional<Boolean> own =
                probes.isReachable(node, model.state().map(), now).filter(reached -> probes.isProbedSince(node, began));
        boolean alive = own.orElse(false);
        boolean pending = own.isEmpty();
        for (Node witness : witnesses) {
            Optional<Boolean> reached = probes.isReachableFrom(witness.id(), node, now)
                    .filter(result -> probes.isProbedSince(witness.id(), node, began));
            boolean linked = isLinked(witness, node);
            // A blocked server keeps its links too, so a link only disproves an exit.
            alive |= reached.orElse(false) || (linked && claimsExit && now.millisSince(began) > LINK_CLOSES_MILLIS);
            pending |= linked && (claimsExit || reached.isEmpty());
        }
        if (alive) {
            return CrossCheck.ALIVE;
        }
        return pending ? CrossCheck.PENDING : CrossCheck.UNREACHABLE;
    }

    private boolean isLinked(Node replica, NodeId primary) {
        return model.sessionOf(replica)
                .map(AgentSession::report)
                .filter(report -> report.process() == ProcessState.UP)
                .flatMap(AgentReport::nodeState)
                .filter(state -> state.linkUp() && state.primary().equals(Optional.of(primary)))
                .isPresent();
    }
}
