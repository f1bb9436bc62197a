package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.LeaseChanged;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/** Writes the control loop's events to the application log, with cluster, shard and version in the MDC. */
final class ControlEventLogger {
    private static final Logger LOG = LoggerFactory.getLogger("io.slotkeeper.control");

    private ControlEventLogger() {}

    static void write(Effect.ReportEvent event, ClusterState state) {
        Level level = switch (event.level()) {
            case INFO -> Level.INFO;
            case WARNING -> Level.WARN;
            case ERROR -> Level.ERROR;
        };
        log(level, event.shard(), state, event.code(), event.text());
    }

    static void write(Effect.Promoted promotion, ClusterState state) {
        String text = "promotion of shard " + promotion.shard() + " at epoch " + promotion.epoch() + " ended: "
                + promotion.outcome() + " " + promotion.phases();
        log(Level.INFO, promotion.shard(), state, promotion.cause(), text);
    }

    /**
     * Logs state changes of operations and leases. These records write their own history events, so no separate effect
     * logs them.
     */
    static void write(SlotMapRecord applied, ClusterState after) {
        if (applied instanceof OperationChanged change) {
            after.operations().find(change.id()).ifPresent(operation -> {
                OperationStatus status = operation.status();
                Level level = MoveProblem.isProblem(status.code()) ? Level.WARN : Level.INFO;
                log(level, operation.plan().shard(), after, status.code(), change.historyText(status));
            });
        } else if (applied instanceof LeaseChanged change) {
            log(Level.INFO, change.shard(), after, change.code(), change.text());
        }
    }

    static void leadership(boolean gained, long term) {
        try (var _ = MDC.putCloseable("term", Long.toString(term))) {
            LOG.info(gained ? "This coordinator is the leader in term {}." : "Leadership of term {} is over.", term);
        }
    }

    private static void log(Level level, String shard, ClusterState state, String code, String text) {
        Map<String, String> fields = Map.of(
                "cluster",
                state.clusterId(),
                "shard",
                shard,
                "version",
                Long.toString(state.map().version()));
        fields.forEach((name, value) -> {
            if (!value.isEmpty()) {
                MDC.put(name, value);
            }
        });
        try {
            LOG.atLevel(level).log("{}: {}", code, text);
        } finally {
            fields.keySet().forEach(MDC::remove);
        }
    }
}
