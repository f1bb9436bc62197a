package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.SavedWrites;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A shard and its diagnoses.
 *
 * @param shard the shard, as in the slot map
 * @param findings the diagnoses, most urgent first; empty if the shard is healthy
 * @param refusal the reason why a client's write would currently fail, get no reply or, in confirmed mode, no confirmation; empty if the shard is serving
 * @param maxLagBytes the largest replication lag of its replicas, in bytes; -1 if unknown
 * @param leaseMillis how long the primary may accept writes without renewing its lease
 * @param failoverDelayMillis the time from the last renewal until the primary is replaced, if its host becomes unreachable; -1 if no
 *     lease timer is armed, so that it would not be replaced
 * @param syncsEveryWrite see {@link SavedWrites#recordedProcesses}
 */
public record ShardStatus(
        Shard shard,
        List<Finding> findings,
        Optional<String> refusal,
        long maxLagBytes,
        long leaseMillis,
        long failoverDelayMillis,
        Map<NodeId, Boolean> syncsEveryWrite) {
    /**
     * One diagnosis.
     *
     * @param code the stable reason code
     * @param text a description for the operator
     */
    public record Finding(String code, String text) {}
}
