package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ServerRelease;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.raftlog.ReplicaProcess;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * A snapshot of everything that the leader knows about one node.
 *
 * @param node the node, as in the slot map
 * @param report the latest report of its agent, about this node or about another node at its address; absent if there
 *     is none
 * @param agentAlive the agent is sending heartbeats
 * @param agentLost the heartbeats have stopped, now describe another node, or did not arrive within the initial wait
 * @param reachable whether the node answered the leader's own probe; absent if unknown
 * @param seesPrimary for a replica: whether its agent reached the shard's primary on request; absent if unknown
 * @param cutOffMillis for a replica: how long the leader has observed it receiving no replication data while its
 *     primary was up; 0 while it replicates
 * @param data the agent's report on the node's current data; absent until the agent has read it
 * @param dataAwaited that report is about to arrive, because the agent has only just found the node or a new process of
 *     it
 * @param condition the agent's report on write obstacles and configuration; absent if there is none
 * @param addressTaken this coordinator's last probe found a different server at the node's address
 * @param agentMoved the agent has moved to another address, where it finds a different node or none
 * @param crossCheck what other hosts have found out, if the agent cannot reach the node
 */
public record ObservedNode(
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
        boolean addressTaken,
        boolean agentMoved,
        CrossCheck crossCheck) {

    public ObservedNode {
        Objects.requireNonNull(node);
        Objects.requireNonNull(report);
        Objects.requireNonNull(reachable);
        Objects.requireNonNull(seesPrimary);
        Objects.requireNonNull(data);
        Objects.requireNonNull(condition);
    }

    public NodeId id() {
        return node.id();
    }

    /** Returns the state that the node last reported, even if its agent has stopped sending heartbeats since. */
    public Optional<ReportedNodeState> reportedState() {
        return report.isPresent() && isAbout(report.get(), node) ? report.get().nodeState() : Optional.empty();
    }

    /** Returns whether the {@link #reportedState} is known and matches. */
    public boolean reports(Predicate<ReportedNodeState> predicate) {
        return reportedState().filter(predicate).isPresent();
    }

    /** Returns whether a live agent reports that the node responds and is usable. */
    public boolean isUp() {
        return isIn(ProcessState.UP) && report.orElseThrow().problem() == NodeProblem.NONE && !isReplacedAtAddress();
    }

    /**
     * Returns whether the node is up and its agent has read its state. An agent that has just started can report a
     * slow node as up before that, so every decision that depends on the node's data must check this.
     */
    public boolean isUpWithState() {
        return isUp() && reportedState().isPresent();
    }

    /** Returns whether the node is up, and the report on its data is about to arrive. */
    public boolean isDataExpected() {
        return dataAwaited && isUp();
    }

    /** Returns whether a live agent reports that the node responds but is unusable, for example because of a wrong
     * password.
     */
    public boolean isUnusable() {
        return agentAlive
                && !isDown()
                && report.filter(r -> r.problem() != NodeProblem.NONE).isPresent();
    }

    private static boolean isAbout(AgentReport report, Node node) {
        return report.nodeState().isPresent() && report.nodeState().get().id().equals(node.id());
    }

    /**
     * Returns whether a live agent reports that the process is down, or that a different node answers at its address.
     */
    public boolean isDown() {
        return isIn(ProcessState.GONE) || isReplacedAtAddress();
    }

    /**
     * Returns whether the agent reports the node as down, or the agent is lost and the leader cannot reach the node.
     */
    public boolean isPresumedDead() {
        return isDown() || (agentLost && reachable.filter(reached -> !reached).isPresent());
    }

    /** Returns whether a new leader is still waiting for the first heartbeat of the node's agent. */
    public boolean awaitsFirstHeartbeat() {
        return !agentAlive && !agentLost;
    }

    /**
     * Returns whether the process may be running, but cannot be queried for its data. A node that is loading sometimes
     * appears busy or hung.
     */
    public boolean isRunningButUnavailable() {
        return isUp() ? !isUpWithState() : !isPresumedDead();
    }

    /** Returns the lease timer that the node's agent holds on another node; empty if the agent does not support timers. */
    public Optional<TimerStatus> timer() {
        return condition.flatMap(NodeCondition::timer);
    }

    /**
     * Returns whether a live agent reports a different node at this node's address, for example after the loss of
     * nodes.conf. Only one process can listen there, so this node is permanently lost. If the agent has another
     * address, this node may still be running.
     */
    public boolean isReplacedAtAddress() {
        return isIn(ProcessState.UP)
                && report.orElseThrow().nodeState().isPresent()
                && !isAbout(report.get(), node)
                && report.get().identity().isAtAddressOf(node);
    }

    /** Returns the state in the last report, corrected by the {@link CrossCheck}. */
    public ProcessState process() {
        if (report.isEmpty()) {
            return ProcessState.UNKNOWN;
        }
        return crossCheck == CrossCheck.NOT_NEEDED
                ? report.get().process()
                : crossCheck.correct(report.get(), contactLoss());
    }

    private ContactLoss contactLoss() {
        return condition.map(NodeCondition::contactLoss).orElse(ContactLoss.NONE);
    }

    /** Returns whether the node is running, although its agent cannot reach it. */
    public boolean isHidden() {
        return crossCheck == CrossCheck.ALIVE && isIn(ProcessState.SILENT);
    }

    /** Returns whether the node counts as hung only because it has not answered for too long: its process still runs. */
    public boolean isBusyTooLong() {
        return isIn(ProcessState.HUNG) && report.orElseThrow().downMicros() == 0;
    }

    /** Like {@link #isBusyTooLong}, and the server replies with {@code BUSY}. */
    public boolean isInScriptTooLong() {
        return isBusyTooLong() && contactLoss() == ContactLoss.NONE;
    }

    /** Returns whether this replica has failed to apply commands of its primary, and so lacks writes despite its offset. */
    public boolean hasDiverged() {
        return condition.filter(facts -> facts.applyErrors() > 0).isPresent();
    }

    /** Returns whether a live agent reports the process in one of these states, and no other host contradicts it. */
    public boolean isIn(ProcessState... states) {
        if (agentAlive && report.isPresent()) {
            ProcessState current = process();
            for (ProcessState state : states) {
                if (current == state) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the run ID of the last known process, or an empty string if there is none. */
    public String runId() {
        return reportedState().map(ReportedNodeState::runId).orElse("");
    }

    /** Returns whether the agent is alive and can kill the server process. */
    public boolean canBeKilled() {
        return agentAlive && report.filter(r -> r.guardStatus().canKill()).isPresent();
    }

    /**
     * Returns whether the node is expected to be fenced when its lease expires. That requires an agent that has not moved
     * away, and that either enforced the lease in its last heartbeat or has not sent a heartbeat yet.
     */
    public boolean isGuarded() {
        return !agentMoved
                && report.filter(r -> !r.guardStatus().enforcesLease()).isEmpty();
    }

    /** Like {@link #isGuarded}, but the agent must also have been able to reach the node, or to kill it. */
    public boolean stopsWithoutLease() {
        return isGuarded()
                && (contactLoss() == ContactLoss.NONE
                        || report.filter(r -> r.guardStatus().canKill()).isPresent());
    }

    /** Returns whether this replica has received no replication data for longer than a normal reconnect takes. */
    public boolean isCutOff() {
        return cutOffMillis >= DataBounds.MAX_LAG_MILLIS;
    }

    /** Returns whether the node is up and reports that role. */
    public boolean isUpAs(NodeRole role) {
        return isUpWithState() && reportedState().get().role() == role;
    }

    /** Returns the reason why the node would reject writes or clients although it is up. */
    public Optional<WriteObstacle> obstacle() {
        return isUp() ? condition.flatMap(NodeCondition::obstacle) : Optional.empty();
    }

    /** Returns the last reported replication offset, or -1 if unknown. */
    public long offset() {
        return reportedState().map(ReportedNodeState::offset).orElse(-1L);
    }

    /** Returns whether the node, as last reported, replicates from that primary and its link is up. */
    public boolean follows(NodeId primary) {
        return reportedState()
                .map(v -> v.primary().filter(primary::equals).isPresent() && v.linkUp())
                .orElse(false);
    }

    /** Returns the name used in messages, such as {@code 127.0.0.1:7000 (a1)}. */
    public String name() {
        return node.label();
    }

    /** Returns the product and version of the server; empty if its agent has not reported them. */
    public Optional<ServerRelease> release() {
        return condition.flatMap(NodeCondition::release);
    }

    /** Returns the promotion priority. A lower number is preferred, and 0 means that the node is never promoted automatically. */
    public int priority() {
        return condition
                .map(NodeCondition::priority)
                .orElse(OptionalInt.empty())
                .orElse(NodeCondition.DEFAULT_PRIORITY);
    }

    public BootGuard bootGuard() {
        return condition.map(NodeCondition::bootGuard).orElse(BootGuard.UNKNOWN);
    }

    /**
     * Returns whether the process exists but does not respond, because it runs a script or a slow command, or is
     * stopped.
     */
    public boolean isBlocked() {
        return isIn(ProcessState.BUSY, ProcessState.SILENT, ProcessState.HUNG);
    }

    /** Returns what a checkpoint records of this replica. */
    public ReplicaProcess asReplicaProcess() {
        Optional<ReportedNodeState> state = reportedState().filter(known -> known.role() == NodeRole.REPLICA);
        return report().map(last -> new ReplicaProcess(
                        id(),
                        state.map(ReportedNodeState::runId).orElse(""),
                        state.map(ReportedNodeState::replicationId).orElse(""),
                        last.identity().instance(),
                        last.sentNanos()))
                .orElseGet(() -> ReplicaProcess.unknown(id()));
    }

    /** Returns whether the last report is about this process. */
    public boolean runs(ReplicaProcess recorded) {
        return !recorded.runId().isEmpty() && recorded.runId().equals(runId());
    }

    /** Returns whether no process but the current one can have acknowledged writes since the record. */
    public boolean continues(ReplicaProcess recorded) {
        return runs(recorded)
                || condition()
                        .filter(facts -> facts.instance().equals(recorded.agentInstance())
                                && facts.isSoleProcessSince(runId(), recorded.agentNanos()))
                        .isPresent();
    }

    /** Returns whether the same agent reports that the replica has been down or frozen ever since the record. */
    public boolean isAbsentSince(ReplicaProcess recorded) {
        return isAbsent()
                && report().filter(last -> last.identity().instance().equals(recorded.agentInstance()))
                        .filter(last -> last.sentNanos() - recorded.agentNanos() <= 1000 * last.downMicros())
                        .isPresent();
    }

    /** Returns whether a new checkpoint would allow a proof about this replica that the record does not. */
    public boolean hasChangedSince(ReplicaProcess recorded) {
        if (isAbsent()) {
            return !isAbsentSince(recorded);
        }
        ReplicaProcess current = asReplicaProcess();
        return isUpAs(NodeRole.REPLICA)
                && !(recorded.runId().equals(current.runId())
                        && recorded.replicationId().equals(current.replicationId()));
    }

    /** Needs evidence about the process. A replica that only does not answer its agent may still answer {@code WAIT}. */
    private boolean isAbsent() {
        return isIn(ProcessState.GONE, ProcessState.HUNG)
                && report().orElseThrow().downMicros() > 0;
    }
}
