package io.slotkeeper.simulation.cluster;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.simulation.loss.CheckedCluster;
import io.slotkeeper.simulation.loss.ConfirmedWriteCheck;
import io.slotkeeper.simulation.loss.Exemption;
import io.slotkeeper.simulation.loss.LossChecker;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Passes the events of a simulated cluster to its {@link LossChecker}, and checks that every promotion has a committed election. It does nothing
 * before {@link #begin}.
 */
public final class DataInvariants implements FakeRedisCluster.Listener, CheckedCluster {
    private static final long CHECK_MICROS = 50_000;

    private final FakeCluster cluster;
    private final LossChecker checker = new LossChecker(this);
    /** The committed elections, by shard and epoch. */
    private final Map<String, Election> elections = new HashMap<>();

    private final Map<NodeId, Guard> promotions = new HashMap<>();
    /** When an agent last read each node state. */
    private final Map<Progress, Long> readNanos = new HashMap<>();
    /** When the committed map last left a shard without slots. */
    private final Map<String, Long> withoutSlotsNanos = new HashMap<>();

    /** When a node of each group last started while the group was not managed. */
    private final Map<String, Long> unmanagedStartNanos = new HashMap<>();

    private Optional<ConfirmedWriteCheck> confirmed = Optional.empty();
    private boolean checking;

    private record Progress(String runId, String replicationId, long offset, long keys) {
        Progress(ReportedNodeState nodeState) {
            this(nodeState.runId(), nodeState.replicationId(), nodeState.offset(), nodeState.keys());
        }
    }

    DataInvariants(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts checking. The data that the primaries hold now counts as acknowledged. */
    public void begin() {
        checking = true;
        checker.begin(cluster.map().shards());
        cluster.redis().listen(this);
    }

    /**
     * Checks confirmed writes from now on, in place of the loss checks and their exemptions.
     *
     * @param acknowledgmentMicros how long a replica's acknowledgment travels
     */
    public ConfirmedWriteCheck checkConfirmedWrites(long acknowledgmentMicros) {
        ConfirmedWriteCheck check = new ConfirmedWriteCheck(this, cluster.redis());
        confirmed = Optional.of(check);
        check.onCommitted(cluster.map());
        cluster.redis().acknowledgments().listen(acknowledgmentMicros, check::answerWaits);
        cluster.time().every(CHECK_MICROS, CHECK_MICROS, check::check);
        return check;
    }

    /** Returns the check that {@link #checkConfirmedWrites} has started. */
    public Optional<ConfirmedWriteCheck> confirmedWrites() {
        return confirmed;
    }

    public LossChecker checker() {
        return checker;
    }

    /** Checks that every missing write is covered by a reported loss. */
    public void checkEnd() {
        for (Shard shard : cluster.map().shards()) {
            require(
                    !Write.isForeign(cluster.redis().node(shard.primary().id()).data),
                    () -> shard.id() + " serves foreign data");
        }
        checker.checkEnd(cluster.map().shards());
    }

    /** Stops checking for split-brain, for a test that promotes a node without Slotkeeper. */
    public void allowSplitBrain() {
        cluster.invariants().allowSplitBrain();
    }

    /** Records that an agent has read the state of its node. */
    void onNodeRead(ReportedNodeState nodeState) {
        if (checking && confirmed.isEmpty()) {
            readNanos.put(new Progress(nodeState), cluster.nanos());
        }
    }

    void onProposed(FakeCoordinator proposer, SlotMapRecord record) {
        if (checking && confirmed.isEmpty() && record instanceof PrimaryElected elected) {
            long heartbeatNanos = proposer.lastReportedState(elected.election().oldPrimary())
                    .map(nodeState -> readNanos.get(new Progress(nodeState)))
                    .orElse(Long.MIN_VALUE);
            checker.onElectionProposed(elected.election(), heartbeatNanos);
        }
    }

    void onCommitted(SlotMapRecord record, ClusterState before, ApplyOutcome outcome) {
        if (!checking || outcome.rejection().isPresent()) {
            return;
        }
        if (record instanceof PrimaryElected elected) {
            elections.put(key(elected.election().shard(), elected.election().epoch()), elected.election());
        }
        if (record instanceof GroupChanged changed) {
            // An observed group gets a new primary without an election, so Slotkeeper has not chosen its data.
            changed.after()
                    .map(Shard::primary)
                    .filter(primary -> !changed.before().map(Shard::primary).equals(Optional.of(primary)))
                    .ifPresent(
                            primary -> checker.onOperatorChoice(cluster.redis().node(primary.id())));
        }
        before.map().shards().stream()
                .filter(shard -> shard.slots().isEmpty())
                .forEach(shard -> withoutSlotsNanos.put(shard.id(), cluster.nanos()));
        checker.onCommitted(record, before);
        confirmed.ifPresent(check -> check.onCommitted(outcome.state().map()));
    }

    /** Records that an agent is about to promote its node. */
    void onPromoting(FakeNode node, Guard guard) {
        promotions.put(node.id, guard);
    }

    @Override
    public void onAcknowledged(FakeNode node, Write write) {
        if (Write.isForeign(write)) {
            // The primary has a valid lease when the operator replaces its data.
            return;
        }
        confirmed.ifPresentOrElse(check -> check.onWritten(node, write), () -> checker.onAcknowledged(node, write));
    }

    @Override
    public void onTakeover(FakeNode node, FakeNode former) {
        Guard guard = promotions.get(node.id);
        Election election =
                guard == null ? null : elections.get(key(guard.shard(), FencingToken.counter(guard.epoch())));
        require(
                election != null && election.candidate().equals(node.id),
                () -> nameOf(node) + " is promoted without a committed election");
        require(!Write.isForeign(node.data), () -> nameOf(node) + " is promoted with foreign data");
        cluster.trace(() -> nameOf(node) + " takes over " + election.shard() + " with " + node.data);
        if (confirmed.isEmpty()) {
            checker.onPromoted(election, node);
        }
    }

    @Override
    public void onSlotsLost(FakeNode node, FakeNode winner) {
        cluster.trace(() -> nameOf(node) + " loses slots " + node.slots.intersect(winner.slots) + " to "
                + nameOf(winner) + ": config epoch " + node.configEpoch + " against " + winner.configEpoch);
        cluster.invariants().movedKeys().checkNotWonBack(node, winner);
    }

    @Override
    public void onEpochRaised(FakeNode node) {
        cluster.trace(() -> nameOf(node) + " has config epoch " + node.configEpoch);
    }

    @Override
    public void onStarted(FakeNode node, boolean lostWrites, boolean duringOtherFault) {
        cluster.trace(() ->
                nameOf(node) + " has started with " + node.data + "; its previous process had " + node.dataAtExit);
        cluster.map()
                .shardOf(node.id)
                .filter(group -> !group.state().isManaged())
                .ifPresent(group -> unmanagedStartNanos.put(group.id(), cluster.nanos()));
        checker.onStart(node, lostWrites, duringOtherFault);
    }

    @Override
    public void onOverwrite(FakeNode primary, FakeNode replica) {
        cluster.trace(() -> "a full sync replaces " + replica.data + " on " + nameOf(replica) + " with " + primary.data
                + " from " + nameOf(primary) + "; replication histories [" + replica.history.text() + "] and ["
                + primary.history.text() + "]");
        require(
                !Write.isForeign(primary.data),
                () -> nameOf(primary) + " passes foreign data on to " + nameOf(replica));
        if (confirmed.isEmpty() && !Write.isForeign(replica.data)) {
            checker.onOverwrite(primary, replica);
        }
    }

    @Override
    public long nanos() {
        return cluster.nanos();
    }

    @Override
    public Collection<FakeNode> nodes() {
        return cluster.redis().nodes();
    }

    @Override
    public String shardOf(FakeNode node) {
        return cluster.map().shardOf(node.id).map(Shard::id).orElse("");
    }

    @Override
    public String nameOf(FakeNode node) {
        return cluster.nameOf(node);
    }

    @Override
    public boolean storesHistory() {
        return cluster.redis().storesHistory();
    }

    @Override
    public boolean hadNoSlotsSince(String shard, long nanos) {
        Optional<Shard> now = cluster.map().shard(shard);
        return now.filter(s -> s.slots().isEmpty()).isPresent()
                || withoutSlotsNanos.getOrDefault(shard, Long.MIN_VALUE) >= nanos;
    }

    @Override
    public boolean restartedUnmanagedSince(String group, long nanos) {
        return unmanagedStartNanos.getOrDefault(group, Long.MIN_VALUE) >= nanos;
    }

    @Override
    public void exempt(Exemption exemption) {
        cluster.exempt(exemption);
    }

    private static String key(String shard, long epoch) {
        return shard + "/" + epoch;
    }
}
