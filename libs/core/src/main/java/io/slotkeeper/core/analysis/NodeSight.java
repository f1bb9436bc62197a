package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ServerRelease;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.Objects;
import java.util.Optional;

/**
 * All that the leader knows of one node at one moment.
 *
 * @param node as in the slot map
 * @param report newest report of its agent about this very node, or about another one at its address; absent when there is none
 * @param agentAlive reports arrive
 * @param agentLost reports have stopped, are about another node by now, or never came although they were waited for
 * @param reachable whether the node answered the leader's own probe; absent while that is not known
 * @param seesPrimary replica: whether its agent reached the shard's primary when it was asked; absent while not known
 * @param cutOffMillis replica: how long it has received nothing although its primary was up, as far as the leader has seen it; 0 when it does
 * @param data what its agent says of the data that the node has now; absent until the agent has read it
 * @param dataAwaited its agent is about to say that: it has found the node, or another process of it, a moment ago
 * @param condition what its agent tells of what clients would meet there; absent when it does not
 * @param killed why its agent has killed the process that was last seen, {@link KillReason#NONE} when it has not
 * @param usurped this coordinator found another server at its address when it last asked
 * @param abandoned its agent is at another address, and finds another node there, or none
 */
public record NodeSight(
        Node node,
        Optional<AgentReport> report,
        boolean agentAlive,
        boolean agentLost,
        Optional<Boolean> reachable,
        Optional<Boolean> seesPrimary,
        long cutOffMillis,
        Optional<DataReport> data,
        boolean dataAwaited,
        Optional<NodeCondition> condition,
        KillReason killed,
        boolean usurped,
        boolean abandoned) {
    /** A link that breaks is there again within a second, unless something is wrong. */
    private static final long CUT_OFF_AFTER_MILLIS = 3000;

    public NodeSight {
        Objects.requireNonNull(node);
        Objects.requireNonNull(report);
        Objects.requireNonNull(reachable);
        Objects.requireNonNull(seesPrimary);
        Objects.requireNonNull(data);
        Objects.requireNonNull(condition);
        Objects.requireNonNull(killed);
    }

    /** A node of whose data nothing is known but what its reports say. */
    public NodeSight(
            Node node,
            Optional<AgentReport> report,
            boolean agentAlive,
            boolean agentLost,
            Optional<Boolean> reachable,
            Optional<Boolean> seesPrimary) {
        this(
                node,
                report,
                agentAlive,
                agentLost,
                reachable,
                seesPrimary,
                0,
                Optional.empty(),
                false,
                Optional.empty(),
                KillReason.NONE,
                false,
                false);
    }

    public NodeId id() {
        return node.id();
    }

    /** What the node last said of itself, through a living agent or a silent one. */
    public Optional<NodeView> view() {
        return report.isPresent() && isAbout(report.get(), node) ? report.get().view() : Optional.empty();
    }

    /** A living agent says that the node answers and is of use. */
    public boolean isUp() {
        return isIn(ProcessState.UP) && report.orElseThrow().problem() == NodeProblem.NONE && !isSupplanted();
    }

    /** A living agent says that the node answers, but not in a way that is of use; a wrong password, for example. */
    public boolean isUnusable() {
        return agentAlive
                && !isGone()
                && report.filter(r -> r.problem() != NodeProblem.NONE).isPresent();
    }

    private static boolean isAbout(AgentReport report, Node node) {
        return report.view().isPresent() && report.view().get().id().equals(node.id());
    }

    /** A living agent says that no process listens at the node's address, or one that is another node. */
    public boolean isGone() {
        return isIn(ProcessState.GONE) || isSupplanted();
    }

    /** Its agent says that it is gone, or nobody hears the agent nor reaches the node. */
    public boolean isDead() {
        return isGone() || (agentLost && reachable.filter(reached -> !reached).isPresent());
    }

    /** A new leader has not heard its agent yet, and still waits for it. */
    public boolean isUnheard() {
        return !agentAlive && !agentLost;
    }

    /** Its process runs, for all that is known, and nobody can ask what it holds. One that loads seems busy or hung now and then. */
    public boolean runsUnasked() {
        return !isUp() && !isDead();
    }

    /** It is gone because its agent has killed it, and said so. */
    public boolean isKilled() {
        return isGone() && killed != KillReason.NONE;
    }

    /**
     * A living agent says that another node answers at this node's address, as after the loss of its nodes.conf: only one
     * process listens there, so this node is gone for good. At another address this node may still run.
     */
    public boolean isSupplanted() {
        return isIn(ProcessState.UP)
                && report.orElseThrow().view().isPresent()
                && !isAbout(report.get(), node)
                && report.get().identity().isAtAddressOf(node);
    }

    /** A living agent says that the process is in one of these states. */
    public boolean isIn(ProcessState... states) {
        if (agentAlive && report.isPresent()) {
            for (ProcessState state : states) {
                if (report.get().process() == state) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The process that was last seen; empty when none was. */
    public String runId() {
        return view().map(NodeView::runId).orElse("");
    }

    /** Its agent, which lives, may kill the node's process. */
    public boolean canBeKilled() {
        return agentAlive && report.filter(r -> r.guarding().canKill()).isPresent();
    }

    /** Its agent was guarding it when it was last heard, if it was: it refuses writes when it has had no lease for long enough. */
    public boolean isGuarded() {
        return !abandoned && report.filter(r -> !r.guarding().guards()).isEmpty();
    }

    /** A replica that has received nothing for so long that something must be wrong. */
    public boolean isCutOff() {
        return cutOffMillis >= CUT_OFF_AFTER_MILLIS;
    }

    /** The node is up and has a role. */
    public boolean isUpAs(NodeRole role) {
        return isUp() && view().isPresent() && view().get().role() == role;
    }

    /** It is up, and yet would refuse writes, or clients. */
    public Optional<WriteObstacle> obstacle() {
        return isUp() ? condition.flatMap(NodeCondition::obstacle) : Optional.empty();
    }

    /** Replication offset as last reported, -1 when unknown. */
    public long offset() {
        return view().map(NodeView::offset).orElse(-1L);
    }

    /** Last reported: the node follows that primary and its link is up. */
    public boolean follows(NodeId primary) {
        return view().map(v -> v.primary().filter(primary::equals).isPresent() && v.linkUp())
                .orElse(false);
    }

    /** {@code 127.0.0.1:7000 (a1)}. */
    public String name() {
        return node.label();
    }

    /** The product and version of the server; empty if its agent has not reported them. */
    public Optional<ServerRelease> release() {
        return condition.flatMap(NodeCondition::release);
    }

    public BootGuard bootGuard() {
        return condition.map(NodeCondition::bootGuard).orElse(BootGuard.UNKNOWN);
    }

    /** The process runs, but a script or a slow command keeps it from answering, or it is stopped. */
    public boolean isBlocked() {
        return isIn(ProcessState.BUSY, ProcessState.SILENT, ProcessState.HUNG);
    }
}
