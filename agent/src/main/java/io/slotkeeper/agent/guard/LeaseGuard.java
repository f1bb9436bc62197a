package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.process.CpuLimitWatch;
import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.core.agent.DataTracker;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ViewDigest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the core's {@link NodeGuard} to the leader's leases and to the other agents. Runs on the agent's event loop. */
public final class LeaseGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGuard.class);
    private static final long LATE_HEARTBEAT_MILLIS = 20;

    private final NodeWatch node;
    private final PeerLeaseTransport peers;
    private final CpuLimitWatch cpuLimit;
    private final NodeGuard guard;
    private Optional<MessageTransport.Registration> leases = Optional.empty();
    private Runnable cpuLimitChanged = () -> {};
    private AgentIdentity identity;

    /**
     * Creates the guard, which is inactive until {@link #start}.
     *
     * @param endpoints the address at which other agents reach this agent
     */
    public LeaseGuard(
            Vertx vertx, AgentEndpoints endpoints, NodeDriver driver, NodeSettings settings, DataTracker data) {
        this.node = driver.node();
        this.peers = new PeerLeaseTransport(vertx, endpoints);
        this.cpuLimit = new CpuLimitWatch(vertx, () -> cpuLimitChanged.run());
        this.guard = new NodeGuard(
                new GuardedServer(driver, settings, peers), new EventLoopClock(vertx), data, System.nanoTime());
    }

    /** Starts receiving leases for this agent process and serving peer lease requests. */
    public Future<Void> start(MessageTransport transport, AgentIdentity identity) {
        this.identity = identity;
        leases = Optional.of(transport.subscribe(identity.leaseAddress(), this::onLeaseMessage));
        return peers.start(this::answerPeerLeaseRequest);
    }

    /** Stops guarding, without changing the node. */
    public Future<Void> stop() {
        guard.stop();
        leases.ifPresent(MessageTransport.Registration::cancel);
        return peers.stop();
    }

    public NodeGuard decisions() {
        return guard;
    }

    /** Returns the agent's fencing capabilities, for its node reports. */
    public GuardStatus guardStatus() {
        return new GuardStatus(
                node.process().canKill(),
                guard.enforcesLease(),
                peers.host(),
                peers.port(),
                0,
                ViewDigest.ofNodes(guard.peerReplicas()));
    }

    /** Returns the agent's own status for the heartbeat that is being sent. */
    public AgentLeaseStatus leaseStatus() {
        return guard.takeLeaseStatus(identity, cpuLimit.millicores());
    }

    /** Called after each periodic heartbeat, with the milliseconds by which it was late. */
    public void onHeartbeatSent(long lateMillis) {
        cpuLimit.checkIfDue(lateMillis >= LATE_HEARTBEAT_MILLIS);
    }

    public void onCpuLimitChange(Runnable listener) {
        cpuLimitChanged = listener;
    }

    private void onLeaseMessage(byte[] message) {
        try {
            guard.onLeaseGranted(LeaseGrant.decode(message));
        } catch (MalformedEncodingException e) {
            LOG.warn("Failed to decode a lease: {}", e.getMessage());
        }
    }

    private PeerLeaseReply answerPeerLeaseRequest(PeerLeaseRequest request) {
        PeerLeaseReply reply = guard.answer(request);
        LOG.debug("Peer lease request for {}: granted={} {}", request.primary(), reply.granted(), reply.text());
        return reply;
    }
}
