package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.ShardMap;
import java.util.function.Predicate;

/**
 * What a restore will do. {@link RestorePlanner} has checked all of it.
 *
 * @param full whether the whole backup is restored, as opposed to chosen keys
 * @param functionShards the shards that get the function libraries
 * @param declarations what is declared after the keys
 * @param inOrder whether the RDB files share keys, so that their order matters
 */
record RestorePlan(
        RestoreInput input,
        KeyTally tally,
        boolean full,
        Predicate<ShardMap.Shard> functionShards,
        Declarations declarations,
        boolean inOrder) {}
