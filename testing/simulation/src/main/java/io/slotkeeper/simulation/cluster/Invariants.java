package io.slotkeeper.simulation.cluster;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.scenario.Storm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the invariants of docs/simulator.md.
 *
 * <pre>
 *    invariant                                                  checked
 * 1  at most one node accepts writes for a slot                 after every step
 * 2  epochs and the version never decrease on any coordinator   at every map change
 * 3  every slot belongs to exactly one shard                    at every committed map change
 * 4  commands and published maps rest on committed records      at every command and map change
 * 5  see {@link DataInvariants}                                 at every write and promotion
 * 6  see {@link DataInvariants}                                 at every write and promotion
 * 7  see {@link Storm}                                          at the end
 * </pre>
 */
public final class Invariants {
    private final FakeCluster cluster;
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<Long, SlotMap> published = new HashMap<>();
    private final List<FakeNode> writers = new ArrayList<>();
    /** The groups that have been active. Until then, their servers are unrelated primaries. */
    private final Set<String> formedGroups = new HashSet<>();

    private final MovedKeys movedKeys;
    private SlotMap current;
    private boolean splitBrainAllowed;

    Invariants(FakeCluster cluster) {
        this.cluster = cluster;
        this.movedKeys = new MovedKeys(cluster);
    }

    MovedKeys movedKeys() {
        return movedKeys;
    }

    void check() {
        for (FakeCoordinator coordinator : cluster.coordinators()) {
            long version = coordinator.loop().state().map().version();
            if (version != coordinator.publishedVersion()) {
                checkPublished(coordinator, version);
            }
        }
        if (!splitBrainAllowed) {
            checkOneWriter();
        }
    }

    void allowSplitBrain() {
        splitBrainAllowed = true;
    }

    /** Checks the map after a record was committed. */
    void onCommitted(SlotMap map) {
        long before = current == null ? 0 : current.version();
        require(map.version() >= before, () -> "the map version decreases from " + before + " to " + map.version());
        current = map;
        SlotMap same = published.putIfAbsent(map.version(), map);
        require(same == null || same.equals(map), () -> "there are two maps of version " + map.version());
        map.shards().forEach(this::checkEpoch);
        if (map.isStandalone()) {
            map.shards().forEach(this::checkGroup);
        } else {
            checkSlots(map);
        }
    }

    private void checkGroup(Shard group) {
        require(
                group.slots().size() == KeySlot.SLOTS
                        && group.nodes()
                                .allMatch(node ->
                                        cluster.redis().node(node.id()).group().equals(group.id())),
                () -> "a group has lost slots, or has a node of another group: " + group);
        if (group.state() == ShardState.ACTIVE) {
            formedGroups.add(group.id());
        }
    }

    private static void checkSlots(SlotMap map) {
        SlotSet owned = SlotSet.empty();
        for (Shard shard : map.shards()) {
            SlotSet others = owned;
            require(
                    !others.intersects(shard.slots()),
                    () -> "slots of " + shard.id() + " have two owners: " + shard.slots());
            owned = owned.union(shard.slots());
        }
        int count = owned.size();
        require(map.shards().isEmpty() || count == KeySlot.SLOTS, () -> "only " + count + " slots have an owner");
    }

    private void checkEpoch(Shard shard) {
        Long before = epochs.put(shard.id(), shard.epoch());
        long minEpoch = before == null ? 1 : before;
        require(
                shard.epoch() >= minEpoch,
                () -> "the epoch of " + shard.id() + " decreases from " + minEpoch + " to " + shard.epoch());
    }

    /**
     * Checks the map that a coordinator publishes. A coordinator that has just started is behind, and its clients wait
     * for it (docs/design/consensus.md).
     */
    private void checkPublished(FakeCoordinator coordinator, long version) {
        long before = coordinator.publishedVersion();
        coordinator.setPublishedVersion(version);
        if (version == 0) {
            return;
        }
        require(
                coordinator.loop().state().map().equals(published.get(version)),
                () -> coordinator.name() + " publishes version " + version + " before it is committed");
        require(version >= before, () -> coordinator.name() + " goes back from version " + before + " to " + version);
    }

    /**
     * Checks for split-brain. Slots that a node claims on its own because it has forgotten their owner do not count: no
     * agent can prevent that (docs/safety.md).
     */
    private void checkOneWriter() {
        writers.clear();
        for (FakeNode node : cluster.redis().nodes()) {
            if (cluster.redis().acceptsWrites(node)) {
                for (FakeNode other : writers) {
                    require(
                            !shareKeys(node, other),
                            () -> "more than one node accepts writes for a slot: " + cluster.nameOf(other) + " and "
                                    + cluster.nameOf(node));
                }
                writers.add(node);
            }
        }
    }

    private boolean shareKeys(FakeNode one, FakeNode other) {
        return one.isStandalone()
                ? one.group().equals(other.group()) && formedGroups.contains(one.group())
                : other.assignedSlots().intersects(one.assignedSlots());
    }

    /**
     * Checks that a command carries the term of an elected leader, and that a promotion has a committed election for
     * its epoch.
     */
    void checkSent(Effect.Send sent) {
        Guard guard = sent.command().guard();
        long term = cluster.consensus().term();
        require(FencingToken.counter(guard.term()) <= term, () -> "no leader was elected for the term of " + sent);
        // A deposed leader may still send commands. The agent must refuse those, so they are not checked here.
        boolean isCurrentTerm = FencingToken.counter(guard.term()) == term;
        if (isCurrentTerm && sent.command().command() instanceof SlotCommand.PurgeSlots purge) {
            movedKeys.checkPurge(guard.shard(), purge);
        }
        if (isCurrentTerm && sent.command().command() instanceof AgentCommand.Promote) {
            Election election = cluster.consensus().state().elections().get(guard.shard());
            require(
                    election != null && election.epoch() == FencingToken.counter(guard.epoch()),
                    () -> "no election is open for " + sent + ": " + election);
            require(guard.notAfterNanos() < Long.MAX_VALUE, () -> "no deadline in " + sent);
        }
    }
}
