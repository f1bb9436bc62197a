package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.Bans;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.ConfigEpochs;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.record.ProposalSubject;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Brings nodes to what the slot map says, one order at a time and node, by the first row of {@link RepairRule} that
 * applies and has not just failed. Works from reports alone, so it needs no memory of what was done, and forming a cluster is
 * the same work as repairing one. Leaves shards with an open election alone, and only fences in those
 * whose nodes have just elected by themselves ({@link NativeFailovers}). While a cluster is being taken over, only
 * settings are repaired, also in a pause; during a maintenance pause else only what {@link #IN_A_PAUSE} names, and what an operation waits for.
 *
 * <p>At most {@link #MOST_AT_ONCE} orders are under way; of the nodes that wait, those that have needed a repair for longest
 * come first. A repair that does not help is repeated at longer and longer intervals. What was repaired, and why, is noted.
 */
public final class Reconciler {
    static final int MOST_AT_ONCE = 16;

    private static final long TIMEOUT_MILLIS = 5000;
    /** An order that decides who owns slots is worth nothing after that: somebody else may have been promoted. */
    private static final long DECISIVE_MILLIS = 1000;

    private static final long REPEAT_AFTER_MILLIS = 250;
    private static final long REPEAT_AT_LEAST_EVERY_MILLIS = 30_000;
    /** From Redis 7.2 on nobody can be introduced to a node that was forgotten less than a minute ago; then it must not take long. */
    private static final long MEET_AT_LEAST_EVERY_MILLIS = 4000;

    /** So many times in the usual rhythm: much needs a few attempts while nodes get to know each other. */
    private static final int EAGER_ATTEMPTS = 8;

    /** What keeps writes safe, or possible, goes on while somebody works on the cluster. */
    private static final Set<RepairRule> IN_A_PAUSE = EnumSet.of(
            RepairRule.REQUIRE_REPLICAS,
            RepairRule.BUMP_EPOCH,
            RepairRule.OUTRANK,
            RepairRule.FENCE,
            RepairRule.ALLOW_SYNC,
            RepairRule.UNFENCE);

    private final LoopContext context;
    private final Leases leases;
    private final RestartedPrimaries restarted;
    private final NativeFailovers nativeFailovers = new NativeFailovers();
    private final Set<String> busyAgents = new HashSet<>();
    private final Map<String, Need> needs = new HashMap<>();
    /** By agent, since its node was last in order. */
    private final Map<String, Map<RepairRule, Attempt>> attempts = new HashMap<>();

    /** When an urgent order was last sent to an agent. */
    private final Map<String, Long> urgentNanos = new HashMap<>();

    /** When an agent's node was last introduced to the others. */
    private final Map<String, Long> introducedNanos = new HashMap<>();

    private long busyTerm;

    /** A node needs a repair, since when. */
    private record Need(RepairRule rule, long sinceNanos) {}

    /** The last order to a node by one row, and how many there were. */
    private record Attempt(RepairRule rule, boolean done, long endedNanos, int count) {
        long pauseMillis() {
            long doublings = Math.min(7, Math.max(0, count - EAGER_ATTEMPTS));
            long longest = rule == RepairRule.MEET ? MEET_AT_LEAST_EVERY_MILLIS : REPEAT_AT_LEAST_EVERY_MILLIS;
            return Math.min(longest, REPEAT_AFTER_MILLIS << doublings);
        }
    }

    public Reconciler(LoopContext context, Leases leases) {
        this.context = context;
        this.leases = leases;
        this.restarted = new RestartedPrimaries(context);
    }

    public void attendTo(Shard shard) {
        if (busyTerm != context.term()) {
            busyTerm = context.term();
            busyAgents.clear();
            needs.clear();
        }
        restarted.check(context.view(shard));
        if (!mayRepair()) {
            return;
        }
        boolean paused = context.state().maintenance().isPaused(shard.id())
                && shard.state() != ShardState.FORMING
                && !isTakingOver();
        boolean electing = context.state().election(shard.id()).isPresent()
                || context.isProposing(ProposalSubject.shard(shard.id()));
        if (electing) {
            nativeFailovers.electing(shard);
            return;
        }
        ShardView view = context.view(shard);
        context.noteClaims(view);
        boolean settling = nativeFailovers.isSettling(view, context.now());
        view.nodes().forEach(node -> {
            if (node.isUp()) {
                repair(view, node, rule -> isWithheld(rule, node.node(), paused, settling));
            } else {
                needs.remove(node.node().agent());
            }
        });
    }

    private boolean isWithheld(RepairRule rule, Node node, boolean paused, boolean settling) {
        return (paused && !IN_A_PAUSE.contains(rule) && !isAskedFor(rule, node))
                || (isTakingOver() && rule != RepairRule.CONFIGURE)
                || (settling && rule != RepairRule.FENCE);
    }

    /** A pause does not stop an operation that adds or removes nodes; it would wait for ever. */
    private boolean isAskedFor(RepairRule rule, Node node) {
        Optional<OperationPlan> changesNodes = context.state()
                .operations()
                .current()
                .map(Operation::plan)
                .filter(plan -> plan.kind().changesNodes());
        return switch (rule) {
            case MEET, FORGET -> changesNodes.isPresent();
            case CONFIGURE, FOLLOW ->
                changesNodes
                        .filter(plan -> Stream.concat(
                                        plan.nodes().stream(),
                                        plan.added().stream().flatMap(Shard::nodes))
                                .map(Node::id)
                                .anyMatch(node.id()::equals))
                        .isPresent();
            default -> false;
        };
    }

    private boolean mayRepair() {
        return context.inCharge() || isTakingOver();
    }

    private boolean isTakingOver() {
        return context.custody().charge() == Charge.TAKING_OVER;
    }

    private void repair(ShardView view, NodeSight sight, Predicate<RepairRule> withheld) {
        Node node = sight.node();
        NodeView reported = sight.view().orElse(null);
        if (reported == null) {
            return;
        }
        RepairCase repairCase = new RepairCase(context, view, sight, reported);
        Map<RepairRule, Attempt> before = attempts.getOrDefault(node.agent(), Map.of());
        boolean busy = busyAgents.contains(node.agent());
        Optional<RepairRule> rule = RepairRule.first(
                repairCase, r -> (busy && !r.isUrgent()) || withheld.test(r) || givesWay(before.get(r)));
        if (busy && (rule.isEmpty() || !isUrgencyDue(node))) {
            return;
        }
        if (rule.isEmpty()) {
            needs.remove(node.agent());
            if (!before.isEmpty() && RepairRule.first(repairCase, r -> false).isEmpty()) {
                attempts.remove(node.agent());
            }
            return;
        }
        Need need = needs.compute(
                node.agent(),
                (agent, known) -> known != null && known.rule == rule.get()
                        ? known
                        : new Need(rule.get(), context.now().nanos()));
        if (context.now().millisSince(need.sinceNanos) >= need.rule.patienceMillis(repairCase) && isItsTurn(need)) {
            RepairRule next = need.rule
                    .prerequisite()
                    .filter(first -> !isDone(before.get(first)))
                    .orElse(need.rule);
            Order order = next.order(repairCase);
            if (!isRecent(before.get(next))
                    && !next.isPutOff(repairCase)
                    && mayOrder(node, order)
                    && isLossReported(view, next)) {
                send(view.shard(), sight, next, order);
            }
        }
    }

    private boolean mayOrder(Node node, Order order) {
        return !decidesOwner(order) || (leases.mayOrder(node) && leases.isLeadershipFresh());
    }

    /** Once full syncs are allowed, a new leader can no longer tell that the primary has restarted. */
    private boolean isLossReported(ShardView view, RepairRule rule) {
        return rule != RepairRule.ALLOW_SYNC || restarted.report(view.shard(), view.primary());
    }

    private static boolean isDone(Attempt attempt) {
        return attempt != null && attempt.done;
    }

    private boolean isUrgencyDue(Node node) {
        Long last = urgentNanos.get(node.agent());
        return last == null || context.now().millisSince(last) >= REPEAT_AFTER_MILLIS;
    }

    private boolean isRecent(Attempt attempt) {
        return attempt != null && context.now().millisSince(attempt.endedNanos) < attempt.pauseMillis();
    }

    /**
     * A row that has just failed, or that was carried out more than once and still applies: a node that is down can be met as
     * often as one likes. The rows below must not wait for it: one of them lifts the fence.
     */
    private boolean givesWay(Attempt attempt) {
        return isRecent(attempt) && (!attempt.done || attempt.count > 1);
    }

    private boolean isItsTurn(Need need) {
        long before = needs.entrySet().stream()
                .filter(e -> !busyAgents.contains(e.getKey()) && e.getValue().sinceNanos < need.sinceNanos)
                .count();
        return before < MOST_AT_ONCE - busyAgents.size();
    }

    /**
     * Such an order of a leader that was deposed could make a former primary win. An agent that was cut off together with that
     * leader knows of no other, and one that has just started has forgotten the terms it saw.
     */
    private static boolean decidesOwner(Order order) {
        return order instanceof Order.Yield
                || order instanceof Order.BumpEpoch
                || order instanceof SlotOrder.TakeSlots
                || order instanceof SlotOrder.DisownSlots;
    }

    private void send(Shard shard, NodeSight sight, RepairRule rule, Order order) {
        Node node = sight.node();
        busyAgents.add(node.agent());
        if (rule.isUrgent()) {
            urgentNanos.put(node.agent(), context.now().nanos());
        }
        long epoch = context.state().nextElectionEpoch(shard);
        context.send(node, shard.id(), epoch, order, deadline(node, order), TIMEOUT_MILLIS, outcome -> {
            busyAgents.remove(node.agent());
            Map<RepairRule, Attempt> all =
                    attempts.computeIfAbsent(node.agent(), agent -> new EnumMap<>(RepairRule.class));
            // A forgotten primary has to pass every epoch that others take, and must not be slower each time.
            boolean anew = !all.containsKey(rule)
                    || (rule == RepairRule.BUMP_EPOCH && all.get(rule).done && context.isBanned(node));
            int count = anew ? 1 : all.get(rule).count + 1;
            Attempt attempt = new Attempt(rule, outcome.done(), context.now().nanos(), count);
            if (order instanceof Order.BumpEpoch bump) {
                noteEpoch(shard, sight, bump, outcome.done());
            }
            if (outcome.done()) {
                // What failed before may work now: nobody can follow a node that it has yet to meet.
                all.values().removeIf(other -> !other.done);
            }
            all.put(rule, attempt);
            if (shard.state() != ShardState.FORMING) {
                note(shard, sight, attempt, outcome);
            }
            if (outcome.done()) {
                context.state().map().shard(shard.id()).ifPresent(this::attendTo);
            }
        });
    }

    private long deadline(Node node, Order order) {
        if (order instanceof Order.AllowSync) {
            return context.deadlineToFeed(node);
        }
        return decidesOwner(order)
                ? context.onAgentClock(node, context.now().nanosAfter(DECISIVE_MILLIS))
                : Long.MAX_VALUE;
    }

    private void noteEpoch(Shard shard, NodeSight sight, Order.BumpEpoch order, boolean taken) {
        ConfigEpochs epochs = context.configEpochs();
        if (!sight.node().equals(shard.primary())) {
            if (taken) {
                epochs.isOutranked(order.above());
            } else {
                epochs.isLevel(sight.id(), order.above());
            }
        } else if (!taken) {
            epochs.isHighest(shard.id(), sight.view().map(NodeView::configEpoch).orElse(0L));
        }
    }

    /** A node that was forgotten less than a minute ago is forgotten again after each introduction: that would fill the history. */
    private boolean isNews(RepairRule rule, Node node) {
        if (rule != RepairRule.MEET) {
            return true;
        }
        Long last = introducedNanos.put(node.agent(), context.now().nanos());
        return last == null || context.now().millisSince(last) >= Bans.MILLIS;
    }

    private void note(Shard shard, NodeSight sight, Attempt attempt, CommandOutcome outcome) {
        if (attempt.rule.isRoutine() || (outcome.done() && !attempt.rule.isNotedWhenDone())) {
            return;
        }
        if (outcome.done() && attempt.count == 1 && isNews(attempt.rule, sight.node())) {
            context.note(
                    Effect.Note.Level.INFO,
                    shard.id(),
                    attempt.rule.code(),
                    sight.name() + " " + attempt.rule.done() + ".");
        } else if (attempt.count == EAGER_ATTEMPTS) {
            context.note(
                    Effect.Note.Level.WARNING,
                    shard.id(),
                    "REPAIR_REPEATED",
                    attempt.count + " times in a row " + attempt.rule + " was ordered for " + sight.name()
                            + " and did not help" + (outcome.text().isEmpty() ? "" : ": " + outcome.text()) + ".");
        }
    }
}
