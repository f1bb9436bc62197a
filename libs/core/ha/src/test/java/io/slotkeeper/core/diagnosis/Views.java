package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/** Builds observed nodes and reported states for shard s1, which has primary 1 and replicas 2 and 3. */
public final class Views {
    static final CommittedData NOTHING_COMMITTED =
            new CommittedData(Optional.empty(), DataBounds.NONE, offset -> false, 0, 0);

    private Views() {}

    public static ObservedNode up(int number) {
        return observed(number, ProcessState.UP, nodeState(number));
    }

    public static ObservedNode down(int number) {
        return observed(number, ProcessState.GONE, nodeState(number));
    }

    /** Returns a node whose agent reports that another node answers at its address. */
    public static ObservedNode replacedAtAddress(int number) {
        return observed(number, ProcessState.UP, nodeState(9));
    }

    /** Returns a node whose agent now manages another node at another address. */
    public static ObservedNode agentMoved(int number) {
        AgentReport report = Samples.report(9, "i1", 1, ProcessState.UP, nodeState(9));
        return withoutDetails(
                Samples.node(number), Optional.of(report), true, false, Optional.empty(), Optional.empty());
    }

    public static ObservedNode observed(int number, ProcessState process, ReportedNodeState nodeState) {
        AgentReport report = Samples.report(number, "i1", 1, process, nodeState);
        return withoutDetails(
                Samples.node(number), Optional.of(report), true, false, Optional.empty(), Optional.empty());
    }

    /** Returns a node that responds but has no reported state, because its agent has the wrong password. */
    public static ObservedNode wrongPassword(int number) {
        AgentReport r = up(number).report().orElseThrow();
        AgentReport refused = new AgentReport(
                r.identity(),
                r.sequence(),
                r.sentNanos(),
                ProcessState.UP,
                0,
                0,
                NodeProblem.WRONG_PASSWORD,
                r.guardStatus(),
                Optional.empty());
        return withoutDetails(
                Samples.node(number), Optional.of(refused), true, false, Optional.empty(), Optional.empty());
    }

    public static ObservedNode silent(int number, Boolean reachable) {
        return withoutDetails(
                Samples.node(number),
                up(number).report(),
                false,
                true,
                Optional.ofNullable(reachable),
                Optional.empty());
    }

    /** Returns a copy whose agent had no lease yet at the time of its last heartbeat. */
    public static ObservedNode withoutLeaseEnforcement(ObservedNode s) {
        AgentReport r = s.report().orElseThrow();
        return withoutDetails(
                s.node(),
                Optional.of(r.with(r.guardStatus().withoutLeaseEnforcement())),
                s.agentAlive(),
                s.agentLost(),
                s.reachable(),
                s.seesPrimary());
    }

    /** Returns a running replica whose link is up, with the result of its agent's probe of the primary. */
    public static ObservedNode probedPrimary(int number, boolean reached) {
        ObservedNode s = up(number);
        return withoutDetails(s.node(), s.report(), true, false, Optional.empty(), Optional.of(reached));
    }

    /** Returns a copy whose agent is not allowed to kill the process. */
    public static ObservedNode unkillable(ObservedNode s) {
        AgentReport weak = s.report().orElseThrow().with(GuardStatus.NONE);
        return withoutDetails(s.node(), Optional.of(weak), true, false, Optional.empty(), Optional.empty());
    }

    /** Returns a copy with the given data report. */
    public static ObservedNode withData(ObservedNode s, DataReport data) {
        return new ObservedNode(
                s.node(),
                s.report(),
                s.agentAlive(),
                s.agentLost(),
                s.reachable(),
                s.seesPrimary(),
                0,
                Optional.of(data),
                false,
                s.condition(),
                s.addressTaken(),
                s.agentMoved(),
                s.crossCheck());
    }

    /** Returns a copy whose data report is still pending. */
    public static ObservedNode withPendingDataReport(ObservedNode s) {
        return new ObservedNode(
                s.node(),
                s.report(),
                s.agentAlive(),
                s.agentLost(),
                s.reachable(),
                s.seesPrimary(),
                0,
                Optional.empty(),
                true,
                s.condition(),
                s.addressTaken(),
                s.agentMoved(),
                s.crossCheck());
    }

    /** Returns a copy of a replica that has received nothing from its primary for the given time. */
    public static ObservedNode cutOff(ObservedNode s, long millis) {
        return new ObservedNode(
                s.node(),
                s.report(),
                s.agentAlive(),
                s.agentLost(),
                s.reachable(),
                s.seesPrimary(),
                millis,
                s.data(),
                s.dataAwaited(),
                s.condition(),
                s.addressTaken(),
                s.agentMoved(),
                s.crossCheck());
    }

    public static ReportedNodeState nodeState(int number) {
        return number == 1 ? Samples.primaryView(1) : Samples.replicaView(number, 1);
    }

    /** Returns a copy whose agent reports why the node rejects writes. */
    public static ObservedNode withWriteObstacle(ObservedNode s, WriteObstacle obstacle) {
        NodeCondition condition =
                NodeCondition.of(s.node().agent(), "i1", Optional.of(obstacle), Optional.empty(), Optional.empty());
        return new ObservedNode(
                s.node(),
                s.report(),
                s.agentAlive(),
                s.agentLost(),
                s.reachable(),
                s.seesPrimary(),
                s.cutOffMillis(),
                s.data(),
                s.dataAwaited(),
                Optional.of(condition),
                s.addressTaken(),
                s.agentMoved(),
                s.crossCheck());
    }

    /** Returns a copy with another replication ID, key count and offset. */
    public static ReportedNodeState with(ReportedNodeState v, String history, long keys, long offset) {
        return new ReportedNodeState(
                v.id(),
                v.runId(),
                v.serverVersion(),
                v.role(),
                v.primary(),
                history,
                offset,
                v.linkUp(),
                v.synced(),
                keys,
                v.configEpoch(),
                v.slots(),
                v.viewDigest(),
                v.knownNodes(),
                v.anomalies(),
                v.clusterOk(),
                v.fenced(),
                v.fullSyncBlocked(),
                v.configured(),
                v.config(),
                v.replicaRequirement(),
                v.resumePoint());
    }

    /**
     * Returns the state of a primary that has just started from an RDB and has written nothing since. The RDB ends at
     * the given offset of the given history.
     */
    public static ReportedNodeState resumed(ReportedNodeState v, String history, long offset) {
        return blockingFullSyncs(
                with(v, "new", v.keys(), offset - 1), v.config(), new ResumePoint(history, offset), true, false);
    }

    /** Returns the state of a primary that was elected after its start and still blocks full syncs. */
    public static ReportedNodeState elected(ReportedNodeState v) {
        NodeConfig config = new NodeConfig(true, false, false, 15_000, true, SyncGuard.ELECTED.delaySeconds(), 0, 10);
        return blockingFullSyncs(v, config, ResumePoint.UNKNOWN, true, false);
    }

    /** Returns the state of a primary that started from a file without a replication ID and was fenced immediately. */
    public static ReportedNodeState fenced(ReportedNodeState v) {
        return blockingFullSyncs(v, v.config(), ResumePoint.UNKNOWN, true, true);
    }

    /** Returns the state of such a primary before it is fenced, while the server itself still rejects writes. */
    public static ReportedNodeState starting(ReportedNodeState v) {
        return blockingFullSyncs(v, v.config(), ResumePoint.UNKNOWN, false, false);
    }

    private static ReportedNodeState blockingFullSyncs(
            ReportedNodeState v, NodeConfig config, ResumePoint resumed, boolean clusterOk, boolean fenced) {
        return new ReportedNodeState(
                v.id(),
                v.runId(),
                v.serverVersion(),
                v.role(),
                v.primary(),
                v.replicationId(),
                v.offset(),
                v.linkUp(),
                v.synced(),
                v.keys(),
                v.configEpoch(),
                v.slots(),
                v.viewDigest(),
                v.knownNodes(),
                v.anomalies(),
                clusterOk,
                fenced,
                true,
                v.configured(),
                config,
                v.replicaRequirement(),
                resumed);
    }

    /** Returns the state of a replica of the given primary, with the given link and sync status. */
    public static ReportedNodeState following(int number, int primary, boolean linkUp, boolean synced) {
        ReportedNodeState v = Samples.replicaView(number, primary);
        return new ReportedNodeState(
                v.id(),
                v.runId(),
                v.serverVersion(),
                NodeRole.REPLICA,
                v.primary(),
                v.replicationId(),
                v.offset(),
                linkUp,
                synced,
                v.keys(),
                v.configEpoch(),
                v.slots(),
                v.viewDigest(),
                v.knownNodes(),
                v.anomalies(),
                v.clusterOk(),
                v.fenced(),
                v.fullSyncBlocked(),
                v.configured(),
                v.config(),
                v.replicaRequirement(),
                ResumePoint.UNKNOWN);
    }

    public static ShardView shard(ObservedNode primary, ObservedNode... replicas) {
        return shard(ShardState.ACTIVE, primary, replicas);
    }

    public static ShardView shard(ShardState state, ObservedNode primary, ObservedNode... replicas) {
        return new ShardView(
                Samples.s1().withState(state),
                primary,
                List.of(replicas),
                SlotSet.empty(),
                SlotSet.empty(),
                false,
                Optional.empty(),
                NOTHING_COMMITTED);
    }

    /** Returns a node about whose data and condition nothing is known. */
    public static ObservedNode withoutDetails(
            Node node,
            Optional<AgentReport> report,
            boolean agentAlive,
            boolean agentLost,
            Optional<Boolean> reachable,
            Optional<Boolean> seesPrimary) {
        return new ObservedNode(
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
                false,
                false,
                CrossCheck.NOT_NEEDED);
    }
}
