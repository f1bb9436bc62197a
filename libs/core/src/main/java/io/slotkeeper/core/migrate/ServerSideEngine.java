package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.BatchCopyStarted;
import io.slotkeeper.core.raftlog.BatchHandedOver;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a server-side slot migration (batch state ATOMIC), and determines which shard owns the slots when it ends.
 *
 * <p>The engine starts the migration and polls its progress. It does so on the source, or on the target for servers
 * where the target starts migrations. Once the target owns the slots, the engine records the handover in the log
 * (WINDOW_HANDED_OVER).
 *
 * <p>If a step fails, or an election needs to know the owner, the engine ends the migration on the target, or on the
 * source if the target is unreachable. If both primaries are unreachable, it asks the replicas of both shards whether
 * they have seen the target take the slots. A "no" from all replicas counts only if both primaries are known to be dead
 * or the operator aborts the operation, because two primaries that are partitioned together may complete the migration
 * on their own.
 *
 * <p>Slots that the target did not take are migrated by bulk transfer instead (WINDOW_COPYING).
 */
final class ServerSideEngine extends AbstractMigrationEngine<ServerSideEngine.Step> {
    enum Step {
        MOVING_BY_SOURCE,
        /** The source has answered that the target starts migrations on this server. */
        MOVING_BY_TARGET,
        /** The migration has to end, whichever shard owns the slots then. */
        SETTLING,
        /** The target has confirmed that it did not take the slots and never will. */
        REFUSED
    }

    private static final long SLICE_MILLIS = 1000;

    private final ServerSideBackoff backoff;
    private final long startedNanos;
    /** The replicas that have replied that they have not seen the target take the slots. */
    private final Set<NodeId> replicasWithoutNewOwner = new HashSet<>();

    /** The node that received the latest command, until it replies. */
    private Optional<Node> awaitedNode = Optional.empty();

    private long commandCount;
    private long pendingCommands;

    ServerSideEngine(
            MigrationPort port,
            MigrationLimiter limiter,
            MigrationRates pace,
            ServerSideBackoff backoff,
            long operation,
            SlotBatch batch) {
        super(port, limiter, pace, operation, batch, Step.MOVING_BY_SOURCE);
        this.backoff = backoff;
        this.startedNanos = port.now().nanos();
        forceReserveRoute();
    }

    @Override
    public boolean handles(SlotBatch.State state) {
        return state == SlotBatch.State.ATOMIC;
    }

    @Override
    Step restartStep() {
        // The servers continue their migration, so the engine must not forget what they have answered.
        return step;
    }

    @Override
    public boolean isHandingOver() {
        return true;
    }

    /** Waits only for nodes that are up, so that an unreachable node does not delay an election. */
    @Override
    boolean isWaiting() {
        return awaitedNode.filter(port::isUp).isPresent() || port.now().nanos() < retryAtNanos;
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        if (!mayMove
                || ServerSideBackoff.isRuledOut(port)
                || !port.servesAsPrimary(from.primary())
                || !port.servesAsPrimary(to.primary())) {
            stopMoving();
        }
        switch (step) {
            case MOVING_BY_SOURCE -> move(from, to, from);
            case MOVING_BY_TARGET -> move(from, to, to);
            case SETTLING, REFUSED -> resolveOwner(from, to);
        }
    }

    private void stopMoving() {
        if (step != Step.REFUSED) {
            step = Step.SETTLING;
        }
    }

    private void move(Shard from, Shard to, Shard initiator) {
        AgentCommand command =
                new SlotCommand.MigrateSlots(batch().move().slots(), Endpoint.of(to.primary()), SLICE_MILLIS);
        sendSuperseding(initiator.primary(), initiator, command, result -> {
            boolean byTarget = result.stats().getOrDefault(SlotCommand.MigrateSlots.BY_TARGET, 0L) == 1;
            if (byTarget && step == Step.MOVING_BY_SOURCE) {
                step = Step.MOVING_BY_TARGET;
            }
            MoveStats stats = MoveStats.of(result.stats());
            // Keep the highest count: the source cannot count keys that it no longer has.
            movedKeys = Math.max(movedKeys, stats.moved());
            if (!result.done()) {
                backoff.onFailure();
                stopMoving();
            } else if (stats.remaining() == 0) {
                backoff.onSuccess();
                rates.onKeysMoved(from.id(), movedKeys, port.now().nanos() - startedNanos);
                handOver();
            }
        });
    }

    private void resolveOwner(Shard from, Shard to) {
        if (step != Step.REFUSED && port.servesAsPrimary(to.primary())) {
            settle(to.primary(), to, () -> step = Step.REFUSED);
        } else if (port.servesAsPrimary(from.primary())) {
            settle(from.primary(), from, this::fallBackToCopy);
        } else if (step == Step.REFUSED) {
            fallBackToCopy();
        } else {
            askReplicas(from, to);
        }
    }

    private void askReplicas(Shard from, Shard to) {
        Optional<Node> next = Stream.of(to, from)
                .flatMap(shard -> shard.replicas().stream())
                .filter(node -> port.isUp(node) && !replicasWithoutNewOwner.contains(node.id()))
                .findFirst();
        if (next.isPresent()) {
            Node replica = next.get();
            settle(
                    replica,
                    to.node(replica.id()).isPresent() ? to : from,
                    () -> replicasWithoutNewOwner.add(replica.id()));
        } else if (!replicasWithoutNewOwner.isEmpty() && (areDead(from, to) || isAborted())) {
            fallBackToCopy();
        } else {
            replicasWithoutNewOwner.clear();
            retrySoon(
                    "neither the source nor the target primary of slots "
                            + batch().move().slots()
                            + " responds, and no replica knows whether the slots have moved; start one of the two primaries, or abort the operation if both are lost");
        }
    }

    private boolean areDead(Shard from, Shard to) {
        return port.isDown(from.primary()) && port.isDown(to.primary());
    }

    private boolean isAborted() {
        return port.state()
                .operations()
                .current()
                .filter(operation -> operation.state() == OperationState.ABORTING)
                .isPresent();
    }

    private void settle(Node node, Shard shard, Runnable onNotTaken) {
        AgentCommand command =
                new SlotCommand.SettleSlots(batch().move().slots(), source, target, step == Step.REFUSED);
        sendSuperseding(node, shard, command, result -> {
            if (result.done()) {
                boolean taken = result.stats().getOrDefault(SlotCommand.SettleSlots.TAKEN, 0L) == 1;
                (taken ? (Runnable) this::handOver : onNotTaken).run();
            }
        });
    }

    private void handOver() {
        if (!rollBackIfShardLost()) {
            port.propose(new BatchHandedOver(operation(), batch().number(), movedKeys, movedBytes));
        }
    }

    private void fallBackToCopy() {
        port.propose(new BatchCopyStarted(operation(), batch().number()));
    }

    /**
     * Sends a command. Unlike {@link #sendCommand}, it allows a newer command before the reply arrives, and then ignores the
     * older reply.
     *
     * <p>The batch does not fall back to bulk transfer until every command has been answered or has expired. Otherwise
     * a late command could restart the server-side migration on the source.
     */
    private void sendSuperseding(
            Node node, Shard shard, AgentCommand command, Consumer<MigrationPort.Result> callback) {
        long commandNumber = ++commandCount;
        awaitedNode = Optional.of(node);
        pendingCommands++;
        commandPending = true;
        port.sendCommand(node, shard.id(), command, SLICE_MILLIS + COMMAND_TIMEOUT_MILLIS, result -> {
            commandPending = --pendingCommands > 0;
            if (commandNumber != commandCount) {
                return;
            }
            awaitedNode = Optional.empty();
            if (result.done()) {
                waitReason = "";
            } else {
                retrySoon(node.address() + ": " + result.text());
            }
            callback.accept(result);
        });
    }
}
