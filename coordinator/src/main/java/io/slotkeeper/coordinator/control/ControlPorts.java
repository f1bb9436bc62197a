package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.List;
import java.util.function.Consumer;

/**
 * The dependencies through which {@link ControlVerticle} performs I/O.
 *
 * @param id the ID of this coordinator
 * @param transport the connections to agents and other coordinators
 * @param inbox passes work from other threads to the control loop's context
 * @param log the log to which decisions are committed
 * @param publisher receives every change of the slot map
 * @param states receives every new state, on the control loop's context
 */
record ControlPorts(
        String id,

        MessageTransport transport,
        Inbox inbox,
        ConsensusLog log,
        SlotMapPublisher publisher,
        Consumer<ClusterState> states) {
    /** Returns the IDs of the other current coordinators of the group. */
    List<String> others() {
        return log.voters().stream()
                .map(Voter::id)
                .filter(other -> !other.equals(id))
                .distinct()
                .toList();
    }
}
