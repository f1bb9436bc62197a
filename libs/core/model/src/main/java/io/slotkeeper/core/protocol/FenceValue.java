package io.slotkeeper.core.protocol;

/**
 * The values of {@code min-replicas-to-write} that fence a primary, because no shard has that many replicas. The fence
 * value is 255 minus the normal value, so any later agent can read from the node which value to restore.
 */
public final class FenceValue {
    /** The setting that stores the fence. */
    public static final String SETTING = "min-replicas-to-write";

    /**
     * The value that {@code slotkeeper import} sets at its cutover on a source that Slotkeeper manages. It is not a
     * fence in the sense of this class, so every release treats it as the operator's own setting. It is also the
     * highest value that is restored unchanged after a fence.
     */
    public static final int CUT_OVER = 55;

    private static final int HIGHEST = 255;
    private static final int LOWEST = 200;

    private FenceValue() {}

    /** Returns the fence for a node whose writes otherwise need that many replicas. */
    public static String over(int requiredReplicas) {
        return Integer.toString(Math.max(LOWEST, HIGHEST - requiredReplicas));
    }

    public static boolean isFence(String value) {
        return value.matches("[0-9]{1,9}") && Integer.parseInt(value) >= LOWEST;
    }

    /** Returns how many replicas a write needs once this fence is lifted. */
    public static int requiredReplicas(String fence) {
        return Math.max(0, HIGHEST - Integer.parseInt(fence));
    }
}
