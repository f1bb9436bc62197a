package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Optional;

/**
 * A shard and its diagnoses.
 *
 * @param shard as in the slot map
 * @param findings what the analysis says, most urgent first; empty when all is well
 * @param refusal why a client that writes to it would be refused or get no answer now; empty when it serves
 * @param maxLagBytes largest replication lag among its replicas in bytes; -1 when unknown
 * @param leaseMillis how long its primary may accept writes without a renewal
 * @param silenceMillis so long after the last heartbeat its primary is replaced when its host has fallen silent
 */
public record ShardStatus(
        Shard shard,
        List<Finding> findings,
        Optional<String> refusal,
        long maxLagBytes,
        long leaseMillis,
        long silenceMillis) {
    /**
     * One diagnosis.
     *
     * @param code stable code of the analysis table
     * @param text one sentence
     */
    public record Finding(String code, String text) {}
}
