package io.slotkeeper.agent.guard;

import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.TimerRequests;
import io.slotkeeper.core.agent.GuardedNode;
import io.slotkeeper.core.agent.LeaseEffect;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the decisions of the {@link NodeGuard} on a real server. Runs on the agent's event loop. */
final class GuardedServer implements GuardedNode {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedServer.class);

    private final DriverSelector driver;
    private final NodeWatch node;
    private final NodeSettings settings;
    private final PeerLeaseTransport peers;
    private final Runnable sendHeartbeat;

    /** Whether the agent's user may not deduct expired timers. No holder can arm one then, so someone else has raised the count. */
    private boolean countDenied;

    GuardedServer(DriverSelector driver, PeerLeaseTransport peers, Runnable sendHeartbeat) {
        this.sendHeartbeat = sendHeartbeat;
        this.driver = driver;
        this.node = driver.node();
        this.settings = node.settings();
        this.peers = peers;
    }

    @Override
    public NodeState state() {
        return node.state();
    }

    @Override
    public boolean isViewFresh() {
        return node.isViewFresh();
    }

    @Override
    public boolean isStandalone() {
        return driver.isStandalone();
    }

    @Override
    public NodeId idKnownToReplicas(ReportedNodeState nodeState) {
        return driver.selected().idKnownToReplicas(nodeState);
    }

    @Override
    public boolean isManaged() {
        return settings.isManaged();
    }

    @Override
    public void setManaged(boolean managed) {
        settings.managed(managed);
    }

    @Override
    public void fence(Consumer<Boolean> onResult) {
        node.runAndRefresh(driver.fence())
                .map(replies -> replies.stream().noneMatch(NodeReply::isError))
                .onFailure(e -> LOG.debug("The fence could not be set: {}", e.getMessage()))
                .otherwise(false)
                .onSuccess(onResult::accept);
    }

    @Override
    public void liftFence(Runnable onFailure) {
        node.runAndRefresh(List.of(RedisRequest.configSet(NodeSettings.MIN_REPLICAS, settings.unfencedValue())))
                .map(replies -> replies.get(0).error())
                .otherwise(Throwable::toString)
                .onSuccess(problem -> {
                    if (!problem.isEmpty()) {
                        LOG.warn("The node's fence could not be lifted: {}", problem);
                        onFailure.run();
                    }
                });
    }

    @Override
    public void unpause(Runnable onFailure) {
        node.run(RedisRequest.UNPAUSE).onComplete(result -> {
            if (result.failed() || result.result().isError("BUSY")) {
                onFailure.run();
            }
        });
    }

    @Override
    public long expiredTimers() {
        return countDenied ? 0 : node.expiredTimers();
    }

    @Override
    public void pauseWrites(boolean counted) {
        node.runAndRefresh(counted ? List.of(TimerRequests.PAUSE, TimerRequests.COUNT) : List.of(TimerRequests.PAUSE));
    }

    @Override
    public void resumeWrites(LongPredicate test, Consumer<Boolean> onResult) {
        node.run(TimerRequests.STATISTICS)
                .compose(statistics -> {
                    long count = countDenied ? 0 : TimerRequests.expiredIn(statistics);
                    return !statistics.isError() && test.test(count) ? resume(count) : Future.succeededFuture(false);
                })
                .otherwise(false)
                .onSuccess(resumed -> {
                    onResult.accept(resumed);
                    if (resumed) {
                        LOG.info("Writes have resumed after a late renewal of the lease");
                        node.refresh();
                    }
                });
    }

    private Future<Boolean> resume(long count) {
        return node.run(TimerRequests.resume(count)).map(replies -> {
            countDenied |= replies.stream().anyMatch(reply -> reply.isError("NOPERM"));
            return !replies.get(0).isError();
        });
    }

    @Override
    public void dismissClients() {
        LOG.info("The node has lost its lease; disconnecting its clients, so that they look up the primary");
        node.run(List.of(
                TimerRequests.DISCONNECT_CLIENTS,
                RedisRequest.of("CLIENT", "KILL", "TYPE", "pubsub"),
                RedisRequest.UNPAUSE));
    }

    @Override
    public void onTimersChanged() {
        sendHeartbeat.run();
    }

    @Override
    public void requestPeerLease(LeasePeer peer, PeerLeaseRequest request, Consumer<PeerLeaseReply> onReply) {
        // An agent that has restarted without a leader has not received the host names of its shard.
        peers.requestLease(peer, request)
                .compose(reply -> driver.selected()
                        .idByIpAddress()
                        .filter(id -> !reply.granted())
                        .map(id -> peers.requestLease(peer, request.withPrimary(id)))
                        .orElseGet(() -> Future.succeededFuture(reply)))
                .onSuccess(onReply::accept)
                .onFailure(e -> LOG.debug("No peer lease from the agent of {}: {}", peer.node(), e.getMessage()));
    }

    @Override
    public void onDecision(LeaseEffect decision) {
        if (decision instanceof LeaseEffect.Pause) {
            LOG.warn(
                    "Pausing writes: the node has neither a lease from the leader nor peer leases from the agents of all its replicas");
        } else if (decision instanceof LeaseEffect.Fence) {
            LOG.warn("Fencing the node: another node may be serving its slots");
        } else if (decision instanceof LeaseEffect.Refence) {
            LOG.warn(
                    "The node's fence was lifted externally. Fencing it again, because another node may be serving its slots");
        } else if (decision instanceof LeaseEffect.Unfence) {
            LOG.info("The node may accept writes again");
        }
    }
}
