package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.ShardState;
import java.util.ArrayList;
import java.util.List;

/** Evaluates the analysis table for a shard. Stateless. */
public final class ShardAnalyzer {
    private static final AnalysisCode[] TABLE = AnalysisCode.values();

    private ShardAnalyzer() {}

    /** Returns all matching rows, most urgent first. A shard that is still forming has no findings. */
    public static List<Finding> analyze(ShardView view) {
        if (view.shard().state() == ShardState.FORMING) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        for (AnalysisCode code : TABLE) {
            boolean applies = code != AnalysisCode.SHARD_WITHOUT_REPLICA
                    || !view.replicas().isEmpty();
            // Nothing repairs an observed group, and its replicas may know their primary by another name.
            boolean actionable =
                    code.action() != Action.RECONCILE || view.shard().state().isManaged();
            if (applies && actionable && code.matches(view)) {
                findings.add(new Finding(code, code.describe(view)));
            }
        }
        return findings;
    }

    /**
     * Returns the findings for the status, from which operators and scripts decide whether a primary can be stopped.
     * Here a replica that is up counts only after its first sync. That sync takes a moment after every change of
     * primary, so this stricter finding is not recorded in the history.
     */
    public static List<Finding> forStatus(ShardView view) {
        List<Finding> findings = new ArrayList<>(analyze(view));
        boolean reported = findings.stream().anyMatch(finding -> finding.code() == AnalysisCode.SHARD_WITHOUT_REPLICA);
        if (!reported && view.shard().state() == ShardState.ACTIVE && ShardConditions.awaitsFirstSync(view)) {
            findings.add(new Finding(AnalysisCode.SHARD_WITHOUT_REPLICA, FindingMessages.awaitsFirstSync(view)));
        }
        return findings;
    }
}
