package io.slotkeeper.core.request;

import io.slotkeeper.core.protocol.DrillFault;

/** The result of a {@link DrillRequest}. */
public sealed interface DrillResult extends Result permits DrillResult.Started, Result.Refused {
    /**
     * The fault was injected, or a dry run found no obstacle. A switchover has only been started at this point.
     *
     * @param fault the fault
     * @param text a one-sentence description, which also appears in the history
     * @param dryRun true if nothing was done
     */
    record Started(DrillFault fault, String text, boolean dryRun) implements DrillResult {}
}
