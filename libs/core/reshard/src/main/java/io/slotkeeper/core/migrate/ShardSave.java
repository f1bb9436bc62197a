package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.Persistence;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes the current data of a shard to disk, once, on all its nodes that have persistence. A replica that does not replicate
 * is left out, because it has to sync before it can be promoted.
 */
final class ShardSave {
    private static final long RETRY_MILLIS = 100;

    private final MigrationPort port;
    private final long request;
    private final Map<Node, Boolean> persists = new HashMap<>();
    private final Set<Node> saved = new HashSet<>();
    private final Set<Node> awaitingReply = new HashSet<>();

    /** The primary's replication offset after the data that must be saved. */
    private OptionalLong offset = OptionalLong.empty();

    private long retryAtNanos;
    private String waitReason = "";
    private Optional<MigrationFailure> failure = Optional.empty();

    ShardSave(MigrationPort port) {
        this.port = port;
        this.request = port.now().nanos();
        this.retryAtNanos = request;
    }

    /** Returns whether any node of the shard has persistence; empty while the nodes are being asked. Saves nothing. */
    Optional<Boolean> isNeeded(Shard shard) {
        List<Node> unknown = nodes(shard).stream()
                .filter(node -> !persists.containsKey(node))
                .toList();
        unknown.forEach(node -> send(
                node,
                shard,
                new SlotCommand.CountKeys(SlotSet.empty()),
                reply -> persists.put(
                        node,
                        MigrationTraits.of(reply.stats())
                                .flatMap(MigrationTraits::persistence)
                                .filter(kind -> kind != Persistence.NONE)
                                .isPresent())));
        return unknown.isEmpty() ? Optional.of(persists.containsValue(true)) : Optional.empty();
    }

    /** Sends the commands that are due, and returns whether the data is on disk. */
    boolean advance(Shard shard) {
        if (isNeeded(shard).isEmpty()) {
            return false;
        }
        List<Node> unsaved = nodes(shard).stream()
                .filter(node -> persists.get(node) && !saved.contains(node))
                .toList();
        if (!unsaved.isEmpty() && offset.isEmpty()) {
            send(shard.primary(), shard, new AgentCommand.Report(), reply -> {
                if (!reply.stats().containsKey(AgentCommand.Report.OUTDATED)) {
                    offset = OptionalLong.of(port.offset(shard.primary()));
                }
            });
        } else {
            unsaved.forEach(node -> save(node, shard));
        }
        return unsaved.isEmpty();
    }

    /** Returns what the save is waiting for, as a clause. */
    String waitReason() {
        return waitReason;
    }

    /** Returns why a node cannot save. A new attempt needs a new instance. */
    Optional<MigrationFailure> failure() {
        return failure;
    }

    private List<Node> nodes(Shard shard) {
        return shard.nodes()
                .filter(node -> node.equals(shard.primary()) || port.follows(node, shard.primary()))
                .toList();
    }

    private void save(Node node, Shard shard) {
        send(node, shard, new SlotCommand.SaveData(request, offset.getAsLong()), reply -> {
            if (MoveStats.of(reply.stats()).remaining() == 0) {
                saved.add(node);
            } else {
                waitReason = node.address() + " of shard " + shard.id() + " is writing its data to disk";
            }
        });
    }

    private void send(Node node, Shard shard, AgentCommand command, Consumer<CommandOutcome> onDone) {
        if (failure.isPresent() || port.now().nanos() - retryAtNanos < 0 || !awaitingReply.add(node)) {
            return;
        }
        port.sendCommand(node, shard.id(), command, MigrationEngine.COMMAND_TIMEOUT_MILLIS, reply -> {
            awaitingReply.remove(node);
            if (reply.done()) {
                onDone.accept(reply);
            } else if (MoveProblem.of(reply.text()).equals(Optional.of(MoveProblem.SAVE_FAILED))) {
                failure = Optional.of(new MigrationFailure(MoveProblem.SAVE_FAILED, reply.text()));
            } else {
                waitReason = node.address() + ": " + reply.text();
                retryAtNanos = port.now().nanosAfter(RETRY_MILLIS);
                port.wakeUp(RETRY_MILLIS);
            }
        });
    }
}
