package io.slotkeeper.core.protocol;

/**
 * A {@code slotkeeper import} that has not cut over. The command keeps a marker key in the cluster and rewrites it every second. The agent of the
 * primary that holds the key reports it.
 *
 * @param source address of the source; empty if the marker names none
 * @param running whether the marker has changed recently
 */
public record UnfinishedImport(String source, boolean running) {
    /** Name of the marker key. */
    public static final String KEY = "slotkeeper:import";
}
