package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.slot.SlotSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the repairs that an observed cluster would need, once per node and problem.
 *
 * <p>A problem has to last for {@link #REPORT_DELAY_MILLIS} first, because gossip resolves many of them and the slot map
 * follows changes of ownership. Missing settings are reported by the dry run of an adoption instead.
 */
public final class ObservedRepairs {
    static final long REPORT_DELAY_MILLIS = 5000;

    private static final Set<RepairRule> REPORTED_RULES = EnumSet.of(
            RepairRule.FENCE,
            RepairRule.RENOUNCE,
            RepairRule.YIELD,
            RepairRule.MEET,
            RepairRule.REINTRODUCE,
            RepairRule.FORGET,
            RepairRule.FOLLOW);

    private final LoopContext context;
    /** The current problem of each node, by agent. */
    private final Map<String, NodeIssue> issues = new HashMap<>();

    /** A node's problem, when it began, and whether it has been reported. */
    private record NodeIssue(String problem, long sinceNanos, boolean recorded) {}

    public ObservedRepairs(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        if (context.management().mode() != ManagementMode.OBSERVING) {
            issues.clear();
            return;
        }
        ShardView view = context.view(shard);
        view.nodes()
                .forEach(observed -> problem(view, observed)
                        .ifPresentOrElse(
                                text -> recordWhenDue(shard, observed, text),
                                () -> issues.remove(observed.node().agent())));
    }

    private Optional<String> problem(ShardView view, ObservedNode observed) {
        return observed.isUp()
                ? observed.reportedState().flatMap(reported -> problem(view, observed, reported))
                : Optional.empty();
    }

    private Optional<String> problem(ShardView view, ObservedNode observed, ReportedNodeState reported) {
        SlotSet open = reported.anomalies().open();
        return open.isEmpty()
                ? RepairRule.first(
                                new RepairCase(context, view, observed, reported),
                                rule -> !REPORTED_RULES.contains(rule))
                        .map(RepairRule::problem)
                : Optional.of("has slots " + open + " in the IMPORTING or MIGRATING state");
    }

    private void recordWhenDue(Shard shard, ObservedNode observed, String problem) {
        String agent = observed.node().agent();
        NodeIssue issue = issues.get(agent);
        if (issue == null || !issue.problem.equals(problem)) {
            issues.put(agent, new NodeIssue(problem, context.now().nanos(), false));
        } else if (!issue.recorded && context.now().millisSince(issue.sinceNanos) >= REPORT_DELAY_MILLIS) {
            issues.put(agent, new NodeIssue(problem, issue.sinceNanos, true));
            context.recordEvent(
                    Level.WARNING,
                    shard.id(),
                    "WOULD_REPAIR",
                    observed.name() + " " + problem
                            + ". Slotkeeper only observes this cluster and does not repair it.");
        }
    }
}
