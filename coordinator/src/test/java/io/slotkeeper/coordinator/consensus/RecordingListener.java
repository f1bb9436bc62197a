package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.loop.ControlEvent;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Records the log events that it receives. */
final class RecordingListener implements Consumer<ControlEvent> {
    final List<String> events = new CopyOnWriteArrayList<>();
    volatile long entriesAtLeadership = -1;
    private int records;

    @Override
    public void accept(ControlEvent event) {
        switch (event) {
            case ControlEvent.RecordApplied _ -> events.add("applied " + ++records);
            case ControlEvent.StateReplaced replaced ->
                events.add("replaced " + replaced.state().nextSequence());
            case ControlEvent.LeadershipGained gained -> {
                entriesAtLeadership = gained.state().nextSequence();
                events.add("gained");
            }
            case ControlEvent.LeadershipLost _ -> events.add("lost");
            default -> throw new AssertionError(event);
        }
    }
}
