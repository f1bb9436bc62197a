package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.CommandChecks;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.agent.PauseKeeper;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.simulation.redis.ClusterCommandEffects;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.StandaloneCommandEffects;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Executes the commands for one process of a {@link FakeAgent}, if the product's checks allow them. */
final class FakeExecutor {
    private final FakeCluster cluster;
    private final FakeRedisCluster redis;
    private final FakeAgent agent;
    private final NodeGuard guard;
    private final FakeSlotCopy copy;
    private final FakeHistoryWatch data;
    private final CommandGuard commands;

    /** The results of the commands that let a timer expire, by command ID. */
    private final Map<Long, Boolean> expiries = new HashMap<>();

    private int pendingExpiries;

    FakeExecutor(FakeCluster cluster, FakeAgent agent, FakeHistoryWatch data) {
        this.cluster = cluster;
        this.redis = cluster.redis();
        this.agent = agent;
        this.guard = agent.guard();
        this.copy = new FakeSlotCopy(cluster, agent, this);
        this.data = data;
        this.commands = new CommandGuard(
                () -> agent.state().nodeState().filter(state -> !cluster.has(Flaw.RESTART_NOT_NOTICED)));
    }

    /** Returns the fencing token of the highest term that this process has seen. */
    long highestTerm() {
        return commands.highestTerm();
    }

    boolean tryRemember(GuardedCommand command) {
        return commands.tryRemember(command);
    }

    /** Returns the reason to refuse a command, if there is one. Also remembers the command's term and epoch. */
    Optional<Result> validate(GuardedCommand command) {
        Optional<Result> refusal = refusal(command);
        guard.onTermAccepted(commands.highestTerm());
        return refusal.or(() -> peerLeaseRefusal(command.command()));
    }

    /** Runs the part of a command that precedes its wait. */
    void begin(GuardedCommand command) {
        if (command.command() instanceof AgentCommand.ExpireTimer expire
                && validate(command).isEmpty()) {
            pendingExpiries++;
            guard.timer().expire(expire.runId(), command.guard(), expired -> {
                pendingExpiries--;
                expiries.put(command.id(), expired);
            });
        }
        if (copy.isModeledFinish(command.command())
                && node().up
                && !node().hung
                && validate(command).isEmpty()) {
            copy.beginFinish((SlotCommand.CopySlots) command.command());
        }
    }

    private Optional<Result> peerLeaseRefusal(AgentCommand command) {
        return Optional.of(command)
                .filter(AgentCommand.Promote.class::isInstance)
                .flatMap(o -> guard.checkPromotion((AgentCommand.Promote) o))
                .filter(reason -> !cluster.has(Flaw.PROMISE_IGNORED))
                .map(reason -> Result.REFUSED_PROMISED);
    }

    private Optional<Result> refusal(GuardedCommand command) {
        return commands.check(command, agent.clockNanos())
                .map(CommandGuard.Refusal::result)
                .filter(result -> result != Result.REFUSED_STALE || !cluster.has(Flaw.STALE_TERM_OBEYED));
    }

    /**
     * Executes a command, or fails it as the reaction prescribes.
     *
     * @param waited whether the command was validated on arrival and has waited since
     */
    CommandReply execute(GuardedCommand command, Reaction reaction, boolean waited) {
        Result result = Result.DONE;
        if (reaction.isExecuted()) {
            boolean mustValidate = !waited || !cluster.has(Flaw.DEADLINE_NOT_RECHECKED);
            Optional<Result> refusal = mustValidate ? validate(command) : Optional.empty();
            result = refusal.orElseGet(() -> executeValidated(command));
            if (result == Result.DONE) {
                cluster.invariants().movedKeys().onExecuted(command.command());
            }
        }
        Result reported = reaction.forcedResult().orElse(result);
        long offset = reported == Result.DONE ? offset(command.command()) : -1;
        return new CommandReply(
                command.id(),
                reported,
                text(command.command(), reported),
                offset,
                1,
                stats(command.command()),
                agent.report());
    }

    private Map<String, Long> stats(AgentCommand command) {
        return switch (command.type()) {
            case COPY_SLOTS -> copy.stats(command);
            case MOVE_KEYS, PURGE_SLOTS, RESTORE_KEYS, SAVE_DATA -> new MoveStats(0, 0, 0, 0).toMap();
            case COUNT_KEYS -> {
                Map<String, Long> stats = new MigrationTraits(
                                Set.of(), false, false, Set.of(), Optional.of(redis.reportedPersistence()))
                        .toMap();
                stats.put(SlotCommand.CountKeys.KEYS, 0L);
                yield stats;
            }
            case REPORT ->
                agent.reportsReplication() && agent.connection().isSilent()
                        ? Map.of(AgentCommand.Report.OUTDATED, 1L)
                        : Map.of();
            case BAR_REPLICAS -> Map.of(AgentCommand.BarReplicas.CONNECTED, (long) redis.countConnections(node()));
            case DISCLOSE -> node().localConfigStats;
            case LOOK -> probeStats((AgentCommand.ProbeNode) command);
            default -> Map.of();
        };
    }

    private Map<String, Long> probeStats(AgentCommand.ProbeNode command) {
        Presence found = probe(command);
        Map<String, Long> stats = new TreeMap<>(Map.of(Presence.STAT, found.number()));
        FakeNode probed = redis.node(command.node().id());
        if (found == Presence.EXPECTED_NODE && probed.isPrimary()) {
            stats.putAll(new ObservedWrites(
                            probed.fenced,
                            probed.expiredTimers != 0,
                            redis.acknowledgments().countOwnReplicas(probed))
                    .toStats());
        }
        return stats;
    }

    private Presence probe(AgentCommand.ProbeNode probeCommand) {
        return cluster.probe(agent.name(), probeCommand.node().id());
    }

    private String text(AgentCommand command, Result result) {
        if (result == Result.DONE) {
            return command instanceof AgentCommand.ReadLocalConfig
                    ? node().localConfig.toText()
                    : "";
        }
        return command instanceof SlotCommand.CopySlots slots && copy.isTargetOutOfMemory(slots)
                ? MoveProblem.TARGET_OUT_OF_MEMORY.message("the target has no room for more keys")
                : "because of the test";
    }

    private long offset(AgentCommand command) {
        return switch (command.type()) {
            case PAUSE_WRITES -> node().offset;
            case COUNT_KEYS -> node().strandedKeys;
            default -> -1;
        };
    }

    private Result executeValidated(GuardedCommand command) {
        AgentCommand agentCommand = command.command();
        data.onCommand(command);
        guard.onCommand(agentCommand);
        if (agentCommand instanceof AgentCommand.Dismiss) {
            agent.stop();
            return Result.DONE;
        }
        if (agentCommand instanceof AgentCommand.Report) {
            return Result.DONE;
        }
        if (agentCommand instanceof AgentCommand.ProbeNode probeCommand) {
            return probe(probeCommand) == Presence.EXPECTED_NODE ? Result.DONE : Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.HoldTimer hold) {
            return guard.timer().hold(hold.target(), command.guard()) ? Result.DONE : Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.ExpireTimer) {
            return Boolean.TRUE.equals(expiries.remove(command.id())) ? Result.DONE : Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.ResumePrimary resume) {
            return resumePrimary(resume.primary().id());
        }
        if (agentCommand instanceof AgentCommand.StopScript) {
            return redis.stopScript(node()) ? Result.DONE : Result.FAILED;
        }
        agent.connection().flush();
        if (!agent.connection().isOpen()) {
            // A real agent reaches a new process only over a new connection, on which it probes first.
            agent.probe();
        }
        if (agentCommand instanceof AgentCommand.Release
                && guard.tryRelease(command.guard()).isPresent()) {
            return Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.KillNode && node().up && agent.canKill()) {
            redis.crash(node());
            return Result.DONE;
        }
        if (!node().up || agent.contactLoss() != ContactLoss.NONE) {
            return Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.Drill drill) {
            return drill.dryRun() ? Result.DONE : injectFault(drill);
        }
        return node().hung ? Result.UNKNOWN : executeOnNode(command);
    }

    private Result resumePrimary(NodeId id) {
        if (cluster.probe(agent.name(), id) != Presence.EXPECTED_NODE) {
            return Result.UNKNOWN;
        }
        if (redis.node(id).expiredTimers != 0) {
            redis.node(id).resumeAfterTimers();
        }
        return Result.DONE;
    }

    private Result executeOnNode(GuardedCommand guarded) {
        AgentCommand command = guarded.command();
        return switch (command.type()) {
            case FENCE -> {
                guard.onFenceCommand(guarded.guard().epoch());
                yield apply(command);
            }
            case UNFENCE ->
                guard.tryUnfence(guarded.guard().epoch()).isEmpty() || cluster.has(Flaw.UNFENCED_WITHOUT_LEASE)
                        ? apply(command)
                        : Result.FAILED;
            case ALLOW_SYNC -> guard.mayAllowSync(guarded.guard()) ? apply(command) : Result.FAILED;
            case PAUSE_WRITES ->
                fireIfDone(FaultTriggers.Event.PAUSE, pause(((AgentCommand.PauseWrites) command).millis(), true));
            case RESUME_WRITES ->
                ((AgentCommand.ResumeWrites) command).afterDemotion() && node().isPrimary() ? Result.FAILED : unpause();
            case PROMOTE ->
                fireIfDone(FaultTriggers.Event.PROMOTION, promote((AgentCommand.Promote) command, guarded.guard()));
            case REPLICATE -> replicate((AgentCommand.Replicate) command);
            case BAR_REPLICAS -> barReplicas();
            case LIFT_BAR -> {
                if (node().barred) {
                    node().setSyncGuard(SyncGuard.FENCED);
                }
                yield Result.DONE;
            }
            case RELEASE -> {
                if (node().isStandalone()) {
                    unpause();
                }
                yield apply(command);
            }
            case COPY_SLOTS -> copy.execute((SlotCommand.CopySlots) command);
            case SWITCH_SLOTS -> copy.execute((SlotCommand.CutOverSlots) command);
            default -> apply(command);
        };
    }

    /** The bar needs a write, which moves the stream beyond the offsets of the barred replicas. */
    private Result barReplicas() {
        if (node().syncHeld || !redis.acceptsWrites(node())) {
            return Result.FAILED;
        }
        redis.barReplicas(node());
        return Result.DONE;
    }

    private Result apply(AgentCommand command) {
        if (!new FakeKeyTransfers(cluster).apply(command, node())) {
            return Result.FAILED;
        }
        return node().isStandalone()
                ? StandaloneCommandEffects.apply(command, node(), redis, cluster.time())
                : ClusterCommandEffects.apply(command, node(), redis, cluster.time());
    }

    private Result fireIfDone(FaultTriggers.Event event, Result result) {
        if (result == Result.DONE) {
            cluster.faultTriggers().fire(event, agent);
        }
        return result;
    }

    Result pause(long millis, boolean switchover) {
        if (!node().isPrimary()) {
            return Result.FAILED;
        }
        PauseKeeper pauses = guard.pauses();
        long generation = pauses.beginCommand();
        PauseKeeper.Attempt attempt = pauses.attempt(generation, millis, switchover);
        // Redis never shortens a pause.
        node().pausedUntilNanos =
                Math.max(node().pausedUntilNanos, cluster.nanos() + attempt.serverMillis() * 1_000_000);
        if (attempt.blocksFullSyncs()) {
            node().setSyncGuard(SyncGuard.FENCED);
        }
        pauses.onConfirmed(attempt);
        pauses.endCommand(generation);
        return Result.DONE;
    }

    Result unpause() {
        guard.pauses().resume();
        if (node().expiredTimers == 0) {
            node().pausedUntilNanos = Long.MIN_VALUE;
        }
        return Result.DONE;
    }

    /** Returns whether the agent has to wait before it can execute the command. */
    boolean mustWait(AgentCommand command) {
        if (command instanceof AgentCommand.ExpireTimer) {
            return pendingExpiries > 0;
        }
        if (command instanceof AgentCommand.ResumeWrites resume) {
            return resume.afterDemotion() && node().up && node().isPrimary();
        }
        return command instanceof AgentCommand.Promote promote
                ? node().up && isBehind(promote)
                : copy.awaitsReplicas(command);
    }

    private boolean isBehind(AgentCommand.Promote command) {
        return command.minOffset() > 0
                && !node().isPrimary()
                && !CommandChecks.hasReceived(command, node().replicationId, node().link.up, node().offset);
    }

    private Result promote(AgentCommand.Promote command, Guard commandGuard) {
        redis.replicate();
        if (isBehind(command)) {
            return Result.FAILED;
        }
        boolean checksProcess = !cluster.has(Flaw.RESTART_NOT_NOTICED);
        if (checksProcess && !node().isPrimary() && !command.acceptsReplicationId(node().replicationId)) {
            return Result.UNKNOWN;
        }
        Optional<ReportedNodeState> view = agent.connection().freshView();
        ResumePoint fork = new ResumePoint(node().formerReplicationId, node().formerEnd + 1);
        if ((checksProcess && CommandChecks.checkProcess(command, view).isPresent())
                || (node().isStandalone()
                        && CommandChecks.checkStandalonePromotion(command, view, fork)
                                .isPresent())) {
            return Result.FAILED;
        }
        guard.onPromoting(command, commandGuard);
        cluster.dataInvariants().onPromoting(node(), commandGuard);
        return apply(command);
    }

    private Result replicate(AgentCommand.Replicate command) {
        agent.probe();
        boolean follows =
                CommandChecks.checkReplicate(command, agent.connection().freshView())
                                .isEmpty()
                        && apply(command) == Result.DONE;
        return follows ? unpause() : Result.FAILED;
    }

    private Result injectFault(AgentCommand.Drill drill) {
        switch (drill.fault()) {
            case CRASH -> redis.crash(node());
            case HANG -> {
                node().hung = true;
                node().stopped = true;
                cluster.time().after(drill.millis() * 1000, () -> redis.resume(node()));
            }
            case KILL_AGENT -> agent.stop();
            default -> {
                return Result.FAILED;
            }
        }
        return Result.DONE;
    }

    private FakeNode node() {
        return agent.node();
    }
}
