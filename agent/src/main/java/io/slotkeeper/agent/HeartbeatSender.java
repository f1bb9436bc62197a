package io.slotkeeper.agent;

import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.guard.LeaseGuard;
import io.slotkeeper.agent.node.AckRequester;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.StartFailureWatch;
import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.detect.HeartbeatPacer;
import io.slotkeeper.core.detect.ObservationSpan;
import io.slotkeeper.core.detect.SoleProcess;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ServerCapabilities;
import io.slotkeeper.core.protocol.ServerRelease;
import io.slotkeeper.core.protocol.ShardSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Sends heartbeats to all coordinators. Runs on the agent's event loop.
 *
 * <p>A periodic heartbeat is sent once its probe is answered or is found to be unanswered; an idle agent waits only
 * briefly for the reply. An extra heartbeat is sent immediately after any change that could affect a decision.
 */
final class HeartbeatSender {

    private final Vertx vertx;
    private final Heartbeats sender;
    private final AgentOptions options;
    private final AgentProcess process;
    private final DriverSelector driver;
    private final NodeWatch node;
    private final Runnable onSent;
    private Optional<NodeState> lastSentState = Optional.empty();
    private final HeartbeatPacer schedule;
    private final LeaseGuard guard;
    private final AckRequester acks;
    private final StartFailureWatch startFailure;
    private Optional<PeriodicTimer> ticker = Optional.empty();
    private final SoleProcess soleProcess = new SoleProcess();
    private boolean stopped;
    private boolean announcedQuiet;
    private int sentApplyErrors;
    private Optional<DataReport> data = Optional.empty();
    private Optional<NodeLoad> load = Optional.empty();
    private Optional<NodeCondition> condition = Optional.empty();
    private ShardSettings shardSettings = ShardSettings.NONE;
    private String shortfall = "";
    private Optional<ServerProcess> server = Optional.empty();
    private Optional<ServerCapabilities> capabilities = Optional.empty();
    private final Supplier<AgentIdentity> identity;
    private final Supplier<GuardStatus> guardStatus;
    private final ObservationSpan observed = new ObservationSpan();
    private long sequence;

    /**
     * Creates the sender without starting it.
     *
     * @param guard provides the lease timing in effect
     * @param onSent called for each heartbeat that is sent
     */
    HeartbeatSender(
            Vertx vertx,
            MessageTransport transport,
            DriverSelector driver,
            Supplier<AgentIdentity> identity,
            Supplier<GuardStatus> guardStatus,
            AgentOptions options,
            AgentProcess process,
            LeaseGuard guard,
            AckRequester acks,
            Runnable onSent) {
        this.vertx = vertx;
        this.sender = new Heartbeats(transport);
        this.options = options;
        this.process = process;
        this.driver = driver;
        this.node = driver.node();
        this.identity = identity;
        this.guardStatus = guardStatus;
        this.schedule = new HeartbeatPacer(options.timing().heartbeat().toMillis());
        this.guard = guard;
        this.acks = acks;
        this.startFailure = new StartFailureWatch(vertx);
        this.onSent = onSent;
    }

    void start() {
        ticker = Optional.of(PeriodicTimer.start(
                vertx,
                () -> Math.max(
                        shortestIntervalMillis(),
                        schedule.intervalMillis(guard.decisions().timing(), System.nanoTime())),
                this::probeAndSend));
    }

    /** On a host with many servers, the faster heartbeats after a change would slow down the reaction to it. */
    private long shortestIntervalMillis() {
        return process.isCrowded() ? PeriodicTimer.IDLE_INTERVAL_MILLIS : 0;
    }

    void stop() {
        stopped = true;
        ticker.ifPresent(PeriodicTimer::stop);
    }

    /** Sends a heartbeat if the node's state has changed significantly since the last heartbeat. */
    void onStateRead() {
        if (lastSentState.filter(this::isUnchangedSince).isEmpty()) {
            report();
        }
    }

    void onData(DataReport next) {
        boolean urgent = data.filter(next::isUnchangedSince).isEmpty();
        data = Optional.of(next);
        if (urgent) {
            report();
        }
    }

    void onCondition(NodeCondition next) {
        condition = Optional.of(process.member()
                .map(name -> next.withMember(name, process.isCrowded() && driver.isStandalone()))
                .orElse(next));
    }

    void onShardSettings(ShardSettings held, String lacking) {
        if (!held.equals(shardSettings) || !lacking.equals(shortfall)) {
            shardSettings = held;
            shortfall = lacking;
            report();
        }
    }

    void onLoad(Map<String, Long> stats) {
        load = Optional.of(new NodeLoad(options.name(), stats));
    }

    private boolean isUnchangedSince(NodeState before) {
        NodeState now = node.state();
        boolean same = now.process() == before.process()
                && now.problem() == before.problem()
                && now.contactLoss() == before.contactLoss()
                && node.applyErrors() == sentApplyErrors;
        return same
                && now.nodeState()
                        .map(nodeState -> before.nodeState()
                                .filter(nodeState::isUnchangedSince)
                                .isPresent())
                        .orElse(before.nodeState().isEmpty());
    }

    private boolean mayOmitHeartbeat() {
        NodeGuard decisions = guard.decisions();
        Optional<LeaseTiming> lease =
                node.isPrimary() && decisions.enforcesLease() ? Optional.of(decisions.timing()) : Optional.empty();
        return !decisions.hasTimerExpired()
                && !node.is(acks::needsAcks)
                && schedule.mayOmit(process.quietMillis(options.name()), lease, System.nanoTime());
    }

    private void probeAndSend() {
        if (announcedQuiet && mayOmitHeartbeat() && node.tryOmitProbe()) {
            return;
        }
        startFailure.check(
                node.state().process(),
                node.server()
                        .filter(known -> !known.logFile().isEmpty())
                        .map(known -> Path.of(known.directory()).resolve(known.logFile())));
        Future<Void> answered = node.tick();
        schedule.probeTimeoutMillis(System.nanoTime()).ifPresent(millis -> {
            long timer = vertx.setTimer(millis, unanswered -> report());
            answered.onComplete(done -> vertx.cancelTimer(timer));
        });
        answered.onComplete(done -> {
            report();
            long lateMillis = ticker.map(PeriodicTimer::lateMillis).orElse(0L);
            schedule.onHeartbeatSent(lateMillis, System.nanoTime());
        });
    }

    /** Returns a report of the current state, with the next sequence number. */
    AgentReport nextReport() {
        NodeState state = node.state();
        long now = System.nanoTime();
        long observedMicros = observed.onReport(now);
        return new AgentReport(
                identity.get(),
                ++sequence,
                now,
                state.process(),
                Math.min(state.downMicros(), observedMicros),
                Math.min(state.silentMicros(), observedMicros),
                state.problem(),
                guardStatus.get(),
                state.nodeState());
    }

    /** Sends a heartbeat now. */
    void report() {
        if (stopped) {
            return;
        }
        NodeState state = node.state();
        lastSentState = Optional.of(state);
        sentApplyErrors = node.applyErrors();
        AgentReport report = nextReport();
        schedule.onReportSent(report);
        soleProcess.onReport(report);
        sender.send(new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.of(guard.leaseStatus()),
                data,
                currentCondition(report, state.contactLoss()),
                outsideReport(),
                load,
                capabilities(report),
                driver.selected().groupReport()));
        load = Optional.empty();
        announcedQuiet = condition.filter(NodeCondition::isQuiet).isPresent();
        process.onHeartbeatSent();
        onSent.run();
    }

    /**
     * Adds the facts that come from the probes. They are in every heartbeat that has a node state, so that the leader
     * never takes a node with priority 0 for a candidate.
     */
    private Optional<NodeCondition> currentCondition(AgentReport report, ContactLoss loss) {
        Supplier<NodeCondition> base = () -> condition.orElseGet(
                () -> new NodeCondition(options.name(), report.identity().instance(), Collections.emptySortedMap()));
        Optional<NodeCondition> current = node.view()
                .map(known -> node.addReplication(base.get(), options.priority()))
                .map(facts -> driver.selected().needsPrimaryAddress() ? facts.withPrimaryAddressNeeded() : facts)
                .map(facts -> facts.withShardSettings(shardSettings, shortfall))
                .map(soleProcess::addTo)
                .map(guard.decisions()::addTimers)
                .map(this::withKnownNodes)
                .or(() -> condition);
        Optional<NodeCondition> withCause = startFailure
                .cause()
                .map(cause -> current.orElseGet(base).withStartFailure(cause))
                .or(() -> current);
        return loss == ContactLoss.NONE
                ? withCause
                : Optional.of(withCause.orElseGet(base).withContactLoss(loss));
    }

    private NodeCondition withKnownNodes(NodeCondition facts) {
        return node.clusterNodes()
                .map(nodes -> {
                    NodeCondition known = facts.withKnownNodes(nodes.knownNodesDigest());
                    return nodes.ownerAddressesDigest()
                            .map(known::withOwnerAddresses)
                            .orElse(known);
                })
                .orElse(facts);
    }

    /**
     * Returns the node's address for external clients; empty until the node has reported whether it announces a host
     * name.
     */
    private Optional<ExternalAddressReport> outsideReport() {
        if (node.is(ReportedNodeState::isStandalone)) {
            return Optional.of(
                    new ExternalAddressReport(options.name(), options.outside().current()));
        }
        return node.clusterNodes()
                .map(nodes -> new ExternalAddressReport(
                        options.name(),
                        options.outside()
                                .current()
                                .or(() -> Optional.of(nodes.myself().hostname())
                                        .filter(name -> !name.isEmpty())
                                        .map(name -> new Address(
                                                name, options.announced().port())))));
    }

    private Optional<ServerCapabilities> capabilities(AgentReport report) {
        Optional<String> runId = report.nodeState().map(ReportedNodeState::runId);
        if (!server.map(ServerProcess::runId).equals(runId)) {
            server = node.server().filter(process -> runId.equals(Optional.of(process.runId())));
            capabilities = server.flatMap(process -> ServerRelease.parse(process.release()))
                    .map(ServerCapabilities::of);
        }
        return capabilities;
    }
}
