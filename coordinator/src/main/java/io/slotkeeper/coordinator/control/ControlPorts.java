package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The dependencies through which {@link ControlVerticle} performs I/O.
 *
 * @param id the ID of this coordinator
 * @param peers supplies the IDs of all current coordinators of the group, including this coordinator
 * @param transport the connections to agents and other coordinators
 * @param inbox passes work from other threads to the control loop's context
 * @param log the log to which decisions are committed
 * @param publisher receives every change of the slot map
 * @param states receives every new state, on the control loop's context
 */
record ControlPorts(
        String id,
        Supplier<Set<String>> peers,
        MessageTransport transport,
        Inbox inbox,
        ConsensusLog log,
        SlotMapPublisher publisher,
        Consumer<ClusterState> states) {
    void stateChanged(ClusterState state) {
        states.accept(state);
    }
}
