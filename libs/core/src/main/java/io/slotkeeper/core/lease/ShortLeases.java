package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces the regular lease of a primary with a short one, if the setting is below 500 ms. The first matching row
 * applies:
 *
 * <pre>
 * situation                                                          granted lease
 * the regular lease was extended, or the agent has little CPU time   regular
 * a peer lease is not available to bridge a late renewal             regular
 * an operation is running, and may keep the agents busy              regular
 * the renewals have not passed the {@link ShortLeaseTrial}           {@link LeaseTiming#trial}
 * otherwise                                                          short
 * </pre>
 *
 * <p>Short leases are not in the Raft log. Only the leader that granted one relies on its expiry. Later leaders and
 * restarted agents wait for the regular lease, so a lease can return to that length with the next grant.
 */
public final class ShortLeases {
    /** The time for a replica's agent to report the result of its probe. */
    private static final long PROBE_REPORT_MILLIS = 25;

    private final LoopContext context;
    private final LeaseTiming setting;
    private final Map<String, Primary> primariesByAgent = new LinkedHashMap<>();

    /** The state of one primary. */
    private static final class Primary {
        private final String shard;
        private final ShortLeaseTrial trial;
        private boolean eligible;
        private boolean probesWarmedUp;
        /** The arrival time of the heartbeat after which the primary was last probed. */
        private long probedAfterNanos;

        Primary(String shard, ShortLeaseTrial trial) {
            this.shard = shard;
            this.trial = trial;
        }
    }

    ShortLeases(LoopContext context) {
        this.context = context;
        this.setting = context.options().leaseSetting();
    }

    /** Returns the lease of a shard for the status: a short lease that its primary's agent reports, or the log's. */
    public static LeaseTiming inEffect(ClusterModel model, Shard shard) {
        LeaseTiming setting = model.options().leaseSetting();
        boolean isShort = setting.isShort()
                && model.heartbeats()
                        .noteOf(shard.primary())
                        .map(AgentLeaseStatus::leaseMillis)
                        .equals(Optional.of(setting.leaseMillis()));
        return isShort ? setting : model.leaseOf(shard.id());
    }

    /**
     * Returns the lease for a heartbeat that is about to be acknowledged.
     *
     * @param regular the lease that {@link LeaseLengths} allows; the result is never longer
     * @param neededMillis the lease that the agent's CPU limit requires
     */
    LeaseTiming of(Shard shard, AgentSession session, LeaseTiming regular, long neededMillis) {
        if (!setting.isShort()) {
            return regular;
        }
        Primary primary = primariesByAgent.computeIfAbsent(
                shard.primary().agent(), agent -> new Primary(shard.id(), new ShortLeaseTrial(setting, context.now())));
        boolean wasShort = primary.trial.isPassed();
        Optional<String> obstacle = obstacle(shard, regular, neededMillis);
        primary.eligible = obstacle.isEmpty();
        if (primary.eligible) {
            primary.trial.onRenewal(session.receivedNanos(), context.now());
        } else {
            primary.trial.restart(context.now());
        }
        LeaseTiming lease = primary.trial.isPassed() ? setting : primary.eligible ? setting.trial() : regular;
        if (wasShort && !lease.isShort()) {
            report(shard, lease, "LEASE_LONGER", obstacle.orElse("a renewal was late"));
        } else if (!wasShort && lease.isShort()) {
            report(shard, lease, "LEASE_SHORTER", "renewals have been on time for a while");
        }
        return lease;
    }

    /** Returns why the shard's primary must keep its regular lease, if it must. */
    private Optional<String> obstacle(Shard shard, LeaseTiming regular, long neededMillis) {
        if (neededMillis > setting.leaseMillis()) {
            return Optional.of("the primary's agent gets little CPU time");
        }
        if (!regular.equals(setting.regular())) {
            return Optional.of("renewals were late");
        }
        ShardView view = context.view(shard);
        if (!arePeersReady(view)) {
            return Optional.of("a replica is not available");
        }
        return context.state().operationsOf(shard.id()).hasLive()
                ? Optional.of("an operation is running")
                : Optional.empty();
    }

    private boolean arePeersReady(ShardView view) {
        List<Node> peers = context.state().maintenance().replicaRoles().leasePeers(view.shard());
        return !peers.isEmpty()
                && !view.anyReplica(replica -> peers.contains(replica.node())
                        && !(replica.isUp() && replica.follows(view.primary().id())));
    }

    private void report(Shard shard, LeaseTiming lease, String code, String reason) {
        context.emit(new Effect.ReportEvent(
                Effect.ReportEvent.Level.INFO, shard.id(), code, LeaseLengths.describe(shard, lease, reason)));
    }

    /** Returns whether the agent's heartbeats must be acknowledged without waiting for the next tick. */
    boolean needsPromptRenewal(String agent) {
        Primary primary = primariesByAgent.get(agent);
        return primary != null && primary.eligible;
    }

    /** Forgets former primaries, and probes the silent ones and at most one that is new on trial. */
    void tick() {
        primariesByAgent.entrySet().removeIf(entry -> shardOf(entry.getKey(), entry.getValue())
                .isEmpty());
        primariesByAgent.forEach((agent, primary) ->
                context.detector().session(agent).ifPresent(session -> probeIfSilent(primary, session)));
        primariesByAgent.values().stream()
                .filter(primary -> primary.eligible && !primary.probesWarmedUp)
                .findFirst()
                .ifPresent(this::warmUpProbes);
    }

    /**
     * Probes a healthy primary while it still has a regular lease. On a busy host, a JVM's first probe stalls it for
     * longer than a short lease. That would stop the leader and the peers at once, just when a renewal is late.
     */
    private void warmUpProbes(Primary primary) {
        primary.probesWarmedUp = true;
        ShardView view = viewOf(primary);
        SilentNodeProbe.start(context, view, view.primary());
    }

    private ShardView viewOf(Primary primary) {
        return context.view(context.state().map().shard(primary.shard).orElseThrow());
    }

    private Optional<Shard> shardOf(String agent, Primary primary) {
        return context.state().map().shard(primary.shard).filter(shard -> shard.primary()
                .agent()
                .equals(agent));
    }

    /**
     * Probes a primary once after two missed heartbeats, so that the results are known when its short lease has expired.
     * Only the connect timeout is shorter than usual. A host accepts connections even while its server is busy, so a
     * slow server has as much time to reply as with a regular lease.
     */
    private void probeIfSilent(Primary primary, AgentSession session) {
        long silentMillis = context.now().millisSince(session.receivedNanos());
        if (silentMillis <= 2 * setting.heartbeatMillis()
                || primary.probedAfterNanos == session.receivedNanos()
                || context.detector().shortLeaseOf(session).isEmpty()) {
            return;
        }
        primary.probedAfterNanos = session.receivedNanos();
        ShardView view = viewOf(primary);
        int connectMillis = (int) setting.renewWithinMillis();
        SilentNodeProbe.start(context, view, view.primary(), Optional.of(connectMillis));
        long leaseLeftMillis = setting.fencedAfterNanos() / 1_000_000 + 1 - silentMillis;
        context.emit(new Effect.WakeUp(Math.max(leaseLeftMillis, connectMillis + PROBE_REPORT_MILLIS)));
    }
}
