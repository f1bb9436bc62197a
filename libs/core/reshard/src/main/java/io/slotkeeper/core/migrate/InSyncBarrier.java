package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.Checkpoint;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until every member of a shard's in-sync set has all that the primary has executed so far. Unless the set is
 * empty, those changes are then as safe as a confirmed write. A member that falls behind leaves the set, which ends the wait.
 */
final class InSyncBarrier {
    /** A member that takes longer to report is asked again. */
    private static final long REPORT_TIMEOUT_MILLIS = 500;

    private final MigrationEngine<?> engine;
    private final MigrationPort port;
    /** The members that were asked for a report in this attempt. */
    private final Set<Node> asked = new HashSet<>();

    /** The process of the primary that reported {@link #offset}; empty until one has. */
    private Optional<String> runId = Optional.empty();

    private long offset;

    InSyncBarrier(MigrationEngine<?> engine) {
        this.engine = engine;
        this.port = engine.port;
    }

    /** Makes the barrier also cover what the primary has executed since it read the offset. */
    void reset() {
        runId = Optional.empty();
        asked.clear();
    }

    /**
     * Returns whether the members have caught up, which is always so for a shard without an in-sync set. Otherwise it
     * sends a command or schedules a retry.
     */
    boolean advance(Shard shard) {
        if (port.state().checkpoint(shard.id()).isEmpty()) {
            return true;
        }
        Optional<Checkpoint> checkpoint = ConfirmedMoves.currentCheckpoint(port, shard);
        if (checkpoint.isEmpty()) {
            engine.retrySoon(ConfirmedMoves.outdatedText(shard));
            return false;
        }
        return advance(
                shard,
                shard.replicas().stream()
                        .filter(replica -> checkpoint.get().members().contains(replica.id()))
                        .toList());
    }

    /** Like {@link #advance(Shard)}, but waits for the given replicas instead of the in-sync set. */
    boolean advance(Shard shard, List<Node> members) {
        if (!runId.equals(Optional.of(port.runId(shard.primary())))) {
            readOffset(shard);
            return false;
        }
        Optional<Node> behind = members.stream()
                .filter(member -> !port.hasReached(member, shard.primary(), offset))
                .findFirst();
        behind.ifPresent(member -> await(shard, member));
        return behind.isEmpty();
    }

    /** Like {@link #advance(Shard)}, but also waits while the in-sync set is empty. */
    boolean confirm(Shard shard) {
        if (port.state()
                .checkpoint(shard.id())
                .filter(checkpoint -> checkpoint.members().isEmpty())
                .isPresent()) {
            engine.retrySoon("no replica of shard " + shard.id() + " is in sync, so the source keeps its keys for now");
            return false;
        }
        return advance(shard);
    }

    private void readOffset(Shard shard) {
        if (engine.checkServing(shard)) {
            engine.refreshReport(shard, () -> {
                runId = Optional.of(port.runId(shard.primary()));
                offset = port.offset(shard.primary());
            });
        }
    }

    /** Requests a report, because waiting for heartbeats would slow down every batch. */
    private void await(Shard shard, Node member) {
        if (asked.add(member) && port.isUp(member)) {
            engine.sendCommand(member, shard.id(), new AgentCommand.Report(), REPORT_TIMEOUT_MILLIS, result -> {});
        } else {
            asked.clear();
            engine.retrySoon("replica " + member.address() + " of shard " + shard.id() + " must first catch up");
        }
    }
}
