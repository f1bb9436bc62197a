package io.slotkeeper.core.diagnosis;

import java.util.List;
import java.util.stream.Collectors;

/** Finds replicas that may be unable to load a full sync because another node of their shard runs a newer server. Pure. */
public final class VersionSkew {
    private VersionSkew() {}

    /** Returns the other nodes of the shard whose server is too old to sync from this node. */
    public static List<ObservedNode> olderThan(ShardView view, ObservedNode node) {
        return view.nodes().filter(other -> isTooNew(node, other)).toList();
    }

    private static boolean isTooNew(ObservedNode source, ObservedNode replica) {
        return source.release()
                .flatMap(newer -> replica.release().filter(newer::isTooNewFor))
                .isPresent();
    }

    /**
     * Returns a warning for the case that this node is, or becomes, the primary. The text starts with a space, and is
     * empty if there is no risk.
     */
    public static String warning(ShardView view, ObservedNode primary) {
        List<ObservedNode> older = olderThan(view, primary);
        if (older.isEmpty()) {
            return "";
        }
        String names = older.stream()
                .map(node -> node.name() + " with " + node.release().orElseThrow())
                .collect(Collectors.joining(", "));
        return " " + primary.name() + " runs " + primary.release().orElseThrow() + ", a newer version than " + names
                + ". An older replica may delete its data for a full sync and then fail to load it; upgrade it"
                + " instead of restarting it.";
    }
}
