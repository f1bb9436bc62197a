package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeOrders;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.Map;
import java.util.Optional;

/** Validates and executes the commands for one process of a {@link FakeAgent}. */
final class FakeExecutor {
    private final FakeCluster cluster;
    private final FakeRedisCluster redis;
    private final FakeAgent agent;
    private final FakeGuard guard;
    private final FakeSlotCopy copy;
    private final FakeDataWatch data;
    private final CommandGuard commands = new CommandGuard();

    FakeExecutor(FakeCluster cluster, FakeAgent agent, FakeGuard guard, FakeDataWatch data) {
        this.cluster = cluster;
        this.redis = cluster.redis();
        this.agent = agent;
        this.guard = guard;
        this.copy = new FakeSlotCopy(cluster, agent, guard);
        this.data = data;
    }

    /** Returns the fencing token of the highest term that this process has seen. */
    long obeyed() {
        return commands.obeyed();
    }

    boolean isNew(GuardedOrder command) {
        return commands.isNew(command);
    }

    /** Returns the reason to refuse a command, if there is one. Also remembers the command's term and epoch. */
    Optional<Result> admits(GuardedOrder command) {
        return refusal(command).or(() -> promised(command.order()));
    }

    private Optional<Result> promised(Order order) {
        return Optional.of(order)
                .filter(Order.Promote.class::isInstance)
                .flatMap(o -> guard.objection((Order.Promote) o))
                .filter(objection -> !cluster.has(Flaw.PROMISE_IGNORED))
                .map(objection -> Result.REFUSED_PROMISED);
    }

    private Optional<Result> refusal(GuardedOrder command) {
        return commands.check(command, agent.clockNanos())
                .map(CommandGuard.Refusal::result)
                .filter(result -> result != Result.REFUSED_STALE || !cluster.has(Flaw.STALE_TERM_OBEYED));
    }

    /**
     * Executes a command, or fails it as the reaction prescribes.
     *
     * @param waited whether the command was validated on arrival and has waited since
     */
    CommandReply execute(GuardedOrder command, Reaction reaction, boolean waited) {
        Result result = Result.DONE;
        if (reaction.carriedOut()) {
            boolean judge = !waited || !cluster.has(Flaw.DEADLINE_NOT_RECHECKED);
            Optional<Result> refusal = judge ? admits(command) : Optional.empty();
            result = refusal.orElseGet(() -> obey(command));
            if (result == Result.DONE) {
                cluster.invariants().movedKeys().done(command.order());
            }
        }
        Result told = reaction.forced().orElse(result);
        long offset = told == Result.DONE ? offset(command.order()) : -1;
        return new CommandReply(
                command.id(), told, text(command.order(), told), offset, 1, figures(command.order()), agent.report());
    }

    private Map<String, Long> figures(Order order) {
        return switch (order.type()) {
            case MOVE_KEYS, COPY_SLOTS, PURGE_SLOTS, RESTORE_KEYS, MIGRATE_SLOTS -> new MoveFigures(0, 0, 0, 0).toMap();
            case COUNT_KEYS -> Map.of(SlotOrder.CountKeys.KEYS, 0L, SlotOrder.CountKeys.ATOMIC, 1L);
            case DISCLOSE -> node().disclosedFigures;
            case LOOK -> Map.of(Presence.FIGURE, find((Order.Look) order).number());
            case SETTLE_SLOTS -> {
                SlotOrder.SettleSlots settle = (SlotOrder.SettleSlots) order;
                SlotSet owned = cluster.redis().node(settle.target()).slots;
                yield Map.of(SlotOrder.SettleSlots.TAKEN, owned.containsAll(settle.slots()) ? 1L : 0L);
            }
            default -> Map.of();
        };
    }

    private Presence find(Order.Look look) {
        return cluster.find(agent.name(), look.node().id());
    }

    private String text(Order order, Result result) {
        if (result == Result.DONE) {
            return order instanceof Order.Disclose ? node().belongings.toText() : "";
        }
        return order instanceof SlotOrder.CopySlots slots && copy.lacksRoom(slots)
                ? MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has no room for more keys")
                : "because of the test";
    }

    private long offset(Order order) {
        return switch (order.type()) {
            case PAUSE_WRITES -> node().offset;
            case COUNT_KEYS -> node().strandedKeys;
            default -> -1;
        };
    }

    private Result obey(GuardedOrder command) {
        Order order = command.order();
        data.ordered(command);
        if (order instanceof Order.Dismiss) {
            agent.stop();
            return Result.DONE;
        }
        if (order instanceof Order.Report) {
            return Result.DONE;
        }
        if (order instanceof Order.Look look) {
            return find(look) == Presence.ITSELF ? Result.DONE : Result.FAILED;
        }
        if (order instanceof Order.StopScript) {
            return redis.stopScript(node()) ? Result.DONE : Result.FAILED;
        }
        if (order instanceof Order.Release) {
            if (node().up && !guard.mayFeed(command.guard())) {
                return Result.FAILED;
            }
            guard.released();
        }
        if (!node().up) {
            return Result.FAILED;
        }
        if (order instanceof Order.Drill drill) {
            return drill.rehearsal() ? Result.DONE : make(drill);
        }
        if (order instanceof Order.KillNode) {
            redis.crash(node());
            return Result.DONE;
        }
        if (order instanceof Order.Unfence
                && !node().hung
                && !guard.mayUnfence(command.guard().epoch())) {
            return Result.FAILED;
        }
        if (order instanceof Order.AllowSync && !guard.mayFeed(command.guard())) {
            return Result.FAILED;
        }
        if (order instanceof Order.Fence && !node().hung) {
            guard.fencedByOrder(command.guard().epoch());
        }
        if (order instanceof Order.PauseWrites pause && !node().hung) {
            guard.writesPaused(pause.millis());
        }
        if (order instanceof Order.ResumeWrites resume
                && !node().hung
                && (!resume.onceReplica() || node().role == NodeRole.REPLICA)) {
            guard.writesResumed();
        }
        if (order instanceof Order.Promote promote && !node().hung) {
            if (!promote.isFor(node().runId) && !cluster.has(Flaw.RESTART_NOT_NOTICED)) {
                return Result.FAILED;
            }
            guard.promoting(promote, command.guard());
            cluster.dataInvariants().promoting(node(), command.guard());
        }
        if (node().hung) {
            return Result.UNKNOWN;
        }
        if (order instanceof SlotOrder.CopySlots slots) {
            return copy.carryOut(slots);
        }
        if (order instanceof SlotOrder.SwitchSlots slots) {
            return copy.carryOut(slots);
        }
        Result result = FakeOrders.carryOut(order, node(), redis, cluster.time());
        if (order instanceof Order.PauseWrites && result == Result.DONE) {
            cluster.ambush().happened(Ambush.Cue.PAUSE, agent);
        }
        if (order instanceof Order.Promote && result == Result.DONE) {
            cluster.ambush().happened(Ambush.Cue.PROMOTION, agent);
        }
        return result;
    }

    private Result make(Order.Drill drill) {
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
