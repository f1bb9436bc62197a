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
 * Says what an observed cluster has to be repaired of, once for each node and need. The nodes get {@link #LASTS_MILLIS}: gossip
 * settles much, and the map follows who owns what. What settings they lack is told by the dry run of an adoption.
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
    /** By agent. */
    private final Map<String, Need> needs = new HashMap<>();

    /** What is wrong with a node since when, and whether people were told. */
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
                : Optional.of("has open slots, " + open);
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
                    sight.name() + " " + problem + "; Slotkeeper is not in charge and leaves it to the nodes.");
        }
    }
}
