package io.slotkeeper.core.repair;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ManagementMode;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the commands of all repairs, and applies maintenance pauses and deadlines to them. Each node has a {@link NodeDispatcher} for the priority
 * and backoff of the {@link RepairRule}s. At most {@link #MAX_BUSY_NODES} nodes run such a rule at a time, the longest waiting first. The nodes of a forming shard
 * serve no clients yet, and do not wait for a turn.
 *
 * <p>Not thread-safe: belongs to one leadership.
 */
public final class RepairDispatcher {
    static final long NO_DEADLINE = Long.MAX_VALUE;

    private static final int MAX_BUSY_NODES = 16;
    private static final long RULE_TIMEOUT_MILLIS = 5000;

    /** A command that decides who owns slots expires quickly, because another node may have been promoted since. */
    private static final long OWNER_CHANGE_VALID_MILLIS = 1000;

    private final LoopContext context;

    /** The repair state by agent. A healthy node has no entry, so that a step over a large cluster stays cheap. */
    private final Map<String, NodeDispatcher> byAgent = new HashMap<>();

    /** The offered commands, by repair and shard. They outlive a change of the shard's primary. */
    private final Map<SlotRepair, Map<String, Offer>> offers = new EnumMap<>(SlotRepair.class);

    private record Offer(AgentCommand command, long dueNanos) {}

    public RepairDispatcher(LoopContext context) {
        this.context = context;
    }

    private NodeDispatcher of(Node node) {
        return byAgent.computeIfAbsent(node.agent(), agent -> new NodeDispatcher(context));
    }

    /** Returns the rule whose command is due on a node that is up. */
    Optional<RepairRule> next(RepairCase repairCase, Predicate<RepairRule> withheld) {
        Predicate<RepairRule> blocked = rule -> withheld.test(rule) || isPaused(rule, repairCase);
        String agent = repairCase.observed().node().agent();
        if (!byAgent.containsKey(agent) && RepairRule.first(repairCase, blocked).isEmpty()) {
            return Optional.empty();
        }
        NodeDispatcher node = of(repairCase.observed().node());
        Optional<RepairRule> due = node.select(repairCase, blocked);
        if (node.isIdle()) {
            byAgent.remove(agent);
        }
        return due.filter(rule ->
                !node.isBackingOff(rule) && (repairCase.isForming() || hasTurn(node)) && !rule.isDeferred(repairCase));
    }

    private boolean hasTurn(NodeDispatcher node) {
        long nodesAhead = byAgent.values().stream()
                .filter(other -> other.isBusy() || other.isAheadOf(node))
                .limit(MAX_BUSY_NODES)
                .count();
        return nodesAhead < MAX_BUSY_NODES;
    }

    void onNodeDown(Node node) {
        of(node).onNodeDown();
    }

    boolean isPaused(SlotRepair repair, String shard) {
        return !repair.runsInPause() && context.state().maintenance().isPaused(shard);
    }

    private boolean isPaused(RepairRule rule, RepairCase node) {
        return !rule.runsInPause()
                && context.state().maintenance().isPaused(node.shard().shard().id())
                && !node.isForming()
                && !(rule == RepairRule.REPLICATE && ReplicateCondition.followsMember(node))
                && context.management().mode() != ManagementMode.TAKING_OVER
                && !isNeededByOperation(rule, node.observed().node());
    }

    /**
     * Returns whether a running operation needs this repair. A pause does not stop an operation that adds or removes
     * nodes, which would wait forever without these repairs.
     */
    private boolean isNeededByOperation(RepairRule rule, Node node) {
        Optional<OperationPlan> changesNodes = context.state()
                .operationsOf(
                        context.state().map().shardOf(node.id()).map(Shard::id).orElse(""))
                .current()
                .map(Operation::plan)
                .filter(plan -> plan.kind().changesNodes());
        return switch (rule) {
            case MEET, FORGET -> changesNodes.isPresent();
            case CONFIGURE, FOLLOW, REPLICATE ->
                changesNodes.stream()
                        .flatMap(plan -> Stream.concat(
                                plan.nodes().stream(), plan.added().stream().flatMap(Shard::nodes)))
                        .anyMatch(other -> other.id().equals(node.id()));
            default -> false;
        };
    }

    /** Sends the command of a rule that {@link #next} returned. The callback receives the outcome and the number of attempts. */
    void send(RepairRule rule, RepairIntent intent, ObjIntConsumer<CommandOutcome> callback) {
        of(intent.node()).onSent(rule);
        transmit(
                intent,
                NO_DEADLINE,
                RULE_TIMEOUT_MILLIS,
                outcome ->
                        callback.accept(outcome, of(intent.node()).onCompleted(rule, intent.node(), outcome.done())));
    }

    /**
     * Sends a command to the shard's primary once it has been offered for the repair's delay, and repeats it after each timeout. An empty offer
     * withdraws it.
     */
    void offer(SlotRepair repair, Shard shard, Optional<AgentCommand> command) {
        Map<String, Offer> byShard = offers.computeIfAbsent(repair, first -> new HashMap<>());
        if (command.isEmpty() || isPaused(repair, shard.id())) {
            byShard.remove(shard.id());
            return;
        }
        Offer known = byShard.get(shard.id());
        if (known == null || (repair.awaitsStableSlots() && !known.command.equals(command.get()))) {
            byShard.put(shard.id(), new Offer(command.get(), context.now().nanosAfter(repair.delayMillis())));
        } else if (context.now().nanos() - known.dueNanos >= 0) {
            byShard.put(shard.id(), new Offer(command.get(), context.now().nanosAfter(repair.timeoutMillis())));
            // The next heartbeats show the result.
            send(repair, RepairIntent.onPrimary(shard, command.get()), outcome -> {});
        }
    }

    /** Sends the command of a slot repair now. */
    void send(SlotRepair repair, RepairIntent intent, Consumer<CommandOutcome> callback) {
        transmit(intent, repair.validMillis(), repair.timeoutMillis(), callback);
    }

    private void transmit(
            RepairIntent intent, long validMillis, long timeoutMillis, Consumer<CommandOutcome> callback) {
        context.send(
                intent.node(),
                intent.shard().id(),
                context.state().nextElectionEpoch(intent.shard()),
                intent.command(),
                deadline(intent, validMillis),
                timeoutMillis,
                callback);
    }

    private long deadline(RepairIntent intent, long validMillis) {
        if (intent.command().type() == CommandType.ALLOW_SYNC) {
            return context.allowSyncDeadline(intent.node());
        }
        long millis = intent.decidesOwner() ? OWNER_CHANGE_VALID_MILLIS : validMillis;
        return millis == NO_DEADLINE
                ? Long.MAX_VALUE
                : context.onAgentClock(intent.node(), context.now().nanosAfter(millis));
    }
}
