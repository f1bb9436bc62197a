package io.slotkeeper.core.request;

import io.slotkeeper.core.protocol.DrillFault;
import java.util.Objects;

/**
 * A request to inject a fault.
 *
 * @param fault the fault to inject
 * @param target a node id, agent name or shard id, not validated yet; empty if the fault targets the leader
 * @param forMillis how long a node hangs, 100 to 60000; ignored for other faults
 * @param dryRun only check whether the fault would be injected
 */
public record DrillRequest(DrillFault fault, String target, long forMillis, boolean dryRun)
        implements Request<DrillResult> {
    /** The default of {@link #forMillis()}. */
    public static final long DEFAULT_FOR_MILLIS = 5000;

    public DrillRequest {
        Objects.requireNonNull(fault);
        Objects.requireNonNull(target);
        if (forMillis < 100 || forMillis > 60_000) {
            throw new IllegalArgumentException("forMillis is " + forMillis + "; it must be 100 to 60000 milliseconds");
        }
        if (target.isEmpty() != (fault.target() == DrillFault.Target.LEADER)) {
            throw new IllegalArgumentException(
                    target.isEmpty()
                            ? "a drill of " + fault + " needs a "
                                    + (fault.target() == DrillFault.Target.NODE ? "node" : "shard")
                            : "a drill of " + fault + " targets the leader; it takes no node and no shard");
        }
    }
}
