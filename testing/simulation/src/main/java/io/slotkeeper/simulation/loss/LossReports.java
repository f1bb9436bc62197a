package io.slotkeeper.simulation.loss;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the committed history as an operator would, and collects the events that report a loss (docs/safety.md, "How
 * losses are reported").
 */
final class LossReports {
    private static final Set<String> LOSS_CODES = Set.of("PRIMARY_RESTARTED", "PRIMARY_KEPT");

    private final List<LossReport> reports = new ArrayList<>();
    private final Map<Election, Long> estimateNanos = new HashMap<>();

    /**
     * Records the time of the old primary's heartbeat from which the leader estimated the loss for a proposed election.
     */
    void onEstimated(Election election, long heartbeatNanos) {
        estimateNanos.putIfAbsent(election, heartbeatNanos);
    }

    /** Processes a record that was committed and accepted in the state {@code before}. */
    void onCommitted(SlotMapRecord record, ClusterState before, long nanos) {
        if (record instanceof PrimaryActivated activated) {
            Election election = before.elections().get(activated.shard());
            if (election.kind() == ElectionKind.FAILOVER) {
                reports.add(new LossReport(
                        election.shard(),
                        nanos,
                        nodesOf(election),
                        activated.stats().get("estimatedLossBytes"),
                        estimateNanos.getOrDefault(election, Long.MIN_VALUE)));
            }
        } else if (record instanceof ElectionAborted aborted && aborted.text().contains("are lost")) {
            // The event covers only writes on the candidate, which all came after the election.
            Election election = before.elections().get(aborted.shard());
            reports.add(new LossReport(
                    election.shard(),
                    nanos,
                    nodesOf(election),
                    0,
                    estimateNanos.getOrDefault(election, Long.MIN_VALUE)));
        } else if (record instanceof DecisionRecorded decision && LOSS_CODES.contains(decision.code())) {
            reports.add(new LossReport(
                    decision.shard(), nanos, nodesIn(decision.text(), before), LossReport.UNKNOWN, nanos));
        }
    }

    private static Set<NodeId> nodesOf(Election election) {
        return Set.copyOf(List.of(election.oldPrimary(), election.candidate()));
    }

    private static Set<NodeId> nodesIn(String text, ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> text.contains(node.label()))
                .map(node -> node.id())
                .collect(Collectors.toSet());
    }

    List<LossReport> about(Rollback rollback) {
        return reports.stream().filter(report -> report.isAbout(rollback)).toList();
    }
}
