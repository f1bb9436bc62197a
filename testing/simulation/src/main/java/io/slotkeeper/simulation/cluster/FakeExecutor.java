package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeAgentCommands;
import io.slotkeeper.simulation.redis.FakeGroupAgentCommands;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Validates and executes the commands for one process of a {@link FakeAgent}. */
final class FakeExecutor {
    private final FakeCluster cluster;
    private final FakeRedisCluster redis;
    private final FakeAgent agent;
    private final FakeGuard guard;
    private final FakeSlotCopy copy;
    private final FakeHistoryWatch data;
    private final CommandGuard commands = new CommandGuard();

    FakeExecutor(FakeCluster cluster, FakeAgent agent, FakeGuard guard, FakeHistoryWatch data) {
        this.cluster = cluster;
        this.redis = cluster.redis();
        this.agent = agent;
        this.guard = guard;
        this.copy = new FakeSlotCopy(cluster, agent, guard);
        this.data = data;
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
        return refusal(command).or(() -> peerLeaseRefusal(command.command()));
    }

    /** Runs the part of a command that precedes its wait. */
    void begin(GuardedCommand command) {
        if (copy.isModeledFinish(command.command())
                && node().up
                && !node().hung
                && validate(command).isEmpty()) {
            copy.beginFinish((SlotCommand.CopySlots) command.command());
        }
    }

    /** Returns whether the command waits for the replicas of a migration's target. */
    boolean awaitsReplicas(GuardedCommand command) {
        return copy.awaitsReplicas(command.command());
    }

    private Optional<Result> peerLeaseRefusal(AgentCommand command) {
        return Optional.of(command)
                .filter(AgentCommand.Promote.class::isInstance)
                .flatMap(o -> guard.promotionRefusal((AgentCommand.Promote) o))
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
            case MOVE_KEYS, PURGE_SLOTS, RESTORE_KEYS, MIGRATE_SLOTS -> new MoveStats(0, 0, 0, 0).toMap();
            case COUNT_KEYS -> Map.of(SlotCommand.CountKeys.KEYS, 0L, SlotCommand.CountKeys.ATOMIC, 1L);
            case REPORT ->
                agent.reportsReplication() && node().hung ? Map.of(AgentCommand.Report.OUTDATED, 1L) : Map.of();
            case DISCLOSE -> node().localConfigStats;
            case LOOK -> probeStats((AgentCommand.ProbeNode) command);
            case SETTLE_SLOTS -> {
                SlotCommand.SettleSlots settle = (SlotCommand.SettleSlots) command;
                SlotSet owned = cluster.redis().node(settle.target()).slots;
                yield Map.of(SlotCommand.SettleSlots.TAKEN, owned.containsAll(settle.slots()) ? 1L : 0L);
            }
            default -> Map.of();
        };
    }

    private Map<String, Long> probeStats(AgentCommand.ProbeNode command) {
        Presence found = probe(command);
        Map<String, Long> stats = new TreeMap<>(Map.of(Presence.STAT, found.number()));
        FakeNode probed = redis.node(command.node().id());
        if (found == Presence.ITSELF && probed.isPrimary()) {
            stats.putAll(
                    new ObservedWrites(probed.fenced, redis.acknowledgments().countOwnReplicas(probed)).toStats());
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
        if (agentCommand instanceof AgentCommand.Dismiss) {
            agent.stop();
            return Result.DONE;
        }
        if (agentCommand instanceof AgentCommand.Report) {
            return Result.DONE;
        }
        if (agentCommand instanceof AgentCommand.ProbeNode probeCommand) {
            return probe(probeCommand) == Presence.ITSELF ? Result.DONE : Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.StopScript) {
            return redis.stopScript(node()) ? Result.DONE : Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.Release) {
            if (node().up && !guard.checkFullSyncAllowed(command.guard())) {
                return Result.FAILED;
            }
            guard.onReleased();
        }
        if (!node().up
                || (agent.contactLoss() != ContactLoss.NONE
                        && !(agentCommand instanceof AgentCommand.KillNode
                                && agent.contactLoss() == ContactLoss.NO_REPLY))) {
            return Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.Drill drill) {
            return drill.dryRun() ? Result.DONE : injectFault(drill);
        }
        if (agentCommand instanceof AgentCommand.KillNode) {
            redis.crash(node());
            return Result.DONE;
        }
        if (agentCommand instanceof AgentCommand.Unfence
                && !node().hung
                && !guard.tryUnfence(command.guard().epoch())) {
            return Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.AllowSync && !guard.checkFullSyncAllowed(command.guard())) {
            return Result.FAILED;
        }
        if (agentCommand instanceof AgentCommand.Fence && !node().hung) {
            guard.onFenceCommand(command.guard().epoch());
        }
        if (agentCommand instanceof AgentCommand.PauseWrites pause && !node().hung) {
            guard.onWritesPaused(pause.millis());
        }
        if (agentCommand instanceof AgentCommand.ResumeWrites resume
                && !node().hung
                && (!resume.afterDemotion() || node().role == NodeRole.REPLICA)) {
            guard.onWritesResumed();
        }
        if (agentCommand instanceof AgentCommand.Promote promote && !node().hung) {
            if (!promote.isFor(node().runId) && !cluster.has(Flaw.RESTART_NOT_NOTICED)) {
                return Result.FAILED;
            }
            if (!node().isPrimary()
                    && !promote.acceptsReplicationId(node().replicationId)
                    && !cluster.has(Flaw.RESTART_NOT_NOTICED)) {
                return Result.UNKNOWN;
            }
            guard.onPromoting(promote, command.guard());
            cluster.dataInvariants().onPromoting(node(), command.guard());
        }
        if (node().hung) {
            return Result.UNKNOWN;
        }
        if (agentCommand instanceof SlotCommand.CopySlots slots) {
            return copy.execute(slots);
        }
        if (agentCommand instanceof SlotCommand.CutOverSlots slots) {
            return copy.execute(slots);
        }
        if (!new FakeKeyTransfers(cluster).apply(agentCommand, node())) {
            return Result.FAILED;
        }
        Result result = node().isStandalone()
                ? FakeGroupAgentCommands.execute(agentCommand, node(), redis, cluster.time())
                : FakeAgentCommands.execute(agentCommand, node(), redis, cluster.time());
        if (agentCommand instanceof AgentCommand.PauseWrites && result == Result.DONE) {
            cluster.faultTriggers().fire(FaultTriggers.Event.PAUSE, agent);
        }
        if (agentCommand instanceof AgentCommand.Promote && result == Result.DONE) {
            cluster.faultTriggers().fire(FaultTriggers.Event.PROMOTION, agent);
        }
        return result;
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
