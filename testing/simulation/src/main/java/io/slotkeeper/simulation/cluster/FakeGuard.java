package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.lease.FenceTimer;
import io.slotkeeper.core.lease.LeaseEffect;
import io.slotkeeper.core.lease.LeaseEvent;
import io.slotkeeper.core.lease.LeaseKeeper;
import io.slotkeeper.core.lease.Promises;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.EndorseReply;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Endorser;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;

/**
 * Runs the lease and peer lease logic of a simulated agent. Commands to the agent's own node take no time, unless the
 * node hangs.
 */
final class FakeGuard {
    private static final long RETRY_MICROS = 10_000;
    private static final long LONG_AGO_NANOS = 60_000_000_000L;

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private LeaseKeeper keeper = new LeaseKeeper(LeaseTiming.defaults());
    private final Promises promises;
    private final FenceTimer fences = new FenceTimer();
    private Optional<LeaseEffect.Kill> killed = Optional.empty();
    private boolean stopped;
    private long releasedNanos = Long.MIN_VALUE;
    private long wishes;
    private long reportedCpuLimit;
    private List<NodeId> digested = List.of();
    private long digest = ViewDigest.ofNodes(List.of());

    FakeGuard(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
        this.promises = new Promises(agent.clockNanos() - (cluster.has(Flaw.PROMISE_FORGOTTEN) ? LONG_AGO_NANOS : 0));
    }

    /** Disables this guard because the agent process has exited. */
    void stop() {
        stopped = true;
    }

    void look() {
        FakeNode node = agent.node();
        if (!node.up) {
            step(new LeaseEvent.NodeGone());
        } else if (!node.hung) {
            NodeView view = cluster.redis().view(node);
            fences.onView(view, agent.clockNanos());
            boolean primary = view.role() == NodeRole.PRIMARY && !view.slots().isEmpty();
            step(new LeaseEvent.NodeSeen(view.id(), view.runId(), primary, view.fenced(), agent.lacksData(view)));
        }
        step(new LeaseEvent.Tick());
    }

    void granted(LeaseGrant grant) {
        agent.process().run(() -> {
            if (grant.sentNanos() > releasedNanos) {
                fences.onLeaseGranted();
                step(new LeaseEvent.Granted(grant));
            }
        });
    }

    void released() {
        releasedNanos = agent.clockNanos();
        keeper = new LeaseKeeper(LeaseTiming.defaults());
    }

    LeaseTiming timing() {
        return keeper.timing();
    }

    boolean guards() {
        return keeper.guards();
    }

    long askedReplicas() {
        List<NodeId> asked = keeper.askedReplicas();
        if (!asked.equals(digested)) {
            digested = asked;
            digest = ViewDigest.ofNodes(asked);
        }
        return digest;
    }

    Optional<String> objection(Order.Promote order) {
        return promises.objection(order, agent.clockNanos());
    }

    void promoting(Order.Promote order, Guard guard) {
        step(new LeaseEvent.Promoted(
                cluster.redis().view(agent.node()).runId(), agent.clockNanos(), order.timing(), guard));
    }

    void fencedByOrder(long epoch) {
        cluster.trace(() -> agent.name() + " is fenced by command");
        step(new LeaseEvent.FenceOrdered(epoch));
    }

    void writesPaused(long millis) {
        long grace = keeper.pauseGraceNanos();
        FakeNode node = agent.node();
        if (grace > 0 && node.up && node.role == NodeRole.PRIMARY) {
            node.pausedUntilNanos = cluster.nanos() + grace + (millis + Order.PauseWrites.OUTLASTS_MILLIS) * 1_000_000;
        }
        step(new LeaseEvent.WritesPaused(agent.clockNanos() + millis * 1_000_000, grace));
    }

    void writesResumed() {
        step(new LeaseEvent.WritesResumed());
    }

    /**
     * Returns whether the node may serve full syncs. Probes first, because a real agent reaches a restarted node only
     * over a new connection, and reads the node's state first.
     */
    boolean mayFeed(Guard guard) {
        look();
        return keeper.mayFeed(guard);
    }

    boolean mayUnfence(long epoch) {
        if (!keeper.mayUnfence(epoch, agent.clockNanos()) && !cluster.has(Flaw.UNFENCED_WITHOUT_LEASE)) {
            return false;
        }
        cluster.trace(() -> agent.name() + " is unfenced by command");
        step(new LeaseEvent.UnfenceOrdered());
        return true;
    }

    private void step(LeaseEvent event) {
        if (!stopped && agent.isRunning()) {
            keeper.step(event, agent.clockNanos()).forEach(this::perform);
        }
    }

    private void perform(LeaseEffect effect) {
        if (!(effect instanceof LeaseEffect.WakeAt || effect instanceof LeaseEffect.Examine)) {
            cluster.trace(() -> agent.name() + " decides " + effect.getClass().getSimpleName());
        }
        FakeNode node = agent.node();
        if (effect instanceof LeaseEffect.Ask ask) {
            ask.endorsers().stream().filter(endorser -> endorser.port() != 0).forEach(endorser -> ask(ask, endorser));
        } else if (effect instanceof LeaseEffect.Fence) {
            fences.onLeaseExpired();
            fence(node);
        } else if (effect instanceof LeaseEffect.Refence) {
            node.fenced = true;
        } else if (effect instanceof LeaseEffect.Unfence) {
            node.fenced = node.fenced && (!node.up || node.hung);
        } else if (effect instanceof LeaseEffect.Unpause) {
            node.pausedUntilNanos = Long.MIN_VALUE;
        } else if (effect instanceof LeaseEffect.Examine examine) {
            long waited = cluster.has(Flaw.WAITING_NOT_COUNTED) ? 0 : node.starvation.waitedNanos(cluster.nanos());
            step(new LeaseEvent.Examined(examine.runId(), waited));
        } else if (effect instanceof LeaseEffect.Kill kill) {
            killed = Optional.of(kill);
            cluster.redis().crash(node);
        } else if (effect instanceof LeaseEffect.WakeAt wake) {
            wakeAt(wake.nanos());
        }
    }

    /** Sends a heartbeat at once if the CPU limit has changed. */
    void tell() {
        if (reportedCpuLimit != agent.process().cpuLimitMillis()) {
            cluster.bus().report(agent);
        }
    }

    AgentNote note() {
        reportedCpuLimit = agent.process().cpuLimitMillis();
        return new AgentNote(
                agent.name(),
                agent.identity().instance(),
                keeper.leaseMillis(),
                killed.map(LeaseEffect.Kill::runId).orElse(""),
                killed.map(LeaseEffect.Kill::reason).orElse(KillReason.NONE),
                agent.obeyed(),
                reportedCpuLimit,
                fences.takeForNote());
    }

    private void wakeAt(long nanos) {
        long wish = ++wishes;
        cluster.time()
                .after(agent.process().microsUntil(nanos), () -> agent.process().run(() -> {
                    if (wish == wishes) {
                        step(new LeaseEvent.Tick());
                    }
                }));
    }

    private void fence(FakeNode node) {
        if (node.up && !node.hung) {
            node.fenced = true;
            step(new LeaseEvent.FenceEnded(true));
        } else if (node.up && !stopped) {
            agent.process().after(RETRY_MICROS, () -> {
                if (!keeper.mayServe(agent.clockNanos())) {
                    fence(node);
                }
            });
        }
    }

    private void ask(LeaseEffect.Ask ask, Endorser endorser) {
        EndorseRequest request = ask.request(endorser, keeper.isFenced(), agent.dataMemory());
        cluster.agentBeside(endorser.node()).ifPresent(other -> cluster.network()
                .send(
                        agent.name(),
                        other.name(),
                        () -> other.endorse(cluster.codec().coded(request), this)));
    }

    /** Answers another agent's request for a peer lease. */
    void answer(EndorseRequest request, FakeGuard asker) {
        EndorseReply reply = promises.answer(request, agent.lastView(), agent.dataMemory(), agent.clockNanos());
        cluster.trace(() -> asker.agent.name() + " asks " + agent.name() + " for a peer lease for " + request.runId() + ": " + (reply.promised() ? "granted" : "refused"));
        if (reply.promised()) {
            cluster.ambush().happened(Ambush.Cue.PROMISE, agent);
        }
        cluster.network().send(agent.name(), asker.agent.name(), () -> asker.agent
                .process()
                .run(() -> asker.step(new LeaseEvent.Answered(reply.round(), reply.node(), reply.promised()))));
    }
}
