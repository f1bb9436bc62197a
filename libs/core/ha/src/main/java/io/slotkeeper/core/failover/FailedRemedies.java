package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.RecordType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognizes a change of primary that did not help: the successor had the same symptom within {@link #RELAPSE_MILLIS}.
 * The cause then follows the role, so the change is not repeated for {@link #HOLD_MILLIS}. A new leader takes this
 * conclusion over from the history. An instance belongs to one symptom and one leadership.
 */
final class FailedRemedies {
    static final SkipReason REASON = SkipReason.FAILOVER_DID_NOT_HELP;
    static final long RELAPSE_MILLIS = 60_000;
    static final long HOLD_MILLIS = 300_000;

    private final ClusterModel context;
    private final Map<String, Attempt> byShard = new HashMap<>();

    private record Attempt(NodeId replaced, long nanos) {}

    FailedRemedies(ClusterModel context) {
        this.context = context;
    }

    /** Records that the shard's primary is about to be replaced because of the symptom. */
    void onAttempt(Shard shard) {
        byShard.put(shard.id(), new Attempt(shard.primary().id(), context.now().nanos()));
    }

    /** Returns whether a primary that has had the symptom for that long must keep its role. */
    boolean mustWait(Shard shard, long symptomMillis) {
        Attempt last = byShard.get(shard.id());
        if (last == null) {
            return symptomMillis < HOLD_MILLIS && isWaitingInHistory(shard.id());
        }
        long ageMillis = context.now().millisSince(last.nanos);
        return !last.replaced.equals(shard.primary().id())
                && ageMillis - symptomMillis < RELAPSE_MILLIS
                && ageMillis < HOLD_MILLIS;
    }

    private boolean isWaitingInHistory(String shard) {
        List<HistoryEntry> history = context.state().history();
        for (int i = history.size() - 1; i >= 0; i--) {
            HistoryEntry entry = history.get(i);
            if (!entry.shard().equals(shard)) {
                continue;
            }
            if (entry.code().equals(REASON.name())) {
                return true;
            }
            if (entry.code().equals("RECOVERED") || entry.event().equals(RecordType.PRIMARY_ACTIVATED.name())) {
                return false;
            }
        }
        return false;
    }
}
