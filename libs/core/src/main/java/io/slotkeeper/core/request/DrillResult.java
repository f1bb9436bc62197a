package io.slotkeeper.core.request;

import io.slotkeeper.core.protocol.DrillFault;

/** What became of a {@link DrillRequest}. */
public sealed interface DrillResult extends Result permits DrillResult.Begun, Result.Refused {
    /**
     * The fault is made, or a dry run found nothing in its way. A switchover has only been started.
     *
     * @param fault which
     * @param text what is done, in one sentence; the same stands in the history
     * @param dryRun nothing was done
     */
    record Begun(DrillFault fault, String text, boolean dryRun) implements DrillResult {}
}
