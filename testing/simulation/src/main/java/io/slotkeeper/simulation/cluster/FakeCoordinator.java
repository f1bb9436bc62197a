package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.simulation.machine.FakeProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs one control loop, applies its effects to the simulated cluster, and records them for tests. */
public final class FakeCoordinator implements Effect.Handler {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long WALL_CLOCK_SET_EVERY_MILLIS = 700;
    /** The size of a wall-clock jump, chosen to be far from any simple fraction of a day. */
    private static final long WALL_CLOCK_STEP = 31_415_927;

    private static final long TICK_MICROS = 100_000;
    private static final long PROBE_MICROS = 1000;
    private static final long PUBLISH_MICROS = 300;

    private final String name;
    private final FakeCluster cluster;
    private final ControlOptions options;
    private final FakeProcess process;
    private final List<Effect> effects = new ArrayList<>();

    private final Map<NodeId, String> ignoredPrimaries = new HashMap<>();
    private ControlLoop loop;
    private long tickDueNanos;
    private long publishedVersion;

    FakeCoordinator(String name, FakeCluster cluster, ControlOptions options, long clockOffsetNanos) {
        this.name = name;
        this.cluster = cluster;
        this.options = options;
        this.process = new FakeProcess(cluster.time(), clockOffsetNanos);
        this.loop = new ControlLoop(options);
        scheduleTick(TICK_MICROS / 2);
    }

    /** Schedules the next tick. As in production, a tick carries how late it is. */
    private void scheduleTick(long micros) {
        tickDueNanos = process.clockNanos() + micros * 1000;
        process.after(micros, () -> {
            long lagMillis = (process.clockNanos() - tickDueNanos) / 1_000_000;
            scheduleTick(TICK_MICROS);
            step(new ControlEvent.Tick(Math.max(0, lagMillis)));
        });
    }

    public void step(ControlEvent event) {
        process.run(() -> perform(loop.step(event, now())));
    }

    private void perform(List<Effect> newEffects) {
        for (Effect effect : newEffects) {
            if (cluster.keepsEffects()) {
                effects.add(effect);
            }
            if (effect instanceof Effect.ReportEvent event) {
                cluster.trace(() -> name + " reports event " + event.shard() + " " + event.code());
            }
            effect.accept(this);
        }
    }

    public String name() {
        return name;
    }

    public FakeProcess process() {
        return process;
    }

    /** Returns the map version that this coordinator's clients saw last. */
    long publishedVersion() {
        return publishedVersion;
    }

    void setPublishedVersion(long version) {
        publishedVersion = version;
    }

    /** Returns the time that this coordinator's control loop sees. */
    public Moment now() {
        return new Moment(process.clockNanos(), wallMillis());
    }

    /**
     * Returns a wall clock that keeps jumping by up to half a day, differently on each host. No decision may depend on
     * it.
     */
    private long wallMillis() {
        long trueMillis = cluster.time().epochMillis();
        long jump = (trueMillis / WALL_CLOCK_SET_EVERY_MILLIS) * WALL_CLOCK_STEP + name.hashCode();
        return trueMillis + Math.floorMod(jump, DAY_MILLIS) - DAY_MILLIS / 2;
    }

    public ControlLoop loop() {
        return loop;
    }

    /** Returns all effects that this coordinator's loop has produced, in order. */
    public List<Effect> effects() {
        return effects;
    }

    /** Kills the process. All state that is not in the log is lost. */
    void crash() {
        process.exit();
    }

    void restart() {
        process.start();
        loop = new ControlLoop(options);
        // Clients wait until a restarted coordinator has caught up (docs/design/consensus.md).
        publishedVersion = 0;

        ignoredPrimaries.clear();
        scheduleTick(TICK_MICROS);
    }

    /**
     * Returns the last node state that the control loop has accepted. The loop ignores a restarted agent while its
     * previous process may still run.
     */
    Optional<ReportedNodeState> lastReportedState(NodeId node) {
        return loop.overview(now()).nodes().stream()
                .flatMap(status -> status.reportedState().stream())
                .filter(nodeState -> nodeState.id().equals(node))
                .findFirst();
    }

    void onHeartbeat(Heartbeat heartbeat) {
        process.run(() -> {
            if (!isIgnored(heartbeat.report())) {
                step(new ControlEvent.HeartbeatReceived(heartbeat));
            }
        });
    }

    void onReply(CommandReply reply) {
        process.run(() -> {
            if (!isIgnored(reply.report())) {
                step(new ControlEvent.ReplyReceived(reply));
            }
        });
    }

    /** With {@link Flaw#PRIMARY_NOT_RECHECKED}, ignores a primary's reports after the decision to replace it. */
    private boolean isIgnored(AgentReport report) {
        if (ignoredPrimaries.isEmpty()) {
            return false;
        }
        String shard = report.nodeState()
                .map(nodeState -> ignoredPrimaries.get(nodeState.id()))
                .orElse(null);
        return shard != null
                && report.process() != ProcessState.GONE
                && cluster.consensus().state().map().shard(shard).isPresent()
                && cluster.consensus().state().election(shard).isPresent();
    }

    @Override
    public void propose(Effect.Propose effect) {
        if (effect.record() instanceof PrimaryElected elected
                && elected.election().kind() == ElectionKind.FAILOVER
                && cluster.has(Flaw.PRIMARY_NOT_RECHECKED)) {
            ignoredPrimaries.put(
                    elected.election().oldPrimary(), elected.election().shard());
        }
        cluster.dataInvariants().onProposed(this, effect.record());
        cluster.consensus()
                .propose(this, effect.record() instanceof CheckpointTaken taken ? withFlaws(taken) : effect.record());
    }

    /** Plants flaws in the promotion rule, by overstating how many replicas have each confirmed write. */
    private CheckpointTaken withFlaws(CheckpointTaken taken) {
        Checkpoint real = taken.checkpoint();
        int minAcks = real.minAcks();
        if (cluster.has(Flaw.ANY_MEMBER_PROMOTED)) {
            minAcks = real.replicas().size() + real.foreignReplicas();
        } else if (cluster.has(Flaw.MIN_ACKS_RAISED_AT_ONCE)) {
            minAcks = Math.max(1, real.members().size());
        }
        Checkpoint planted = new Checkpoint(
                real.primaryRunId(),
                real.replicationId(),
                real.offset(),
                minAcks,
                real.members(),
                real.replicas(),
                real.foreignReplicas(),
                real.safeguards());
        return new CheckpointTaken(taken.shard(), taken.epoch(), planted, taken.atMillis());
    }

    @Override
    public void send(Effect.Send effect) {
        cluster.invariants().checkSent(effect);
        cluster.bus().deliver(this, effect);
    }

    @Override
    public void probe(Effect.Probe effect) {
        NodeId node = effect.node().id();
        process.after(
                PROBE_MICROS,
                () -> step(new ControlEvent.NodeProbed(
                        node, cluster.probe(name, node), cluster.redis().node(node).runId)));
    }

    @Override
    public void promoted(Effect.Promoted effect) {
        if (effect.outcome().equals("promoted")) {
            process.after(
                    PUBLISH_MICROS,
                    () -> step(new ControlEvent.Published(effect.shard(), effect.epoch(), PUBLISH_MICROS)));
        }
    }

    @Override
    public void wakeUp(Effect.WakeUp effect) {
        process.after(effect.afterMillis() * 1000, () -> step(new ControlEvent.Tick(0)));
    }

    @Override
    public void confirmLeadership(Effect.ConfirmLeadership effect) {
        if (cluster.has(Flaw.MAJORITY_NOT_ASKED)) {
            process.after(
                    PROBE_MICROS,
                    () -> step(new ControlEvent.LeadershipConfirmed(effect.round(), cluster.readableLevel())));
            return;
        }
        cluster.consensus()
                .confirm(
                        this,
                        effect.term(),
                        confirmed -> step(
                                confirmed
                                        ? new ControlEvent.LeadershipConfirmed(effect.round(), cluster.readableLevel())
                                        : new ControlEvent.LeadershipUnconfirmed(effect.round())));
    }

    @Override
    public void grant(Effect.Grant effect) {
        cluster.bus().grant(this, effect);
    }

    /** Does nothing; tests read the effect from {@link #effects()}. */
    @Override
    public void answer(Effect.Answer effect) {}

    /** Does nothing; tests read the effect from {@link #effects()}. */
    @Override
    public void reportEvent(Effect.ReportEvent effect) {}
}
