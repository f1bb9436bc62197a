package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.NodeCondition;
import java.util.Map;
import java.util.Optional;

/**
 * What the leader needs to know about a node's replication, besides its state.
 *
 * @param priority the server's {@code replica-priority}
 * @param acknowledgingReplicas the number of connected replicas that can answer {@code WAIT}
 * @param responsiveReplicas the number of replicas that are in fact sending acknowledgments
 * @param applyErrors the number of its primary's commands that a replica has failed to apply since its last full sync
 * @param syncRequested whether a replica or a backup is waiting for an RDB
 * @param primaryAddress the host and port of a replica's primary, separated by a space
 */
public record ReplicationFacts(
        int priority,
        int acknowledgingReplicas,
        int responsiveReplicas,
        int applyErrors,
        boolean syncRequested,
        Optional<String> primaryAddress) {
    /** Returns the priority among a server's settings, or the default if they lack it. */
    static int priorityIn(Map<String, String> settings) {
        String value = settings.getOrDefault("replica-priority", "");
        return value.matches("[0-9]{1,18}")
                ? (int) Math.min(Long.parseLong(value), NodeCondition.MAX_PRIORITY)
                : NodeCondition.DEFAULT_PRIORITY;
    }
}
