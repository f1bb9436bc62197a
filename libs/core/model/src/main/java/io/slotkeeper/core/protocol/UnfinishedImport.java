package io.slotkeeper.core.protocol;

/**
 * A {@code slotkeeper import} that has not reached its cutover. The import keeps a marker key in the cluster and
 * rewrites it every second. The agent of the primary that holds the key reports it.
 *
 * @param source the address of the source; empty if the marker does not name one
 * @param running whether the marker has changed recently
 */
public record UnfinishedImport(String source, boolean running) {
    /** Name of the marker key. */
    public static final String KEY = "slotkeeper:import";
}
