package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LeaseChanged;
import io.slotkeeper.core.raftlog.OperationChanged;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Writes the control loop's events to the application log, with cluster, shard and version in the MDC. */
final class ControlEventLogger {
    private static final Logger LOG = LoggerFactory.getLogger("io.slotkeeper.control");

    private ControlEventLogger() {}

    static void write(Effect.ReportEvent event, ClusterState state) {
        withMdc(Map.of("cluster", state.clusterId(), "shard", event.shard(), "version", version(state)), () -> {
            switch (event.level()) {
                case INFO -> LOG.info("{}: {}", event.code(), event.text());
                case WARNING -> LOG.warn("{}: {}", event.code(), event.text());
                case ERROR -> LOG.error("{}: {}", event.code(), event.text());
            }
        });
    }

    static void write(Effect.Promoted promotion, ClusterState state) {
        withMdc(
                Map.of("cluster", state.clusterId(), "shard", promotion.shard(), "version", version(state)),
                () -> LOG.info(
                        "{}: promotion of shard {} at epoch {} ended: {} {}",
                        promotion.cause(),
                        promotion.shard(),
                        promotion.epoch(),
                        promotion.outcome(),
                        promotion.phases()));
    }

    /**
     * Logs state changes of operations and leases. These records write their own history events, so no separate effect
     * logs them.
     */
    static void write(SlotMapRecord applied, ClusterState after) {
        if (applied instanceof OperationChanged change) {
            writeOperationChange(change, after);
        } else if (applied instanceof LeaseChanged change) {
            write(
                    new Effect.ReportEvent(Effect.ReportEvent.Level.INFO, change.shard(), change.code(), change.text()),
                    after);
        }
    }

    private static void writeOperationChange(OperationChanged change, ClusterState after) {
        after.operations().find(change.id()).ifPresent(operation -> {
            OperationStatus status = operation.status();
            Effect.ReportEvent.Level level = MoveProblem.isProblem(status.code())
                    ? Effect.ReportEvent.Level.WARNING
                    : Effect.ReportEvent.Level.INFO;
            write(
                    new Effect.ReportEvent(level, operation.plan().shard(), status.code(), change.historyText(status)),
                    after);
        });
    }

    static void leadership(boolean gained, long term) {
        withMdc(
                Map.of("term", Long.toString(term)),
                () -> LOG.info(
                        gained ? "This coordinator is the leader in term {}." : "Leadership of term {} is over.",
                        term));
    }

    private static String version(ClusterState state) {
        return Long.toString(state.map().version());
    }

    private static void withMdc(Map<String, String> fields, Runnable logging) {
        fields.forEach((name, value) -> {
            if (!value.isEmpty()) {
                MDC.put(name, value);
            }
        });
        try {
            logging.run();
        } finally {
            fields.keySet().forEach(MDC::remove);
        }
    }
}
