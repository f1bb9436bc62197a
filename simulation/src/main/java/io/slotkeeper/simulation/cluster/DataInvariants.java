package io.slotkeeper.simulation.cluster;

import static io.slotkeeper.simulation.cluster.Invariants.require;

import io.slotkeeper.core.failover.AbortCode;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Rank;
import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.Election;
import io.slotkeeper.core.record.ElectionAborted;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.record.PrimaryElected;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What clients were promised, shard by shard: the acknowledged writes, in one line. Invariants 5 and 6 of docs/simulator.md.
 *
 * <pre>
 * a write is acknowledged   it follows the last one that was
 * a switchover              the new primary holds all of them
 * a failover                the election is committed; the new primary holds all but the last ones, which it had not received;
 *                           of these, all that the leader had heard of are in the reported loss; they are struck off
 * a switchover cut off      the old primary goes on; what it lacks is reported as lost, and struck off
 * at the end                the primary holds exactly these
 * </pre>
 */
public final class Histories implements FakeRedisCluster.Listener {
    private final FakeCluster cluster;
    private final Map<String, Write> last = new HashMap<>();
    private final Map<String, Election> elections = new HashMap<>();

    private static final long FAR_MORE = 2;

    private final Map<Election, Known> known = new HashMap<>();
    private final Map<NodeId, Guard> promotions = new HashMap<>();
    /** Shards that serve old data until people have said whose counts, as on Redis 6.2: what they accept meanwhile may be given up. */
    private final Set<String> undecided = new HashSet<>();

    /** Shards whose primary has lost its data, and nobody could be asked to save them. */
    private final Set<String> excused = new HashSet<>();

    /** What nodes held before they came back with less. */
    private final Map<NodeId, List<Write>> forgotten = new HashMap<>();

    private long acknowledged;
    private long lost;

    Histories(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** What the primaries hold now is what clients were promised. */
    public void begin() {
        for (Shard shard : cluster.map().shards()) {
            last.put(shard.id(), cluster.redis().node(shard.primary().id()).data);
        }
    }

    /** What a leader had heard of the former primary when it decided, and the process that it chose. */
    private record Known(NodeView former, String run, int life, FakeCoordinator leader) {
        boolean isStillLed(FakeCluster cluster) {
            return cluster.leader() == leader && leader.process().life() == life;
        }
    }

    /** Acknowledged writes so far. */
    public long acknowledged() {
        return acknowledged;
    }

    /** Acknowledged writes that failovers lost. */
    public long lost() {
        return lost;
    }

    /** A coordinator wants a record: what it knows at this moment is what it decides on. */
    void proposed(FakeCoordinator proposer, SlotMapRecord record) {
        if (record instanceof PrimaryElected elected) {
            Optional<NodeView> view = proposer.lastHeard(elected.election().former());
            String run = proposer.lastHeard(elected.election().candidate())
                    .map(NodeView::runId)
                    .orElse("");
            view.ifPresent(v -> known.putIfAbsent(
                    elected.election(), new Known(v, run, proposer.process().life(), proposer)));
        }
    }

    void committed(SlotMapRecord record, ApplyOutcome outcome) {
        if (record instanceof PrimaryElected elected && outcome.rejection().isEmpty()) {
            Election election = elected.election();
            elections.put(key(election), election);
            if (election.cause().equals("PRIMARY_REPLACED")) {
                keptAfterAll(election.shard(), election.candidate());
                givenUpForMore(election);
            }
        } else if (record instanceof ElectionAborted aborted
                && outcome.rejection().isEmpty()) {
            Election election = elections.get(aborted.shard() + "/" + aborted.epoch());
            if (aborted.code().equals(AbortCode.CANDIDATE_CUT_OFF.name())) {
                returned(election);
            } else if (election != null && election.kind() == ElectionKind.FAILOVER) {
                keptAfterAll(election.shard(), election.former());
            }
        }
    }

    /** Another one took over or went on, and lost its claim: this one still holds what was given up for lost. */
    private void keptAfterAll(String shard, NodeId primary) {
        Write held = cluster.redis().node(primary).data;
        if (Write.holds(held, last.get(shard))) {
            last.put(shard, held);
        }
    }

    /** Its primary had come back without data and taken some writes since: whoever has what it lost, a later note, or far more, keeps that ({@code Coverage}). */
    private void givenUpForMore(Election election) {
        Write held = cluster.redis().node(election.candidate()).data;
        Write promised = last.get(election.shard());
        boolean bringsBack = forgotten.getOrDefault(election.former(), List.of()).stream()
                .anyMatch(before -> !Write.holds(promised, Write.common(before, held)));
        FakeNode former = cluster.redis().node(election.former());
        boolean notedLater =
                !former.elected && !former.lineage.covers(cluster.redis().node(election.candidate()).lineage);
        if (number(held) > FAR_MORE * number(promised) || ((bringsBack || notedLater) && former.syncHeld)) {
            lost += number(promised) - number(Write.common(promised, held));
            last.put(election.shard(), held);
        }
    }

    /** The old primary of a switchover goes on: what the new one has accepted meanwhile is reported as lost. */
    private void returned(Election election) {
        Write held = cluster.redis().node(election.former()).data;
        Write promised = last.get(election.shard());
        lost += number(promised) - number(Write.common(promised, held));
        last.put(election.shard(), held);
    }

    /** An agent is about to promote its node. */
    void promoting(FakeNode node, Guard guard) {
        promotions.put(node.id, guard);
    }

    @Override
    public void acknowledged(FakeNode node, Write write) {
        String shard = shardOf(node);
        if (undecided.contains(shard)) {
            return;
        }
        Write before = last.get(shard);
        // One that is excused may have come back with data of before another loss.
        boolean follows = before == null || write.before() == before || excused.contains(shard);
        require(
                follows,
                () -> cluster.nameOf(node) + " acknowledges write " + write.number() + " of " + shard
                        + " without holding write " + number(before) + ", which was acknowledged before");
        excused.remove(shard);
        last.put(shard, write);
        acknowledged++;
    }

    @Override
    public void tookOver(FakeNode node, FakeNode former) {
        String shard = shardOf(node);
        Guard guard = promotions.get(node.id);
        Election election = guard == null ? null : elections.get(guard.shard() + "/" + Rank.count(guard.epoch()));
        require(
                election != null && election.candidate().equals(node.id),
                () -> cluster.nameOf(node) + " is promoted without a committed election");
        Write promised = last.get(shard);
        if (election.kind() == ElectionKind.SWITCHOVER) {
            require(
                    Write.holds(node.data, promised) || excused.contains(shard),
                    () -> "a switchover of " + shard + " to " + cluster.nameOf(node) + " loses acknowledged writes");
            return;
        }
        checkReported(election, node);
        undecided.remove(shard);
        lost += number(promised) - number(Write.common(promised, node.data));
        cluster.trace(() -> cluster.nameOf(node) + " takes over " + shard + " with " + number(node.data) + " of "
                + number(promised) + " writes");
        last.put(shard, node.data);
    }

    @Override
    public void lostSlots(FakeNode node, FakeNode winner) {
        Optional<Shard> shard = cluster.map().shardOf(node.id);
        cluster.trace(() -> cluster.nameOf(node) + " loses slots " + node.slots.intersect(winner.slots) + " to "
                + cluster.nameOf(winner) + ", epoch " + node.configEpoch + " to " + winner.configEpoch);
        // The log has given its last slots away: what it accepted is kept by their new owner.
        shard.filter(s -> s.slots().isEmpty()).ifPresent(s -> excused.add(s.id()));
        cluster.consensus().state().operations().windows().forEach(window -> checkNotWonBack(window, node, winner));
    }

    /** Redis deletes the keys of a slot that it loses: the ones that have just been copied. */
    private void checkNotWonBack(MoveWindow window, FakeNode node, FakeNode winner) {
        SlotMap map = cluster.map();
        SlotSet lost = window.move().slots().intersect(node.slots).intersect(winner.slots);
        boolean back = !window.isOpen()
                && map.shard(window.move().to())
                        .filter(to -> to.primary().id().equals(node.id))
                        .isPresent()
                && map.shard(window.move().from())
                        .flatMap(from -> from.node(winner.id))
                        .isPresent();
        require(
                !back || lost.isEmpty(),
                () -> cluster.nameOf(winner) + " wins slots " + lost + " back from " + cluster.nameOf(node)
                        + ", which has their keys by now");
    }

    @Override
    public void raised(FakeNode node) {
        cluster.trace(() -> cluster.nameOf(node) + " has config epoch " + node.configEpoch);
    }

    /** Everything that the leader had heard of and that the replica lacks is in the figure that it reports. */
    private void checkReported(Election election, FakeNode node) {
        Known decision = known.get(election);
        // A later leader knows neither the process that was chosen nor what the former primary had said.

        boolean decided = decision != null && (decision.run().equals(node.runId) || decision.isStillLed(cluster));
        NodeView former = decided ? decision.former() : null;
        boolean comparable = former != null
                && former.replicationId().equals(node.formerReplicationId)
                && election.estimatedLossBytes() >= 0;
        require(
                !comparable || former.offset() - node.offset <= election.estimatedLossBytes(),
                () -> "the failover of " + election.shard() + " to " + cluster.nameOf(node) + " loses "
                        + (former.offset() - node.offset) + " bytes and reports " + election.estimatedLossBytes());
    }

    @Override
    public void forgot(FakeNode node, boolean mayBeLost) {
        forgotten.computeIfAbsent(node.id, id -> new ArrayList<>()).add(node.held);
        String shard = shardOf(node);
        if (mayBeLost || isAloneWithOldData(node) || hasGivenAllAway(shard)) {
            excused.add(shard);
        } else {
            Write left = leftOf(shard);
            last.put(shard, left);
            if (!cluster.redis().keepsNotes() && serves(node) && !Write.holds(node.data, left)) {
                undecided.add(shard);
            }
        }
    }

    /** People have said whose data counts. */
    public void chosen(String shard, FakeNode keeper) {
        if (undecided.remove(shard)) {
            last.put(shard, keeper.data);
        }
    }

    /** Redis 6.2 keeps no lineage: when all nodes of a shard start again, the data of its primary counts (docs/design/data.md). */
    private boolean isAloneWithOldData(FakeNode node) {
        return !cluster.redis().keepsNotes()
                && cluster.redis().nodes().stream()
                        .filter(other -> other != node && shardOf(other).equals(shardOf(node)))
                        .noneMatch(other -> other.up);
    }

    /** What clients were promised, as far as any node still has it in memory or on its disk. More than that nobody can save. */
    private Write leftOf(String shard) {
        Write most = null;
        for (FakeNode node : cluster.redis().nodes()) {
            if (shardOf(node).equals(shard)) {
                Write held = node.up ? node.data : node.disk.read(node).data();
                Write left = Write.common(held, last.get(shard));
                most = number(left) > number(most) ? left : most;
            }
        }
        return most;
    }

    /** The last one that holds what clients were promised keeps it, whoever has to decide what becomes of it. */
    @Override
    public void overwrites(FakeNode primary, FakeNode replica) {
        String shard = shardOf(replica);
        Write promised = last.get(shard);
        Write held = Write.common(replica.data, promised);
        boolean givenUp = serves(primary) ? isAsNew(primary, replica) : losesToFormer(replica, primary);
        if (givenUp && !Write.holds(primary.data, held)) {
            last.put(shard, primary.data);
            return;
        }

        require(
                excused.contains(shard)
                        || hasGivenAllAway(shard)
                        || Write.holds(primary.data, held)
                        || cluster.redis().nodes().stream().anyMatch(n -> n != replica && isKeptBy(n, held)),
                () -> "a full copy from " + cluster.nameOf(primary) + " overwrites the writes after "
                        + number(Write.common(primary.data, held)) + " up to " + number(held) + " of " + shard
                        + ", which only " + cluster.nameOf(replica) + " holds");
    }

    /** What it accepted is kept by the new owners of its slots. */
    private boolean hasGivenAllAway(String shard) {
        return cluster.map().shard(shard).filter(s -> s.slots().isEmpty()).isPresent();
    }

    /** Both have restarted, from files that were written between the same two notes: those are not told apart (docs/design/data.md). */
    private static boolean isAsNew(FakeNode primary, FakeNode replica) {
        return !replica.link.synced
                && primary.lineage.last().isPresent()
                && primary.lineage.last().equals(replica.lineage.last());
    }

    /** A primary that has restarted loses to the one before it if it died before it had noted its election, or holds far less (docs/design/data.md). */
    private boolean losesToFormer(FakeNode successor, FakeNode former) {
        boolean unnoted = successor.lineage.last().isPresent() && former.lineage.covers(successor.lineage);
        return serves(successor)
                && !successor.elected
                && (unnoted || number(former.data) > FAR_MORE * number(successor.data));
    }

    private boolean serves(FakeNode node) {
        return cluster.map()
                .shardOf(node.id)
                .filter(shard -> shard.primary().id().equals(node.id))
                .isPresent();
    }

    private static boolean isKeptBy(FakeNode node, Write held) {
        return Write.holds(node.disk.read(node).data(), held) || (node.up && Write.holds(node.data, held));
    }

    /** Whether no replica of a shard holds more of what clients were promised than its primary does. */
    public boolean holdsMost(Shard shard) {
        Write promised = last.get(shard.id());
        long held = number(Write.common(cluster.redis().node(shard.primary().id()).data, promised));
        return shard.replicas().stream()
                .map(replica -> cluster.redis().node(replica.id()))
                .allMatch(replica -> number(Write.common(replica.data, promised)) <= held);
    }

    /** Every primary holds every acknowledged write that no failover has reported as lost. */
    public void checkEnd() {
        for (Shard shard : cluster.map().shards()) {
            FakeNode primary = cluster.redis().node(shard.primary().id());
            Write promised = last.get(shard.id());
            require(
                    primary.data == promised
                            || excused.contains(shard.id())
                            || (undecided.contains(shard.id()) && Write.holds(primary.data, promised)),
                    () -> "in the end " + cluster.nameOf(primary) + " holds " + number(primary.data) + " writes of "
                            + shard.id() + ", not the " + number(promised) + " acknowledged ones");
        }
    }

    private static long number(Write write) {
        return write == null ? 0 : write.number();
    }

    private String shardOf(FakeNode node) {
        return cluster.map().shardOf(node.id).map(Shard::id).orElse("");
    }

    private static String key(Election election) {
        return election.shard() + "/" + election.epoch();
    }
}
