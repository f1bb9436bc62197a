package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.ObservedPrimary;
import io.slotkeeper.core.diagnosis.ObservedPrimary.Witness;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ShardEvidence.Verdict;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which parts of its last slot map a coordinator without a leader may serve.
 *
 * <p>Such a coordinator cannot tell whether the quorum is lost, so that its map stays right, or whether the others
 * continue without it. It therefore serves a shard only while the heartbeats confirm the primary; see {@link
 * ShardEvidence}. If a shard of a cluster has no evidence of its own, the other primaries decide, because they learn of
 * a new slot owner by gossip.
 *
 * <p>The map as a whole is served while one shard is confirmed and none is outdated. A dead shard therefore does not
 * hide the running ones. Use one instance for each period without a leader. Not thread-safe.
 */
public final class MapEvidence {
    /** How long a shard may lack evidence. Heartbeats are late at times, and each refusal disconnects subscribers. */
    static final long GRACE_MILLIS = 2000;

    /** An idle primary pings its replicas every 10 s. A link to a lost host counts as up for a minute. */
    static final long REPLICATION_SILENCE_MILLIS = 12_000;

    private final Map<String, Long> unknownSince = new HashMap<>();
    private final Map<NodeId, Progress> progress = new HashMap<>();
    private final Map<String, ObservedPrimary> observedPrimaries = new HashMap<>();
    private MapStanding last = MapStanding.SERVED;

    private record Progress(long offset, long sinceMillis) {}

    /**
     * Judges the map. Call it several times per second.
     *
     * @param nodes the nodes as this coordinator's own heartbeats describe them
     * @param nowMillis the time on a monotonic clock
     */
    public MapStanding judge(SlotMap map, List<NodeStatus> nodes, long nowMillis) {
        Map<NodeId, NodeStatus> reporting = new HashMap<>();
        nodes.stream()
                .filter(NodeStatus::agentAlive)
                .forEach(status -> status.node().ifPresent(node -> reporting.put(node.id(), status)));
        Set<NodeId> receiving = trackOffsets(reporting, nowMillis);
        List<ShardEvidence> shards = map.shards().stream()
                .filter(shard -> !shard.slots().isEmpty())
                .map(shard -> new ShardEvidence(shard, reporting, receiving))
                .toList();
        Verdict gossip = map.isStandalone() ? Verdict.UNKNOWN : gossip(map, shards);
        Set<String> outdated = new HashSet<>();
        Set<String> unknown = new HashSet<>();
        for (ShardEvidence evidence : shards) {
            String id = evidence.shard().id();
            if (evidence.shard().state() == ShardState.OBSERVED && !confirmObserved(evidence, nowMillis)) {
                unknown.add(id);
                continue;
            }
            Verdict own = evidence.verdict();
            Verdict verdict = own == Verdict.UNKNOWN ? gossip : own;
            if (verdict != Verdict.UNKNOWN) {
                unknownSince.remove(id);
            }
            if (verdict == Verdict.OUTDATED
                    || (verdict == Verdict.UNKNOWN && last.outdated().contains(id))) {
                outdated.add(id);
            } else if (verdict == Verdict.UNKNOWN
                    && nowMillis - unknownSince.computeIfAbsent(id, first -> nowMillis) >= GRACE_MILLIS) {
                unknown.add(id);
            }
        }
        boolean anyServed = outdated.size() + unknown.size() < shards.size();
        boolean servesMap = anyServed && outdated.isEmpty();
        last = new MapStanding(outdated, unknown, servesMap, map.isStandalone() ? anyServed : servesMap);
        return last;
    }

    private boolean confirmObserved(ShardEvidence evidence, long nowMillis) {
        Shard group = evidence.shard();
        List<Witness> witnesses = group.nodes()
                .flatMap(node -> Stream.ofNullable(evidence.nodes().get(node.id()))
                        .flatMap(status -> status
                                .groupReport()
                                .map(report -> Witness.of(node, status.process(), status.reportedState(), report))
                                .stream()))
                .toList();
        return observedPrimaries
                .computeIfAbsent(group.id(), id -> new ObservedPrimary())
                .confirm(group.primary(), witnesses, nowMillis);
    }

    /** Returns whether at least half of the writable primaries see the slot owners that the map names. */
    private static Verdict gossip(SlotMap map, List<ShardEvidence> shards) {
        long digest = ViewDigest.of(map);
        List<ReportedNodeState> witnesses = shards.stream()
                .flatMap(evidence -> evidence.writablePrimary().stream())
                .toList();
        if (witnesses.isEmpty()) {
            return Verdict.UNKNOWN;
        }
        long agreeing =
                witnesses.stream().filter(state -> state.viewDigest() == digest).count();
        return 2 * agreeing >= witnesses.size() ? Verdict.CONFIRMED : Verdict.OUTDATED;
    }

    /** Returns the nodes whose offset has advanced recently, or that have not been watched for long enough. */
    private Set<NodeId> trackOffsets(Map<NodeId, NodeStatus> reporting, long nowMillis) {
        reporting.forEach((id, status) -> status.reportedState()
                .ifPresent(state -> progress.merge(
                        id,
                        new Progress(state.offset(), nowMillis),
                        (known, next) -> known.offset() == next.offset() ? known : next)));
        return progress.entrySet().stream()
                .filter(entry -> nowMillis - entry.getValue().sinceMillis() < REPLICATION_SILENCE_MILLIS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
