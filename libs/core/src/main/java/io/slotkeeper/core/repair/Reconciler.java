package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.ForgetBlacklist;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.record.ProposalSubject;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Brings nodes to the state that the slot map describes, by the rules of {@link RepairRule}, and records each repair in
 * the history. It works from heartbeats alone, so forming a cluster is the same work as repairing one. The
 * {@link RepairDispatcher} decides when a rule is due.
 *
 * <pre>
 * situation                                  allowed repairs
 * the shard has an open election             none
 * its nodes have just failed over natively   only fences, see {@link NativeFailovers}
 * the cluster is being adopted               only settings
 * </pre>
 */
public final class Reconciler {
    private final LoopContext context;
    private final Leases leases;
    private final RepairDispatcher dispatcher;
    private final RestartedPrimaries restarted;
    private final NativeFailovers nativeFailovers = new NativeFailovers();

    /** By agent, when its node last completed a {@code MEET} repair. */
    private final Map<String, Long> introducedNanos = new HashMap<>();

    public Reconciler(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.leases = leases;
        this.dispatcher = dispatcher;
        this.restarted = new RestartedPrimaries(context);
    }

    public void attendTo(Shard shard) {
        restarted.check(context.view(shard));
        boolean adopting = context.custody().charge() == Charge.TAKING_OVER;
        if (!context.inCharge() && !adopting) {
            return;
        }
        if (context.state().election(shard.id()).isPresent()
                || context.isProposing(ProposalSubject.shard(shard.id()))) {
            nativeFailovers.electing(shard);
            return;
        }
        ShardView view = context.view(shard);
        context.claims().update(view);
        boolean settling = nativeFailovers.isSettling(view, context.now());
        Predicate<RepairRule> withheld =
                rule -> (adopting && rule != RepairRule.CONFIGURE) || (settling && rule != RepairRule.FENCE);
        view.nodes().forEach(node -> {
            if (!node.isUp()) {
                dispatcher.onNodeDown(node.node());
            } else if (node.view().isPresent()) {
                RepairCase repairCase =
                        new RepairCase(context, view, node, node.view().orElseThrow());
                dispatcher.next(repairCase, withheld).ifPresent(rule -> repair(repairCase, rule));
            }
        });
    }

    private void repair(RepairCase node, RepairRule rule) {
        RepairIntent intent = rule.intent(node);
        if (!hasAuthority(intent) || !isLossReported(node.shard(), rule)) {
            return;
        }
        Shard shard = intent.shard();
        dispatcher.send(rule, intent, (outcome, attempts) -> {
            if (intent.command() instanceof Order.BumpEpoch bump) {
                context.configEpochs().onBumpCompleted(shard, node.sight(), bump.above(), outcome.done());
            }
            if (!node.isForming()) {
                note(shard, node.sight(), rule, attempts, outcome);
            }
            if (outcome.done()) {
                context.state().map().shard(shard.id()).ifPresent(this::attendTo);
            }
        });
    }

    /**
     * Returns whether this leader may send the command. A change of slot ownership needs a recently confirmed
     * leadership, because an agent cannot always reject a deposed leader: it may be partitioned together with that
     * leader, or have lost the terms that it saw in a restart.
     */
    private boolean hasAuthority(RepairIntent intent) {
        return !intent.decidesOwner() || (leases.mayOrder(intent.node()) && leases.isLeadershipFresh());
    }

    /**
     * Reports a restart before full syncs are allowed, and returns whether the repair may proceed. Afterwards, a new
     * leader could no longer tell that the primary has restarted.
     */
    private boolean isLossReported(ShardView view, RepairRule rule) {
        return rule != RepairRule.ALLOW_SYNC || restarted.report(view.shard(), view.primary());
    }

    /**
     * Returns whether a successful repair goes into the history. {@code MEET} is recorded at most once a minute per
     * node, because a blacklisted node is forgotten again after each introduction.
     */
    private boolean isNews(RepairRule rule, Node node) {
        if (rule != RepairRule.MEET) {
            return true;
        }
        Long last = introducedNanos.put(node.agent(), context.now().nanos());
        return last == null || context.now().millisSince(last) >= ForgetBlacklist.MILLIS;
    }

    private void note(Shard shard, NodeSight sight, RepairRule rule, int attempts, CommandOutcome outcome) {
        if (rule.isRoutine() || (outcome.done() && !rule.isNotedWhenDone())) {
            return;
        }
        if (outcome.done() && attempts == 1 && isNews(rule, sight.node())) {
            context.note(Effect.Note.Level.INFO, shard.id(), rule.code(), rule.successText(sight.name()));
        } else if (attempts == NodeDispatcher.EAGER_ATTEMPTS) {
            context.note(
                    Effect.Note.Level.WARNING,
                    shard.id(),
                    "REPAIR_REPEATED",
                    "Repair " + rule + " has not helped after " + attempts + " attempts: " + sight.name() + " " + rule.problem() + (outcome.text().isEmpty() ? "" : ". Last error: " + outcome.text()) + ".");
        }
    }
}
