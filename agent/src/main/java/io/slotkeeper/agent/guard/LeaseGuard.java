package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.PrimaryTimers;
import io.slotkeeper.agent.node.StallGuard;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.agent.AgentClock;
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
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the core's {@link NodeGuard} to the leader's leases and to the other agents. Runs on the agent's event loop. */
public final class LeaseGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGuard.class);

    private final NodeWatch node;
    private final PeerLeaseTransport peers;
    private final StallGuard stallGuard;
    private final NodeGuard guard;
    private Optional<MessageTransport.Registration> leases = Optional.empty();
    private boolean stopped;
    private AgentIdentity identity;

    /**
     * Creates the guard, which is inactive until {@link #start}.
     *
     * @param sendHeartbeat called when the leader must learn of a change at once
     */
    public LeaseGuard(
            Vertx vertx,
            AgentOptions options,
            DriverSelector driver,
            DataTracker data,
            LongSupplier minTimerMillis,
            Runnable sendHeartbeat) {
        this.node = driver.node();
        this.peers = new PeerLeaseTransport(vertx, options.endpoints());
        this.guard = new NodeGuard(
                new GuardedServer(driver, peers, sendHeartbeat),
                new PrimaryTimers(vertx, options, minTimerMillis),
                new EventLoopClock(vertx),
                data,
                System.nanoTime());
        this.stallGuard =
                new StallGuard(vertx, options, node, () -> guard.timerMillis().filter(millis -> !stopped));
    }

    /** Starts receiving leases for this agent process and serving peer lease requests. */
    public Future<Void> start(MessageTransport transport, AgentIdentity identity) {
        this.identity = identity;
        leases = Optional.of(transport.subscribe(identity.leaseAddress(), this::onLeaseMessage));
        return peers.start(this::answerPeerLeaseRequest);
    }

    /** Stops guarding, without changing the node. */
    public Future<Void> stop() {
        stopped = true;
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
        return guard.takeLeaseStatus(identity);
    }

    /** Called when the node's state may have changed. */
    public void onStateRead() {
        guard.onStateRead();
        stallGuard.onStateRead();
    }

    public StallGuard stallGuard() {
        return stallGuard;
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

    /** The system's monotonic clock, and the timers of the agent's event loop. */
    private static final class EventLoopClock implements AgentClock {
        private final Vertx vertx;
        private long wakeUpTimer = -1;

        EventLoopClock(Vertx vertx) {
            this.vertx = vertx;
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void after(long millis, Runnable action) {
            vertx.setTimer(millis, fired -> action.run());
        }

        @Override
        public void wakeAt(long nanos, Runnable action) {
            vertx.cancelTimer(wakeUpTimer);
            long millis = Math.max(1, (nanos - nanos() + 999_999) / 1_000_000);
            wakeUpTimer = vertx.setTimer(millis, fired -> action.run());
        }
    }
}
