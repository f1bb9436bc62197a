package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The last step of an operation: saves the shards whose files may hold keys that they no longer own. A node that started from
 * such a file could bring back keys that clients have deleted on the owner.
 */
final class FinalSaves {
    private final MigrationPort port;
    /** The saves by the run ID of the shard's primary. */
    private final Map<String, ShardSave> running = new HashMap<>();

    private final Set<String> ended = new HashSet<>();
    private String waitReason = "";

    FinalSaves(MigrationPort port) {
        this.port = port;
    }

    /** Returns whether the operation may end. All its batches must be closed. */
    boolean advance(Operation operation) {
        boolean aborting = operation.state() == OperationState.ABORTING;
        waitReason = "";
        List<Shard> shards = operation.plan().moves().stream()
                .filter(move -> operation.journal().nextBatch() > 1)
                .flatMap(move -> aborting ? Stream.of(move.from(), move.to()) : Stream.of(move.from()))
                .distinct()
                .flatMap(id -> port.state().map().shard(id).stream())
                .filter(shard -> shard.state() != ShardState.LOST && !isBeingRemoved(shard, operation))
                // An abort is the way out of any wait for a node.
                .filter(shard -> !aborting || isReady(shard))
                .toList();
        shards.forEach(this::save);
        return shards.stream().allMatch(shard -> ended.contains(shard.id()));
    }

    String waitReason() {
        return waitReason;
    }

    private static boolean isBeingRemoved(Shard shard, Operation operation) {
        return operation.plan().kind() == OperationKind.REMOVE_SHARD
                && operation.state() == OperationState.RUNNING
                && shard.slots().isEmpty();
    }

    private boolean isReady(Shard shard) {
        return port.servesAsPrimary(shard.primary())
                && !port.isChangingPrimary(shard.id())
                && !port.isUnverified(shard)
                && !port.hasLeftoverKeys(shard);
    }

    private void save(Shard shard) {
        if (ended.contains(shard.id())) {
            return;
        }
        if (!isReady(shard)) {
            waitReason = "shard " + shard.id() + " must save its data, and its primary is not ready";
            return;
        }
        ShardSave save = running.computeIfAbsent(port.runId(shard.primary()), runId -> new ShardSave(port));
        if (save.advance(shard) || save.failure().isPresent()) {
            ended.add(shard.id());
            save.failure()
                    .ifPresent(failure -> port.warn(
                            shard.id(),
                            failure.problem().name(),
                            "The files of shard " + shard.id() + " may still hold migrated keys: "
                                    + failure.problem().details(failure.text()) + ". Run BGSAVE there."));
        } else {
            waitReason = save.waitReason();
        }
    }
}
