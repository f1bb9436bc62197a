package io.slotkeeper.core.analysis;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/** Sights and views of shard s1: primary 1, replicas 2 and 3. */
public final class Views {
    private Views() {}

    public static ObservedNode up(int number) {
        return observed(number, ProcessState.UP, view(number));
    }

    public static ObservedNode gone(int number) {
        return observed(number, ProcessState.GONE, view(number));
    }

    /** Its agent says that another node answers at its address. */
    public static ObservedNode supplanted(int number) {
        return observed(number, ProcessState.UP, view(9));
    }

    /** Its agent guards another node now, at another address. */
    public static ObservedNode abandoned(int number) {
        AgentReport report = Samples.report(9, "i1", 1, ProcessState.UP, view(9));
        return new ObservedNode(
                Samples.node(number), Optional.of(report), true, false, Optional.empty(), Optional.empty());
    }

    public static ObservedNode observed(int number, ProcessState process, ReportedNodeState view) {
        AgentReport report = Samples.report(number, "i1", 1, process, view);
        return new ObservedNode(
                Samples.node(number), Optional.of(report), true, false, Optional.empty(), Optional.empty());
    }

    /** It answers, but its agent has the wrong password, so it says nothing of itself. */
    public static ObservedNode refusing(int number) {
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
        return new ObservedNode(
                Samples.node(number), Optional.of(refused), true, false, Optional.empty(), Optional.empty());
    }

    public static ObservedNode silent(int number, Boolean reachable) {
        return new ObservedNode(
                Samples.node(number),
                up(number).report(),
                false,
                true,
                Optional.ofNullable(reachable),
                Optional.empty());
    }

    /** The same, but its agent had no lease yet when it was last heard. */
    public static ObservedNode unguarded(ObservedNode s) {
        AgentReport r = s.report().orElseThrow();
        return new ObservedNode(
                s.node(),
                Optional.of(r.with(r.guardStatus().withoutLeaseEnforcement())),
                s.agentAlive(),
                s.agentLost(),
                s.reachable(),
                s.seesPrimary());
    }

    /** A replica that is up, and whose agent reached the primary, or did not. Its own link is up. */
    public static ObservedNode seeing(int number, boolean reached) {
        ObservedNode s = up(number);
        return new ObservedNode(s.node(), s.report(), true, false, Optional.empty(), Optional.of(reached));
    }

    /** The same, but its agent may not kill its process. */
    public static ObservedNode unkillable(ObservedNode s) {
        AgentReport weak = s.report().orElseThrow().with(GuardStatus.NONE);
        return new ObservedNode(s.node(), Optional.of(weak), true, false, Optional.empty(), Optional.empty());
    }

    /** The same, and its agent has told of its data. */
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
                s.killReason(),
                s.addressTaken(),
                s.agentMoved());
    }

    /** The same, and its agent is about to tell of its data. */
    public static ObservedNode awaited(ObservedNode s) {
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
                s.killReason(),
                s.addressTaken(),
                s.agentMoved());
    }

    /** A replica that has received nothing for so long. */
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
                s.killReason(),
                s.addressTaken(),
                s.agentMoved());
    }

    public static ReportedNodeState view(int number) {
        return number == 1 ? Samples.primaryView(1) : Samples.replicaView(number, 1);
    }

    /** Its agent tells why clients get nothing done there. */
    public static ObservedNode hindered(ObservedNode s, WriteObstacle obstacle) {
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
                s.killReason(),
                s.addressTaken(),
                s.agentMoved());
    }

    /** A view with another history, number of keys and offset. */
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

    /** A primary that has just started from a dump of a history, which ended at this offset, and has written nothing since. */
    public static ReportedNodeState resumed(ReportedNodeState v, String history, long offset) {
        return holding(with(v, "new", v.keys(), offset - 1), v.config(), new ResumePoint(history, offset), true, false);
    }

    /** A primary that was elected since it started, and holds back copies still. */
    public static ReportedNodeState elected(ReportedNodeState v) {
        NodeConfig config = new NodeConfig(true, false, false, 15_000, true, SyncGuard.ELECTED.delaySeconds(), 0, 10);
        return holding(v, config, ResumePoint.UNKNOWN, true, false);
    }

    /** A primary that has started from a file which names no history, and was fenced at once. */
    public static ReportedNodeState fenced(ReportedNodeState v) {
        return holding(v, v.config(), ResumePoint.UNKNOWN, true, true);
    }

    /** The same before its fence, while it refuses writes by itself. */
    public static ReportedNodeState starting(ReportedNodeState v) {
        return holding(v, v.config(), ResumePoint.UNKNOWN, false, false);
    }

    private static ReportedNodeState holding(ReportedNodeState v, NodeConfig config, ResumePoint resumed, boolean clusterOk, boolean fenced) {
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

    /** A replica's view that follows another node, with its link and sync as given. */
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
                Samples.s1().withState(state), primary, List.of(replicas), SlotSet.empty(), SlotSet.empty(), false);
    }
}
