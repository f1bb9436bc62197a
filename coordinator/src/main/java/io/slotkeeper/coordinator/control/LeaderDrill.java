package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.Blocking;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the coordinator's own part of drills: refuses drills that are not allowed, and injects the faults that target
 * the leader.
 */
record LeaderDrill(String id, IntSupplier coordinators, DrillPermission permission) {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderDrill.class);
    private static final int MIN_GROUP_SIZE = 3;
    /** The delay before the process exits, so that the response is sent first. */
    private static final long EXIT_DELAY_MILLIS = 200;
    /** The exit code that a shell reports for a process killed by SIGKILL. */
    private static final int EXIT_CODE = 137;

    /** Returns the refusal if this leader must not pass the drill to the control loop. */
    Optional<Result> refusal(DrillRequest request) {
        Optional<String> forbidden = permission.refusal(request.fault(), "coordinator " + id);
        if (forbidden.isPresent()) {
            return Optional.of(new Result.Refused(RefusalCode.DRILL_NOT_ALLOWED, forbidden.get()));
        }
        if (request.fault().target() == DrillFault.Target.LEADER && coordinators.getAsInt() < MIN_GROUP_SIZE) {
            return Optional.of(new Result.Refused(
                    RefusalCode.DRILL_NOT_POSSIBLE,
                    "there is only one coordinator, so no other could take over as leader; this drill needs a group of "
                            + MIN_GROUP_SIZE));
        }
        return Optional.empty();
    }

    /** Injects the fault of an accepted drill that targets the leader. Does nothing for any other result. */
    void inject(Vertx vertx, Result result, ConsensusLog log) {
        if (!(result instanceof DrillResult.Started begun) || begun.dryRun()) {
            return;
        }
        if (begun.fault() == DrillFault.HAND_OVER) {
            Blocking.call("drill-hand-over", log::transferLeadership)
                    .onFailure(e -> LOG.error("The drill could not transfer the leadership", e));
        } else if (begun.fault() == DrillFault.KILL_LEADER) {
            LOG.warn("Coordinator {} is exiting because of a kill-leader drill", id);
            vertx.setTimer(EXIT_DELAY_MILLIS, timer -> Runtime.getRuntime().halt(EXIT_CODE));
        }
    }
}
