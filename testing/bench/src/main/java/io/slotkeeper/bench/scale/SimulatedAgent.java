package io.slotkeeper.bench.scale;

import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.detect.HeartbeatPacer;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates the agent of one node of a {@link SimulatedCluster}. It sends the coordinators the same messages as a real
 * agent, with the same encodings and intervals. It accepts leases, and answers every command with DONE. Confined to one
 * event loop.
 */
final class SimulatedAgent {

    static final long BEAT_MILLIS = 100;

    private static final int BEATS_PER_SECOND = 10;
    private static final int BEATS_PER_LOAD = 20;
    private static final long NANOS_PER_BYTE = 100_000;
    private static final long START_NANOS = System.nanoTime();

    private final SimulatedCluster cluster;
    private final int node;
    private final AgentIdentity identity;
    private final NodeCondition condition;
    private final Heartbeats heartbeats;
    private final Listener listener;
    private final HeartbeatPacer pacer = new HeartbeatPacer(BEAT_MILLIS);
    private Optional<LeaseGrant> lease = Optional.empty();
    private Optional<DataReport> data = Optional.empty();
    private ReportedNodeState nodeState;
    private long sequence;
    private long beats;
    private boolean dataDue;
    private boolean loadDue;

    /** Whether the last grant was valid when it arrived. A new primary gets its peers in an expired one. */
    private boolean leaseWasValid;

    /** Receives the events that a real agent would act on. */
    interface Listener {

        void onPromoted(int node);

        /** A lease arrived after the previous one had expired. */
        void onLateLease();
    }

    SimulatedAgent(
            SimulatedCluster cluster, int node, AgentIdentity identity, MessageTransport transport, Listener listener) {
        this.cluster = cluster;
        this.node = node;
        this.identity = identity;
        this.heartbeats = new Heartbeats(transport);
        this.condition = NodeCondition.of(
                identity.name(),
                identity.instance(),
                Optional.empty(),
                Optional.of(Map.of("default", "0")),
                Optional.of(Map.of()));
        this.listener = listener;
        this.beats = node;
        transport.subscribe(identity.leaseAddress(), message -> onLeaseGranted(LeaseGrant.decode(message)));
        transport.handleRequests(
                identity.commandAddress(),
                message -> Future.succeededFuture(
                        execute(GuardedCommand.decode(message)).encode()));
        transport.handleRequests(AddressNames.frames(identity.name()), frame -> Future.succeededFuture(new byte[0]));
    }

    /**
     * Sends a periodic heartbeat if one is due, and returns whether it did. Call this every {@link #BEAT_MILLIS}. The
     * interval is that of a real agent, rounded down to whole beats.
     *
     * @param lateMillis the time since this call was due
     */
    boolean beat(long lateMillis) {
        beats++;
        dataDue |= beats % BEATS_PER_SECOND == 0;
        loadDue |= beats % BEATS_PER_LOAD == 0;
        if (beats % (pacer.intervalMillis(timing(), System.nanoTime()) / BEAT_MILLIS) != 0) {
            return false;
        }
        send(dataDue, loadDue);
        pacer.onHeartbeatSent(lateMillis, System.nanoTime());
        dataDue = false;
        loadDue = false;
        return true;
    }

    void report() {
        send(false, false);
    }

    private LeaseTiming timing() {
        return lease.map(LeaseGrant::timing).orElseGet(LeaseTiming::defaults);
    }

    private void send(boolean readsData, boolean measuresLoad) {
        AgentReport report = buildReport();
        pacer.onReportSent(report);
        String name = identity.name();
        if (readsData) {
            ReplicationHistory history = ReplicationHistory.parse(
                    nodeState.replicationId().substring(0, 12) + ":" + nodeState.offset() + ":0");
            data = Optional.of(new DataReport(
                    name,
                    nodeState.runId(),
                    nodeState.replicationId(),
                    Optional.of(history),
                    beats / BEATS_PER_SECOND,
                    -1,
                    0,
                    ""));
        }
        long leaseMillis = timing().leaseMillis();
        heartbeats.send(new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.of(new AgentLeaseStatus(name, identity.instance(), leaseMillis, 0, Optional.empty())),
                data,
                Optional.of(condition),
                Optional.of(new ExternalAddressReport(name, Optional.empty())),
                measuresLoad
                        ? Optional.of(new NodeLoad(
                                name, Map.of(NodeLoad.MEMORY_BYTES, nodeState.offset(), NodeLoad.CLIENTS, 1L)))
                        : Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    }

    private AgentReport buildReport() {
        long now = System.nanoTime();
        boolean up = cluster.isUp(node);
        if (up) {
            nodeState = cluster.nodeState(node, (now - START_NANOS) / NANOS_PER_BYTE);
        }
        GuardStatus guardStatus = new GuardStatus(true, true, identity.host(), identity.port(), 0, 0);
        return new AgentReport(
                identity,
                ++sequence,
                now,
                up ? ProcessState.UP : ProcessState.GONE,
                up ? 0 : 1,
                0,
                NodeProblem.NONE,
                guardStatus,
                Optional.of(nodeState));
    }

    private void onLeaseGranted(LeaseGrant grant) {
        lease.filter(last -> leaseWasValid && last.runId().equals(grant.runId()) && isExpired(last))
                .ifPresent(over -> listener.onLateLease());
        lease = Optional.of(grant);
        leaseWasValid = !isExpired(grant);
    }

    private static boolean isExpired(LeaseGrant grant) {
        return System.nanoTime() - grant.sentNanos() > grant.timing().leaseNanos();
    }

    private CommandReply execute(GuardedCommand command) {
        if (command.command() instanceof AgentCommand.Promote && cluster.promote(node)) {
            listener.onPromoted(node);
        }
        return new CommandReply(command.id(), CommandReply.Result.DONE, "", -1, 0, buildReport());
    }
}
