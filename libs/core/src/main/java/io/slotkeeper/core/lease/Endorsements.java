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
 * A primary's side of endorsements: which replicas' agents its {@link LeaseKeeper} asks, and whether all have promised. What they promise
 * is up to {@link Promises}.
 */
final class Endorsements {
    private List<Endorser> endorsers = List.of();
    private List<NodeId> replicas = List.of();
    /** Questions whose answers would still give a right, by their round: where processors are scarce, answers come after the next question. */
    private final Map<Long, Question> open = new HashMap<>();

    private long round;
    private boolean asked;
    private long askedNanos;

    /** Who has yet to promise, and how long the right to serve lasts when all have. */
    private record Question(Set<NodeId> missing, long untilNanos) {}

    /** The shard's replicas, as a leader knows them; empty when nobody is to be asked. */
    void replicas(List<Endorser> known) {
        if (!known.equals(endorsers)) {
            endorsers = known.stream().map(this::reachable).toList();
            List<NodeId> nodes = endorsers.stream().map(Endorser::node).toList();
            if (!replicas.containsAll(nodes)) {
                // One that has joined was not asked.
                open.clear();
            }
            replicas = nodes;
        }
    }

    /** A leader that has just begun may not have heard a replica's agent yet; where it was before is worth a try. */
    private Endorser reachable(Endorser endorser) {
        return endorser.port() != 0
                ? endorser
                : endorsers.stream()
                        .filter(known -> known.node().equals(endorser.node()))
                        .findFirst()
                        .orElse(endorser);
    }

    /** The replicas whose agents are asked. */
    List<NodeId> replicas() {
        return replicas;
    }

    /** What was promised to a process is nothing to the next one. */
    void forget() {
        asked = false;
        open.clear();
    }

    /** Asks all of them, unless there are none or they have just been asked. */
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

    /** When they may be asked once more; empty when they have not been asked. */
    OptionalLong againNanos(LeaseTiming timing) {
        return asked ? OptionalLong.of(askedNanos + timing.askBeforeNanos() / 2) : OptionalLong.empty();
    }

    /** One of them has answered. Returns how long the right to serve lasts if all have promised. */
    OptionalLong answered(LeaseEvent.Answered answer) {
        Question question = open.get(answer.round());
        if (question == null || !answer.promised()) {
            return OptionalLong.empty();
        }
        question.missing.remove(answer.by());
        return question.missing.isEmpty() ? OptionalLong.of(question.untilNanos) : OptionalLong.empty();
    }
}
