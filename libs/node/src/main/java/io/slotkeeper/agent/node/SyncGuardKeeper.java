package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.SyncGuardPolicy;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the transitions of {@link SyncGuardPolicy}. Also stands in for a missing boot guard, and performs those of {@link Parking}. Runs
 * on the agent's event loop.
 */
final class SyncGuardKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(SyncGuardKeeper.class);

    private final NodeWatch node;
    private final RedisAddress address;
    private final ServerMode mode;
    private final NodeWatch.Listener leases;

    private final SyncGuardPolicy policy = new SyncGuardPolicy();
    private boolean changing;
    private boolean fencing;
    private boolean unparking;
    private boolean roleRefusalLogged;

    SyncGuardKeeper(NodeWatch node, RedisAddress address, ServerMode mode, NodeWatch.Listener leases) {
        this.node = node;
        this.address = address;
        this.mode = mode;
        this.leases = leases;
    }

    /** Sets the parts of the boot guard that the probe has found missing. Called after every complete probe. */
    void guardNewProcess(NodeProbe probe) {
        if (probe.needsFence() && !fencing) {
            fencing = true;
            node.run(mode.fence())
                    .map(replies -> replies.stream().noneMatch(NodeReply::isError))
                    .otherwise(false)
                    .onSuccess(confirmed -> {
                        fencing = false;
                        probe.onFenceEnded(confirmed);
                        LOG.warn(
                                "The node at {} has started without a fence, and {}",
                                address,
                                confirmed ? "is fenced now" : "could not be fenced");
                    });
        }
        if (probe.tryBeginSyncBlock()) {
            markUnverified().onComplete(answered -> probe.onSyncBlockEnded());
        }
        if (probe.tryBeginParking()) {
            setRole(Parking.PARK).onComplete(done -> LOG.debug("Parked the unverified node at {}", address));
        } else if (probe.needsUnparking() && !unparking) {
            unparking = true;
            setRole(Parking.UNPARK).onComplete(done -> unparking = false);
        }
    }

    private Future<?> setRole(RedisRequest replicaOf) {
        return node.run(replicaOf).onSuccess(reply -> {
            if (reply.isError() && !roleRefusalLogged) {
                roleRefusalLogged = true;
                LOG.error("The node at {} refused REPLICAOF: {}", address, reply.error());
            }
        });
    }

    /** Blocks full syncs on a process that started without the boot guard. Only a leader can unblock them. */
    private Future<?> markUnverified() {
        LOG.warn(
                "The node at {} has started without blocking full syncs; they are blocked now, until its data is verified",
                address);
        return node.run(List.of(
                        RedisRequest.configSet(SyncGuard.SETTING, SyncGuard.UNVERIFIED.value()),
                        RedisRequest.configSet("repl-diskless-sync", "yes"),
                        RedisRequest.configSet(NodeSettings.SYNC_MAX_REPLICAS, "0")))
                // Ignore the last reply: Redis 6.2 neither has nor needs that setting.
                .onSuccess(replies -> replies.stream()
                        .limit(2)
                        .filter(NodeReply::isError)
                        .forEach(reply -> LOG.error(
                                "The node at {} refused to block full syncs and may overwrite its replicas: {}",
                                address,
                                reply.error())))
                .onFailure(e ->
                        LOG.warn("Lost the connection to the node at {} before its full syncs were blocked", address));
    }

    /** Applies the transition that a fresh view of the node calls for, if any. */
    void onView(ReportedNodeState nodeState, NodeProbe probe) {
        boolean leased = leases.isConfirmedPrimary();
        SyncGuard next = policy.next(new SyncGuardPolicy.View(
                nodeState, probe.isSyncRequested(), probe.hasPreviousStream(), leased, leases.hasTimerExpired()));
        if (next != nodeState.syncGuard()) {
            change(
                    nodeState,
                    next,
                    (info, fenced) -> fenced == nodeState.fenced()
                            && info.isPrimary() == (nodeState.role() == NodeRole.PRIMARY)
                            && info.linkUp() == nodeState.linkUp()
                            && info.text("master_replid").equals(nodeState.replicationId())
                            && leased == leases.isConfirmedPrimary()
                            && (!nodeState.isStandalone() || node.settings().isManaged()));
        }
    }

    /**
     * Changes the guard state after reading the node again, because the view may predate a fence, a promotion or
     * another guard change.
     */
    private void change(ReportedNodeState nodeState, SyncGuard next, BiPredicate<InfoReply, Boolean> stillApplies) {
        if (changing) {
            return;
        }
        changing = true;
        node.run(List.of(
                        RedisRequest.configGet(SyncGuard.SETTING),
                        RedisRequest.configGet(FenceValue.SETTING),
                        RedisRequest.configGet(NodeSettings.MAX_LAG),
                        RedisRequest.INFO_REPLICATION))
                .compose(now -> {
                    boolean fenced = FenceValue.isFence(now.get(1).setting())
                            && !NodeSettings.isOff(now.get(2).setting());
                    return SyncGuard.parse(now.get(0).setting()) == nodeState.syncGuard()
                                    && stillApplies.test(now.get(3).info(), fenced)
                            ? node.run(RedisRequest.configSet(SyncGuard.SETTING, next.value()))
                            : Future.succeededFuture();
                })
                .onComplete(done -> changing = false)
                .onFailure(e -> LOG.debug("Failed to change the sync guard; retrying after the next probe", e));
    }
}
