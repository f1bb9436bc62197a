package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.raftlog.Checkpoint;
import java.util.Optional;

/** Decides when a migration must keep confirmed writes, and whether its shards allow that. Pure. */
final class ConfirmedMoves {
    /** The reason code of an operation that would leave confirmed writes unprotected. */
    static final String AT_RISK = "CONFIRMED_WRITES_AT_RISK";

    private ConfirmedMoves() {}

    /** Returns whether the shard has an in-sync set, or may get one at any moment. */
    static boolean isProtected(MigrationPort port, Shard shard) {
        return port.state().checkpoint(shard.id()).isPresent()
                || (port.confirmsWrites() && hasPromotableReplica(port, shard));
    }

    /** Returns whether the migration's source is {@linkplain #isProtected(MigrationPort, Shard) protected}. */
    static boolean isProtected(MigrationPort port, SlotMove move) {
        return port.state()
                .map()
                .shard(move.from())
                .filter(from -> isProtected(port, from))
                .isPresent();
    }

    /** Returns why the target cannot protect the source's confirmed writes until it gets a replica, as a clause. */
    static Optional<String> refusal(MigrationPort port, SlotMove move) {
        return port.state()
                .map()
                .shard(move.to())
                .filter(to -> to.state() == ShardState.ACTIVE && !hasPromotableReplica(port, to))
                .filter(to -> isProtected(port, move))
                .map(to -> "shard " + to.id()
                        + " has no replica that could be promoted, so it cannot protect the confirmed writes of shard "
                        + move.from() + "; run `slotkeeper add-replica " + to.id() + "` first");
    }

    /** Returns why a protected source must keep its slots for now, as a clause; empty if the target can confirm them. */
    static Optional<String> obstacle(MigrationPort port, Shard from, Shard to) {
        if (port.state().checkpoint(from.id()).isPresent()
                && currentCheckpoint(port, from).isEmpty()) {
            return Optional.of(outdatedText(from));
        }
        return currentCheckpoint(port, to)
                        .filter(checkpoint -> !checkpoint.members().isEmpty())
                        .isPresent()
                ? Optional.empty()
                : Optional.of("no replica of shard " + to.id()
                        + " is in sync, so the slots and their confirmed writes stay on shard " + from.id());
    }

    /** Returns the shard's checkpoint, unless the primary was promoted or has restarted since. */
    static Optional<Checkpoint> currentCheckpoint(MigrationPort port, Shard shard) {
        return port.state()
                .checkpoint(shard.id())
                .filter(checkpoint ->
                        !checkpoint.isProvisional() && checkpoint.primaryRunId().equals(port.runId(shard.primary())));
    }

    /** Describes the wait for a {@linkplain #currentCheckpoint current checkpoint}. */
    static String outdatedText(Shard shard) {
        return "primary " + shard.primary().address() + " of shard " + shard.id()
                + " was promoted or has restarted, and its in-sync set is not known yet";
    }

    private static boolean hasPromotableReplica(MigrationPort port, Shard shard) {
        return !port.state().replicaRoles().promotable(shard).isEmpty();
    }
}
