package io.slotkeeper.core.lease;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Endorser;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The primary's side of peer leases. Tracks which replicas' agents the {@link LeaseKeeper} asks, and whether all of
 * them have granted a request. {@link Promises} is the replicas' side.
 */
final class Endorsements {
    private List<Endorser> endorsers = List.of();
    private List<NodeId> replicas = List.of();
    /**
     * The requests whose replies could still extend the lease, by round. Several can be pending, because replies can
     * arrive after the next request when CPU is scarce.
     */
    private final Map<Long, Question> open = new HashMap<>();

    private long round;
    private boolean asked;
    private long askedNanos;

    /** A pending request: the peers that have not granted it yet, and when the lease expires if all of them do. */
    private record Question(Set<NodeId> missing, long untilNanos) {}

    /** Sets the peers, as the leader has listed them. An empty list means that no peer is asked. */
    void replicas(List<Endorser> known) {
        if (!known.equals(endorsers)) {
            endorsers = known.stream().map(this::reachable).toList();
            List<NodeId> nodes = endorsers.stream().map(Endorser::node).toList();
            if (!replicas.containsAll(nodes)) {
                // The pending requests were not sent to the new replica, so they no longer count.
                open.clear();
            }
            replicas = nodes;
        }
    }

    /**
     * Keeps a peer's last known address if the leader sent none. A new leader may not have received a heartbeat from
     * that agent yet.
     */
    private Endorser reachable(Endorser endorser) {
        return endorser.port() != 0
                ? endorser
                : endorsers.stream()
                        .filter(known -> known.node().equals(endorser.node()))
                        .findFirst()
                        .orElse(endorser);
    }

    /** Returns the replicas whose agents are asked. */
    List<NodeId> replicas() {
        return replicas;
    }

    /** Drops all pending requests. A peer lease applies to one server process, and not to its successor. */
    void forget() {
        asked = false;
        open.clear();
    }

    /** Starts a new round of requests to all peers, unless there are no peers or the last round is too recent. */
    Optional<LeaseEffect.Ask> ask(NodeId node, String runId, LeaseTiming timing, long now) {
        OptionalLong again = againNanos(timing);
        if (endorsers.isEmpty() || (again.isPresent() && now - again.getAsLong() < 0)) {
            return Optional.empty();
        }
        round++;
        asked = true;
        askedNanos = now;
        open.values().removeIf(question -> now - question.untilNanos >= 0);
        open.put(round, new Question(new HashSet<>(replicas), now + timing.leaseNanos()));
        return Optional.of(new LeaseEffect.Ask(round, endorsers, node, runId, timing));
    }

    /** Returns the earliest time for the next round; empty if there has been no round yet. */
    OptionalLong againNanos(LeaseTiming timing) {
        return asked ? OptionalLong.of(askedNanos + timing.askBeforeNanos() / 2) : OptionalLong.empty();
    }

    /** Processes a peer's reply. Returns the new expiry time of the lease if all peers have granted the request. */
    OptionalLong answered(LeaseEvent.Answered answer) {
        Question question = open.get(answer.round());
        if (question == null || !answer.promised()) {
            return OptionalLong.empty();
        }
        question.missing.remove(answer.by());
        return question.missing.isEmpty() ? OptionalLong.of(question.untilNanos) : OptionalLong.empty();
    }
}
