package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confirms that this coordinator is still the leader: a quorum, including this coordinator, must report that it knows
 * no higher term. A linearizable read in Ratis does not give this guarantee (see docs/design/leases.md).
 *
 * <p>The leader steps down if most other coordinators know a higher term, or if it cannot reach a quorum. Ratis would
 * keep the leadership for as long as it has proposals to process. Runs on the control loop's context.
 */
final class LeadershipCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipCheck.class);
    private static final long TIMEOUT_MILLIS = 300;

    private final ConsensusLog log;
    private final ControlPorts ports;
    private final Consumer<ControlEvent> loop;
    /** The feature levels that the other coordinators have reported, by ID. */
    private final Map<String, Integer> levels = new HashMap<>();

    LeadershipCheck(ControlPorts ports, Consumer<ControlEvent> loop) {
        this.log = ports.log();
        this.ports = ports;
        this.loop = loop;
    }

    /** Starts answering other coordinators with this coordinator's term and feature level. */
    void serve() {
        ports.transport()
                .handleRequests(
                        AddressNames.term(ports.id()),
                        _ -> Future.succeededFuture(
                                (log.term() + " " + FeatureLevel.LATEST).getBytes(StandardCharsets.US_ASCII)));
    }

    /** Queries the other coordinators, and reports the outcome to the control loop exactly once. */
    void confirm(Effect.ConfirmLeadership effect) {
        if (!log.isLeader() || log.term() != effect.term()) {
            loop.accept(new ControlEvent.LeadershipUnconfirmed(effect.round()));
            return;
        }
        List<String> others = ports.others();
        Tally tally = new Tally(effect, others);
        tally.add(Answer.CONFIRMS);
        for (String other : others) {
            ports.transport()
                    .request(AddressNames.term(other), new byte[0], TIMEOUT_MILLIS)
                    .map(answer -> term(other, answer))
                    .onComplete(
                            term -> tally.add(term <= effect.term() ? Answer.CONFIRMS : Answer.DEPOSES),
                            failure -> tally.add(Answer.NONE));
        }
    }

    /** Returns the term of a reply, and records its feature level. */
    private long term(String other, byte[] answer) {
        String[] words = new String(answer, StandardCharsets.US_ASCII).split(" ", -1);
        long term = Long.parseLong(words[0]);
        levels.put(other, Integer.parseInt(words[1]));
        return term;
    }

    private int clusterLevel(List<String> others) {
        return others.stream().mapToInt(other -> levels.getOrDefault(other, 0)).reduce(FeatureLevel.LATEST, Math::min);
    }

    /** Another coordinator's verdict on this leadership. */
    private enum Answer {
        CONFIRMS,
        DEPOSES,
        NONE
    }

    /** Counts the replies of one round until the outcome is decided. */
    private final class Tally {
        private final Effect.ConfirmLeadership effect;
        private final List<String> others;
        private final int group;
        private int yes;
        private int no;
        private int higher;
        private boolean reported;

        Tally(Effect.ConfirmLeadership effect, List<String> others) {
            this.effect = effect;
            this.others = others;
            this.group = 1 + others.size();
        }

        void add(Answer answer) {
            yes += answer == Answer.CONFIRMS ? 1 : 0;
            no += answer == Answer.CONFIRMS ? 0 : 1;
            higher += answer == Answer.DEPOSES ? 1 : 0;
            if (!reported && 2 * yes > group) {
                reported = true;
                loop.accept(new ControlEvent.LeadershipConfirmed(effect.round(), clusterLevel(others)));
            } else if (!reported && 2 * no >= group) {
                reported = true;
                LOG.debug("The leadership of term {} was not confirmed", effect.term());
                stepDownIfDeposed();
                loop.accept(new ControlEvent.LeadershipUnconfirmed(effect.round()));
            }
        }

        /**
         * Steps down if the leadership is lost. Missing replies alone may be caused by the message connections, so the
         * Raft log must confirm the isolation.
         */
        private void stepDownIfDeposed() {
            if (log.isLeader() && log.term() == effect.term() && (2 * higher >= group || log.isIsolated())) {
                LOG.warn(
                        "Stepping down as the leader of term {}: {}",
                        effect.term(),
                        2 * higher >= group
                                ? "most other coordinators know a higher term"
                                : "a quorum of the coordinators is unreachable");
                log.stepDown();
            }
        }
    }
}
