package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.CrossCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;

/** Combines the heartbeats, the probe results and the replicated state into an {@link ObservedNode}. */
final class NodeObserver {
    private final ClusterModel model;
    private final ProbeResults probeResults;
    private final BrokenLinks brokenLinks;

    NodeObserver(ClusterModel model, ProbeResults probeResults, BrokenLinks brokenLinks) {
        this.model = model;
        this.probeResults = probeResults;
        this.brokenLinks = brokenLinks;
    }

    /** Returns the session of the node's agent, unless the agent's latest report is about a different node. */
    Optional<AgentSession> sessionOf(Node node) {
        Optional<AgentSession> session = model.detector().session(node.agent());
        return session.isPresent() && isAboutAnother(session.get().report(), node) ? Optional.empty() : session;
    }

    /**
     * Returns whether the report describes a different node. A closed port at a different address proves nothing about
     * this node. An unidentified process at that address may be this node after an address change.
     */
    private static boolean isAboutAnother(AgentReport report, Node node) {
        return report.nodeState().isPresent()
                ? !report.nodeState().get().id().equals(node.id())
                : report.process() == ProcessState.GONE && !report.identity().isAtAddressOf(node);
    }

    /** Returns the session of the node's agent if that agent reports a different node at this node's address. */
    private Optional<AgentSession> sessionOfReplacement(Node node) {
        return model.detector()
                .session(node.agent())
                .filter(session -> session.report().process() == ProcessState.UP)
                .filter(session -> session.report().identity().isAtAddressOf(node));
    }

    /**
     * Returns everything that is currently known about a node.
     *
     * @param primary the node's primary, if the result should show whether the node can reach it
     */
    ObservedNode observed(Node node, Optional<NodeId> primary) {
        Optional<AgentSession> session = sessionOf(node).or(() -> sessionOfReplacement(node));
        boolean alive = session.isPresent() && model.detector().isAlive(node.agent(), model.now());
        boolean abandoned =
                session.isEmpty() && model.detector().session(node.agent()).isPresent();
        boolean lost =
                abandoned || (!alive && model.detector().isLost(node.agent(), model.leaderSinceNanos(), model.now()));
        Optional<DataReport> data =
                model.heartbeats().dataOf(node, session).map(report -> withOutlivedElection(node, report));
        Optional<NodeCondition> condition = session.flatMap(model.heartbeats()::conditionOf);
        return new ObservedNode(
                node,
                session.map(AgentSession::report),
                alive,
                lost,
                probeResults.isReachable(node.id(), model.state().map(), model.now()),
                primary.flatMap(p -> probeResults.isReachableFrom(node.id(), p, model.now())),
                brokenLinks.outageMillis(node.id()),
                data,
                data.isEmpty() && alive && isDataAwaited(session.get()),
                condition,
                probeResults.isAddressTakenOver(node.id(), model.now()),
                abandoned,
                alive ? crossCheck(node, session.get().report(), condition) : CrossCheck.NOT_NEEDED);
    }

    private CrossCheck crossCheck(Node node, AgentReport report, Optional<NodeCondition> condition) {
        return report.process() == ProcessState.UP && report.silentMicros() == 0
                ? CrossCheck.NOT_NEEDED
                : model.crossChecks()
                        .resultFor(
                                node,
                                report,
                                condition.map(NodeCondition::contactLoss).orElse(ContactLoss.NONE));
    }

    /**
     * Returns whether a data report is still expected. A report can be lost, for example in a network partition, but an
     * agent that has sent one before sends the next within a second.
     */
    private boolean isDataAwaited(AgentSession session) {
        return model.now().millisSince(session.processSinceNanos()) < ClusterModel.DATA_REPORT_TIMEOUT_MILLIS
                || model.heartbeats().isDataAwaited(session);
    }

    /**
     * Completes a primary's data report from the Raft log. The primary's replication history may not show yet that the
     * primary kept serving after an aborted election.
     */
    private DataReport withOutlivedElection(Node node, DataReport data) {
        long outlived = model.state()
                .map()
                .shardOf(node.id())
                .filter(shard -> shard.primary().id().equals(node.id()))
                .map(model.state()::survivedElection)
                .orElse(0L);
        return outlived == 0 ? data : data.withSurvivedElection(outlived);
    }
}
