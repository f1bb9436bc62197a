package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.ShardMap;
import java.io.IOException;
import java.util.Optional;

/**
 * Refuses a restore that cannot fit into a shard's memory. It uses lower bounds, so it never refuses a restore that
 * fits.
 */
final class MemoryCheck {
    private final RestoreTarget target;
    private final RestoreInput input;
    private SlotBytes incoming;
    private boolean existingKeysDeducted;

    MemoryCheck(RestoreTarget target, RestoreInput input, SlotBytes incoming) {
        this.target = target;
        this.input = input;
        this.incoming = incoming;
    }

    /** Throws if the keys exceed the {@code maxmemory} that a shard has now. */
    void requireEnoughMemory() throws IOException, InterruptedException {
        for (ShardMap.Shard shard : target.shards()) {
            ServerReply memory = target.ask(shard, "INFO", "memory");
            long used = memory.infoNumber("used_memory");
            long limit = memory.infoNumber("maxmemory");
            if (incoming.of(shard.slots()) > 0 && exceeds(shard, used, limit)) {
                throw new RestoreFailure(target.data().describe(shard) + " would receive at least "
                        + incoming.of(shard.slots())
                        + " bytes, but has only " + Math.max(0, limit - used) + " left of its maxmemory of " + limit
                        + ". Raise maxmemory with `slotkeeper settings set`"
                        + (target.data().isGroup() ? "" : ", or add shards"));
            }
        }
    }

    /** Returns why a {@code maxmemory} from the backup is too small for this cluster, or empty if it may be enough. */
    Optional<String> checkSavedLimit(long limit) throws IOException, InterruptedException {
        for (ShardMap.Shard shard : target.shards()) {
            long used = target.ask(shard, "INFO", "memory").infoNumber("used_memory");
            if (exceeds(shard, used, limit)) {
                return Optional.of("The backup sets maxmemory " + limit + ", but "
                        + target.data().describe(shard)
                        + " needs at least " + (used + incoming.of(shard.slots()))
                        + " bytes, so it would evict keys or refuse writes."
                        + " Add --skip-setting maxmemory to keep the limit of this "
                        + target.data().kind() + ".");
            }
        }
        return Optional.empty();
    }

    private boolean exceeds(ShardMap.Shard shard, long used, long limit) throws IOException, InterruptedException {
        if (limit <= 0 || used + incoming.of(shard.slots()) <= limit) {
            return false;
        }
        // Keys that exist are already part of the used memory. Finding them takes a pass over the backup, so it is done
        // only now.
        if (!existingKeysDeducted && target.keys() > 0) {
            incoming = AbsentKeys.find(input, target, key -> !key.isExpiredAt(target.nowMillis()))
                    .bytes();
        }
        existingKeysDeducted = true;
        return used + incoming.of(shard.slots()) > limit;
    }
}
