package io.slotkeeper.transfer.importer;

/**
 * The operator's choices for one run of an import.
 *
 * @param resume continue an import that has stopped before its cutover
 * @param acceptDataLoss resume even if the source no longer has everything that was imported; a later loss stops the
 *     import again
 * @param verify compare all keys before the cutover
 * @param skipModuleData import even if search indexes or compaction rules stay behind
 */
public record ImportPlan(boolean resume, boolean acceptDataLoss, boolean verify, boolean skipModuleData) {
    /** An import into an empty cluster, without verification. */
    public static final ImportPlan FRESH = new ImportPlan(false, false, false, false);
}
