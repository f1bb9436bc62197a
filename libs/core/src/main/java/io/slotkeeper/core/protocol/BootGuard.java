package io.slotkeeper.core.protocol;

/**
 * Whether a server process started with the boot guard: fenced, and with full syncs blocked. Such a process can neither accept writes on stale data
 * nor overwrite a replica, whether or not its agent runs. The guard belongs on the command line, which {@code CONFIG REWRITE} cannot change.
 */
public enum BootGuard {
    PRESENT,
    MISSING,
    /** The agent did not see the process start, and the server cannot store what an earlier agent saw. */
    UNKNOWN;

    /** Returns the server arguments of the guard, for a node whose writes need that many replicas once the fence is lifted. */
    public static String arguments(int requiredReplicas) {
        return "--" + FenceValue.SETTING + " " + FenceValue.over(requiredReplicas) + " --repl-diskless-sync yes --"
                + SyncGuard.SETTING + " " + SyncGuard.UNVERIFIED.value();
    }
}
