package io.slotkeeper.core.protocol;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Whether a server's next process starts with the boot guard: fenced, and with full syncs blocked. Such a process can neither accept
 * writes on stale data nor overwrite a replica, whether or not its agent runs. The server of a group also starts <em>parked</em>, as the
 * replica of an address at which nothing can listen, so that clients and load balancers do not take it for the primary.
 */
public enum BootGuard {
    /** The running process started with the guard, which may be on its command line. */
    PRESENT,
    /** The config file has the guard, or gets it from the agent as soon as the node is managed. */
    IN_CONFIG_FILE,
    MISSING,
    /** The agent did not see the process start, and the server cannot store what an earlier agent saw. */
    UNKNOWN;

    /** The directive that names a server's primary. */
    public static final String REPLICAOF = "replicaof";

    /** The host and port of a parked server's primary. */
    public static final String PARKING_ADDRESS = "127.0.0.1 0";

    /** Returns the directives of the guard, for a node whose writes need that many replicas once the fence is lifted. */
    public static Map<String, String> directives(int requiredReplicas, boolean standalone) {
        Map<String, String> directives = new LinkedHashMap<>();
        directives.put(FenceValue.SETTING, FenceValue.over(requiredReplicas));
        directives.put("repl-diskless-sync", "yes");
        directives.put(SyncGuard.SETTING, SyncGuard.UNVERIFIED.value());
        if (standalone) {
            directives.put(REPLICAOF, PARKING_ADDRESS);
        }
        return directives;
    }

    /** Returns what the operator can do about a {@link #MISSING} guard, as a clause. */
    public static String remedy(int requiredReplicas, boolean standalone) {
        Map<String, String> directives = directives(requiredReplicas, standalone);
        return "let the agent write the server's own config file (docs/adopt.md), or append these lines to a file that it can read: "
                + join(directives, "`", "`, ")
                + "`; if it has no such file, or its command line sets one of these, restart the server with `"
                + join(directives, "--", " ") + "`";
    }

    private static String join(Map<String, String> directives, String prefix, String separator) {
        return directives.entrySet().stream()
                .map(directive -> prefix + directive.getKey() + " " + directive.getValue())
                .collect(Collectors.joining(separator));
    }
}
