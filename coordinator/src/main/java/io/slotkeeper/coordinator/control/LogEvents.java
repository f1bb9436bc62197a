package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Converts the callbacks of the consensus log to events for the control loop. Called on the log's threads. */
record LogEvents(Inbox inbox, Consumer<ControlEvent> loop) implements ConsensusLog.Listener {
    @Override
    public void applied(long index, SlotMapRecord record, ApplyOutcome outcome) {
        put(new ControlEvent.RecordApplied(record, outcome));
    }

    @Override
    public void stateReplaced(ClusterState state) {
        put(new ControlEvent.StateReplaced(state));
    }

    @Override
    public void leadershipGained(long term, ClusterState state) {
        put(new ControlEvent.LeadershipGained(term, state, UUID.randomUUID().toString()));
    }

    @Override
    public void leadershipLost(Optional<String> leader) {
        put(new ControlEvent.LeadershipLost());
    }

    private void put(ControlEvent event) {
        inbox.put(() -> loop.accept(event));
    }
}
