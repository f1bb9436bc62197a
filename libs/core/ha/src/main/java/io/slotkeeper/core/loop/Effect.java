package io.slotkeeper.core.loop;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.Result;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An output of the control loop: an action that the surrounding I/O code must perform. Each effect dispatches itself to
 * the matching method of a {@link Handler}.
 */
public sealed interface Effect {
    void accept(Handler handler);

    /**
     * Performs effects. Each method starts the work and returns at once; the result arrives as a {@link ControlEvent}.
     */
    interface Handler {
        void propose(Propose effect);

        void send(Send effect);

        void probe(Probe effect);

        void answer(Answer effect);

        void reportEvent(ReportEvent effect);

        void promoted(Promoted effect);

        void wakeUp(WakeUp effect);

        void confirmLeadership(ConfirmLeadership effect);

        void grant(Grant effect);
    }

    /** Proposes a record for the Raft log. */
    record Propose(SlotMapRecord record) implements Effect {
        @Override
        public void accept(Handler handler) {
            handler.propose(this);
        }
    }

    /**
     * Sends a command to an agent.
     *
     * @param agent the agent's name, for logs
     * @param address the address of the agent process
     * @param timeoutMillis the time after which an unanswered command counts as lost
     */
    record Send(String agent, String address, GuardedCommand command, long timeoutMillis) implements Effect {
        @Override
        public void accept(Handler handler) {
            handler.send(this);
        }
    }

    /**
     * Probes whether a node answers this coordinator directly.
     *
     * @param connectMillis the connect timeout; empty for the usual one
     */
    record Probe(Node node, Optional<Integer> connectMillis) implements Effect {
        /** Creates a probe with the usual timeouts. */
        public Probe(Node node) {
            this(node, Optional.empty());
        }

        @Override
        public void accept(Handler handler) {
            handler.probe(this);
        }
    }

    /**
     * Answers a {@link ControlEvent.Requested}. If the request was a drill that targets the leader itself, the handler
     * injects the fault after it has sent the answer.
     *
     * @param requestId the ID of the request
     */
    record Answer(long requestId, Result result) implements Effect {
        @Override
        public void accept(Handler handler) {
            handler.answer(this);
        }
    }

    /**
     * Reports an event to the operator.
     *
     * @param level the severity
     * @param shard the shard ID; empty if the event concerns a node or the whole cluster
     * @param code a stable reason code
     * @param text the message for the operator
     */
    record ReportEvent(Level level, String shard, String code, String text) implements Effect {
        /** The severity of an event. */
        public enum Level {
            INFO,
            WARNING,
            ERROR
        }

        @Override
        public void accept(Handler handler) {
            handler.reportEvent(this);
        }
    }

    /**
     * Records a promotion in the metrics.
     *
     * @param cause a stable reason code
     * @param outcome {@code promoted}, or the abort code
     * @param phases the durations of the phases (detect, commit, promote, blocked) in microseconds, by name
     */
    record Promoted(String shard, long epoch, String cause, String outcome, Map<String, Long> phases)
            implements Effect {
        public Promoted {
            phases = Collections.unmodifiableMap(new TreeMap<>(phases));
        }

        @Override
        public void accept(Handler handler) {
            handler.promoted(this);
        }
    }

    /** Requests a {@link ControlEvent.Tick} earlier than the next regular one. */
    record WakeUp(long afterMillis) implements Effect {
        @Override
        public void accept(Handler handler) {
            handler.wakeUp(this);
        }
    }

    /**
     * Asks the other coordinators to confirm that no leader of a higher term exists. Only replies to requests that are
     * sent after this effect count. The result is a {@link ControlEvent.LeadershipConfirmed} or
     * {@link ControlEvent.LeadershipUnconfirmed} with the same round.
     */
    record ConfirmLeadership(long round, long term) implements Effect {
        @Override
        public void accept(Handler handler) {
            handler.confirmLeadership(this);
        }
    }

    /** Sends a lease to an agent's lease address, without waiting for a reply. */
    record Grant(String address, LeaseGrant grant) implements Effect {
        @Override
        public void accept(Handler handler) {
            handler.grant(this);
        }
    }
}
