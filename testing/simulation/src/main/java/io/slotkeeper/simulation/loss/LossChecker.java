package io.slotkeeper.simulation.loss;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.simulation.loss.ReportedLossCheck.SilentLoss;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.Collection;

/**
 * Checks invariants 5 and 6 of docs/simulator.md. {@link ReportedLossCheck} checks that every loss is reported, and
 * {@link AvoidableLossCheck} detects losses that must not happen at all. A method that finds a violation throws
 * {@code InvariantViolation}.
 */
public final class LossChecker {
    private final CheckedCluster cluster;
    private final WriteLedger ledger = new WriteLedger();
    private final LossReports reports = new LossReports();
    private final AvoidableLossCheck avoidable;
    private long lost;

    public LossChecker(CheckedCluster cluster) {
        this.cluster = cluster;
        this.avoidable = new AvoidableLossCheck(cluster, ledger);
    }

    /** Counts the data that the primaries hold now as acknowledged. */
    public void begin(Collection<Shard> shards) {
        for (Shard shard : shards) {
            ledger.begin(shard.id(), node(shard.primary().id()), cluster.nanos());
        }
    }

    /** Returns the number of acknowledged writes. */
    public long acknowledged() {
        return ledger.size();
    }

    /** Returns the number of acknowledged writes that {@link #checkEnd} found missing. */
    public long lost() {
        return lost;
    }

    public void onAcknowledged(FakeNode node, Write write) {
        ledger.acknowledge(cluster.shardOf(node), node, write, cluster.nanos()).ifPresent(avoidable::checkServing);
    }

    /** Records a proposed election. The leader's newest state of the old primary was read at {@code heartbeatNanos}. */
    public void onElectionProposed(Election election, long heartbeatNanos) {
        reports.onEstimated(election, heartbeatNanos);
    }

    /** Processes a record that was committed and accepted in the state {@code before}. */
    public void onCommitted(SlotMapRecord record, ClusterState before) {
        reports.onCommitted(record, before, cluster.nanos());
        if (record instanceof PrimaryElected elected
                && node(elected.election().candidate()).isPrimary()) {
            // The promotion has already happened, and this election only updates the map.
            avoidable.onChosen(node(elected.election().candidate()));
        } else if (record instanceof ElectionAborted aborted && aborted.text().contains("are lost")) {
            avoidable.onChosen(node(before.elections().get(aborted.shard()).oldPrimary()));
        }
    }

    public void onPromoted(Election election, FakeNode node) {
        avoidable.onPromoted(node);
        if (election.kind() == ElectionKind.SWITCHOVER) {
            avoidable.checkSwitchover(node, node(election.oldPrimary()));
        } else {
            avoidable.onChosen(node);
        }
    }

    /** Records that the operator has chosen this node's data. */
    public void onOperatorChoice(FakeNode node) {
        avoidable.onChosen(node);
    }

    public void onStart(FakeNode node, boolean lostWrites, boolean duringOtherFault) {
        avoidable.onStarted(node, lostWrites, duringOtherFault);
    }

    /** Checks a full sync that is about to overwrite writes that the primary lacks. */
    public void onOverwrite(FakeNode primary, FakeNode replica) {
        avoidable.checkFullSync(primary, replica);
    }

    /** Returns whether the primary holds at least as much of the last served data set as each of its replicas. */
    public boolean isPrimaryMostComplete(Shard shard) {
        long held = servedWritesOn(shard, shard.primary().id());
        return shard.replicas().stream().allMatch(replica -> servedWritesOn(shard, replica.id()) <= held);
    }

    private long servedWritesOn(Shard shard, NodeId node) {
        Write common = Write.common(node(node).data, ledger.served(shard.id()));
        return common == null ? 0 : common.number();
    }

    /** Checks that Slotkeeper has reported the loss of every acknowledged write that the primaries lack now. */
    public void checkEnd(Collection<Shard> shards) {
        for (Shard shard : shards) {
            FakeNode primary = node(shard.primary().id());
            ledger.serve(shard.id(), primary, primary.data, cluster.nanos());
        }
        ReportedLossCheck check = new ReportedLossCheck(ledger, reports);
        lost = check.missing();
        check.silentLosses().forEach(this::requireExempt);
    }

    private void requireExempt(SilentLoss loss) {
        Rollback rollback = loss.rollback();
        Write newest = loss.writes().get(0);
        if (cluster.restartedUnmanagedSince(
                rollback.shard(), ledger.acknowledgement(newest).nanos())) {
            cluster.exempt(Exemption.RESTART_WHILE_RELEASED);
            return;
        }
        require(
                cluster.hadNoSlotsSince(
                        rollback.shard(), ledger.acknowledgement(newest).nanos()),
                () -> "a loss is not reported: " + cluster.nameOf(rollback.node()) + " serves " + rollback.shard()
                        + " from " + rollback.nanos() / 1_000_000 + " ms on without "
                        + loss.writes().size()
                        + " acknowledged writes, up to " + newest + " of "
                        + cluster.nameOf(ledger.acknowledgement(newest).node()) + " at "
                        + ledger.acknowledgement(newest).nanos() / 1_000_000 + " ms");
        cluster.exempt(Exemption.SLOTS_MOVED_AWAY);
    }

    private FakeNode node(NodeId id) {
        return cluster.nodes().stream()
                .filter(node -> node.id.equals(id))
                .findFirst()
                .orElseThrow();
    }
}
