package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.slot.SlotSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the repairs that an observed cluster would need, once per node and problem.
 *
 * <p>A problem has to last for {@link #LASTS_MILLIS} first, because gossip resolves many of them and the slot map
 * follows changes of ownership. Missing settings are reported by the dry run of an adoption instead.
 */
public final class WatchedRepairs {
    static final long LASTS_MILLIS = 5000;

    private static final Set<RepairRule> TOLD = EnumSet.of(
            RepairRule.FENCE,
            RepairRule.RENOUNCE,
            RepairRule.YIELD,
            RepairRule.MEET,
            RepairRule.REINTRODUCE,
            RepairRule.FORGET,
            RepairRule.FOLLOW);

    private final LoopContext context;
    /** The current problem of each node, by agent. */
    private final Map<String, Need> needs = new HashMap<>();

    /** A node's problem, when it began, and whether it has been reported. */
    private record Need(String problem, long sinceNanos, boolean told) {}

    public WatchedRepairs(LoopContext context) {
        this.context = context;
    }

    public void attendTo(Shard shard) {
        if (context.custody().charge() != Charge.OBSERVING) {
            needs.clear();
            return;
        }
        ShardView view = context.view(shard);
        view.nodes().forEach(sight -> problem(view, sight)
                .ifPresentOrElse(
                        text -> note(shard, sight, text),
                        () -> needs.remove(sight.node().agent())));
    }

    private Optional<String> problem(ShardView view, NodeSight sight) {
        return sight.isUp() ? sight.view().flatMap(reported -> problem(view, sight, reported)) : Optional.empty();
    }

    private Optional<String> problem(ShardView view, NodeSight sight, NodeView reported) {
        SlotSet open = reported.looseEnds().open();
        return open.isEmpty()
                ? RepairRule.first(new RepairCase(context, view, sight, reported), rule -> !TOLD.contains(rule))
                        .map(RepairRule::problem)
                : Optional.of("has slots " + open + " in the IMPORTING or MIGRATING state");
    }

    private void note(Shard shard, NodeSight sight, String problem) {
        String agent = sight.node().agent();
        Need need = needs.get(agent);
        if (need == null || !need.problem.equals(problem)) {
            needs.put(agent, new Need(problem, context.now().nanos(), false));
        } else if (!need.told && context.now().millisSince(need.sinceNanos) >= LASTS_MILLIS) {
            needs.put(agent, new Need(problem, need.sinceNanos, true));
            context.note(
                    Level.WARNING,
                    shard.id(),
                    "WOULD_REPAIR",
                    sight.name() + " " + problem + ". Slotkeeper only observes this cluster and does not repair it.");
        }
    }
}
