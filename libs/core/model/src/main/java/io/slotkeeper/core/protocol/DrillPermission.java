package io.slotkeeper.core.protocol;

import java.util.Optional;

/** The drills that an agent or a coordinator allows. */
public enum DrillPermission {
    /** No drills. This is the default. */
    NONE,
    /** All drills except those that would terminate the process, which other components share. */
    SHARED_PROCESS,
    /** All drills. */
    ALL;

    /**
     * Returns the reason why the fault is refused, or empty if it is allowed.
     *
     * @param component the subject of the message, such as {@code agent a1}
     */
    public Optional<String> refusal(DrillFault fault, String component) {
        if (this == NONE) {
            return Optional.of(component + " does not allow drills; start it with --allow-drills");
        }
        boolean endsProcess = fault == DrillFault.KILL_AGENT || fault == DrillFault.KILL_LEADER;
        return this == SHARED_PROCESS && endsProcess
                ? Optional.of(component + " shares its process with other components, as in a quickstart, and will not"
                        + " terminate it; run this drill where each component has its own process")
                : Optional.empty();
    }
}
