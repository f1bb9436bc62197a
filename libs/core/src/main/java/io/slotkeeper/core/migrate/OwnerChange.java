package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether gossip could undo a move, the nodes its marks, or a repair its copies. */
final class OwnerChange {
    private OwnerChange() {}

    /** Why the slots must not change their owner yet, one clause; empty when they may. */
    static Optional<String> obstacle(MigrationPort port, SlotMove move, Shard from, Shard to) {
        if (port.holdsOutdatedCopies(move)) {
            return Optional.of(
                    "shard " + to.id() + " deletes outdated keys of the slots first, which it does not during a pause");
        }
        // Also one of a third shard: the target would take a higher config epoch than it has.
        return port.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty() || shard.id().equals(to.id()))
                .map(Shard::primary)
                .filter(port::isBanned)
                .findFirst()
                .map(primary -> "the other nodes keep forgetting " + primary.label() + " for up to a minute")
                .or(() -> port.unboundedClaimant(from)
                        .map(node -> awaited(node, "may claim the slots still, and could win them back")))
                .or(() -> port.formerImporter(move)
                        .map(node -> awaited(node, "may have been importing slots, which Valkey would take by itself")))
                .or(() -> Stream.of(from, to)
                        .filter(port::isContested)
                        .findFirst()
                        .map(OwnerChange::contested));
    }

    /** Its removal would queue behind the operation. */
    private static String awaited(Node former, String why) {
        return former.label() + " " + why + ": start it and its agent. If it never comes back, abort this operation and"
                + " take it out with `slotkeeper remove-replica " + former.agent() + "`";
    }

    private static String contested(Shard shard) {
        return "a node that is down, or was replaced, claims slots of shard " + shard.id()
                + " with a config epoch that its primary has yet to pass";
    }
}
