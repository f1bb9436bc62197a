package io.slotkeeper.simulation.loss;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects losses that are violations even if Slotkeeper reports them. A write is <em>protected</em> until an election
 * or the operator chooses a data set that lacks it.
 *
 * <ul>
 *   <li>A switchover must not lose a write that the old primary holds.
 *   <li>A full sync must not overwrite the last copy of a protected write.
 *   <li>A restarted primary must not serve without a protected write that another node holds.
 * </ul>
 */
final class AvoidableLossCheck {
    private final CheckedCluster cluster;
    private final WriteLedger ledger;
    private final List<Choice> choices = new ArrayList<>();
    /** The nodes that loaded their data set from their own disk, and lack writes that they held before. */
    private final Map<FakeNode, Restart> restarts = new HashMap<>();

    private record Restart(ReplicationHistory historyOnDisk, boolean duringOtherFault) {}

    private record Choice(String shard, Write data, long nanos) {}

    AvoidableLossCheck(CheckedCluster cluster, WriteLedger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /** Records that the shard continues with this node's data, by an election or at the operator's request. */
    void onChosen(FakeNode node) {
        choices.add(new Choice(cluster.shardOf(node), node.data, cluster.nanos()));
    }

    void onPromoted(FakeNode node) {
        restarts.remove(node);
    }

    void onStarted(FakeNode node, boolean lostWrites, boolean duringOtherFault) {
        if (lostWrites) {
            restarts.put(node, new Restart(node.history, duringOtherFault));
        } else {
            restarts.computeIfPresent(node, (same, first) -> new Restart(node.history, first.duringOtherFault));
        }
    }

    void checkSwitchover(FakeNode candidate, FakeNode former) {
        String shard = cluster.shardOf(candidate);
        Write required = Write.common(ledger.served(shard), former.up ? former.data : former.dataAtExit);
        require(
                Write.holds(candidate.data, required) || isExempt(shard, required, Optional.empty()),
                () -> "a switchover of " + shard + " to " + cluster.nameOf(candidate) + " loses acknowledged writes");
    }

    void checkFullSync(FakeNode primary, FakeNode replica) {
        String shard = cluster.shardOf(replica);
        newestProtected(shard, replica.data, primary.data)
                .filter(write -> !isHeldByAnother(write, replica))
                .ifPresent(write -> require(
                        isExempt(
                                shard,
                                write,
                                exemptionWhileReleased(shard, write).or(() -> exemptionForSync(primary, replica))),
                        () -> "a full sync from " + cluster.nameOf(primary) + " overwrites " + write + " of " + shard
                                + ", which only " + cluster.nameOf(replica) + " holds"));
    }

    /** The nodes of a released group have their own settings again, so nothing blocks a full sync. */
    private Optional<Exemption> exemptionWhileReleased(String shard, Write write) {
        return cluster.restartedUnmanagedSince(
                        shard, ledger.acknowledgement(write).nanos())
                ? Optional.of(Exemption.RESTART_WHILE_RELEASED)
                : Optional.empty();
    }

    private Optional<Exemption> exemptionForSync(FakeNode primary, FakeNode replica) {
        if (replica.link.synced || !restarts.containsKey(primary)) {
            return Optional.empty();
        }
        if (!cluster.storesHistory()) {
            return Optional.of(Exemption.NO_LINEAGE);
        }
        return restarts.get(primary).historyOnDisk.last().equals(replica.history.last())
                ? Optional.of(Exemption.SAME_LINEAGE_NOTE)
                : Optional.empty();
    }

    void checkServing(Rollback rollback) {
        FakeNode node = rollback.node();
        if (!restarts.containsKey(node)) {
            return;
        }
        rollback.dropped().stream()
                .filter(write -> isProtected(rollback.shard(), write) && isHeldByAnother(write, node))
                .findFirst()
                .ifPresent(write -> require(
                        isExempt(rollback.shard(), write, exemptionForServing(node, write)),
                        () -> cluster.nameOf(node) + " has restarted and serves " + rollback.shard() + " without "
                                + write + ", which another node holds"));
    }

    private Optional<Exemption> exemptionForServing(FakeNode node, Write write) {
        if (!cluster.storesHistory()) {
            return Optional.of(Exemption.NO_LINEAGE);
        }
        if (node.isStandalone()) {
            // The boot guard keeps the node from serving until its data is compared, whatever else has failed.
            boolean incomparable = cluster.nodes().stream()
                    .filter(other -> other != node && holds(other, write))
                    .allMatch(other -> exemptionForSync(node, other).isPresent());
            return incomparable ? Optional.of(Exemption.SAME_LINEAGE_NOTE) : Optional.empty();
        }
        return restarts.get(node).duringOtherFault
                ? Optional.of(Exemption.RESTART_DURING_OTHER_FAULT)
                : Optional.empty();
    }

    private boolean isExempt(String shard, Write write, Optional<Exemption> otherwise) {
        Optional<Exemption> exemption =
                cluster.hadNoSlotsSince(shard, ledger.acknowledgement(write).nanos())
                        ? Optional.of(Exemption.SLOTS_MOVED_AWAY)
                        : otherwise;
        exemption.ifPresent(cluster::exempt);
        return exemption.isPresent();
    }

    /** Returns the newest protected write that {@code data} holds and {@code other} lacks. */
    private Optional<Write> newestProtected(String shard, Write data, Write other) {
        Write common = Write.common(data, other);
        for (Write write = data; write != common; write = write.before()) {
            if (isProtected(shard, write)) {
                return Optional.of(write);
            }
        }
        return Optional.empty();
    }

    private boolean isProtected(String shard, Write write) {
        long acknowledged = ledger.acknowledgement(write).nanos();
        return choices.stream()
                .filter(choice -> choice.shard.equals(shard) && choice.nanos >= acknowledged)
                .allMatch(choice -> Write.holds(choice.data, write));
    }

    /** Returns whether any other node holds the write, in memory or on disk. */
    private boolean isHeldByAnother(Write write, FakeNode except) {
        return cluster.nodes().stream().anyMatch(node -> node != except && holds(node, write));
    }

    private static boolean holds(FakeNode node, Write write) {
        return (node.up && Write.holds(node.data, write))
                || Write.holds(node.disk.read(node).data(), write);
    }
}
