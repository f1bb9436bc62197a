package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.ShardMap;
import java.util.function.Predicate;

/**
 * The steps of a restore, after {@link RestorePlanner} has checked them.
 *
 * @param full whether the whole backup is restored, as opposed to selected keys
 * @param functionShards the shards that get the function libraries
 * @param declarations the users, settings and functions that are applied after the keys
 * @param inOrder whether the RDB files share keys, so that their order matters
 */
record RestorePlan(
        RestoreInput input,
        KeyTally tally,
        boolean full,
        Predicate<ShardMap.Shard> functionShards,
        SavedDeclarations declarations,
        boolean inOrder) {}
