package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.DataTracker;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.Optional;

/**
 * The part of a simulated agent that reads the replication history of its node, and stores it in the data of a primary.
 */
final class FakeHistoryWatch {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final DataTracker dataTracker = new DataTracker();
    private long lastReadNanos = Long.MIN_VALUE / 2;
    private Write markedWrite;

    FakeHistoryWatch(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    DataTracker dataTracker() {
        return dataTracker;
    }

    void onCommand(GuardedCommand command) {
        dataTracker.onCommand(command.command(), command.guard().epoch());
    }

    /** Processes the result of a successful probe of the node. */
    void onProbe(ReportedNodeState nodeState) {
        dataTracker.onProbe(nodeState);
        long now = cluster.nanos();
        if (!dataTracker.isDue(nodeState, now - lastReadNanos)) {
            return;
        }
        lastReadNanos = now;
        FakeNode node = agent.node();
        dataTracker.onChangeCount(node.data == null ? 0 : node.data.number() + 1);
        boolean storesHistory = cluster.redis().storesHistory();
        if (read(nodeState, storesHistory ? Optional.of(node.history) : Optional.empty())) {
            markedWrite = null;
        }
        if (storesHistory
                && (node.data != markedWrite || dataTracker.isUnmarked())
                && dataTracker.mayWriteMarker(nodeState)
                && cluster.redis().acceptsWrites(node)) {
            node.history = dataTracker.nextHistory(nodeState.replicationId(), nodeState.offset());
            markedWrite = node.data;
            Optional.ofNullable(markedWrite).ifPresent(Write::mark);
            cluster.redis().replicateAgentWrite(node, HistoryMarker.bytes(node.history));
            read(nodeState, Optional.of(node.history));
        }
    }

    private boolean read(ReportedNodeState nodeState, Optional<ReplicationHistory> history) {
        long now = cluster.nanos();
        long down = agent.node().linkDownNanos(now);
        DataReport report = new DataReport(
                        agent.name(),
                        nodeState.runId(),
                        nodeState.replicationId(),
                        history,
                        (now - Math.max(0, agent.node().startedNanos)) / SECOND_NANOS,
                        down < 0 ? -1 : down / SECOND_NANOS,
                        agent.node().forkOffset(),
                        agent.node().link.authFails && down >= 0 ? "the primary refuses its password" : "")
                .withPreviousReplicationId(agent.node().formerReplicationId);
        boolean restarted = dataTracker
                .newest()
                .filter(before -> !before.runId().equals(nodeState.runId()))
                .isPresent();
        dataTracker.onDataRead(
                report.withFiles(agent.node().disk.report(agent.node(), DataTracker.isAtRest(nodeState, report))),
                nodeState.offset());
        return restarted;
    }
}
