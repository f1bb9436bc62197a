package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.raftlog.OperationChanged;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Notifies listeners when an operation ends. Listeners may be added from any thread. */
final class OperationEndListeners {
    private final List<Consumer<Operation>> listeners = new CopyOnWriteArrayList<>();

    void add(Consumer<Operation> listener) {
        listeners.add(listener);
    }

    /** Notifies the listeners if this log event ends an operation. */
    void onLogEvent(ControlEvent event) {
        ended(event).ifPresent(operation -> listeners.forEach(listener -> listener.accept(operation)));
    }

    private static Optional<Operation> ended(ControlEvent event) {
        return event instanceof ControlEvent.RecordApplied applied
                        && applied.record() instanceof OperationChanged changed
                        && applied.outcome().rejection().isEmpty()
                ? applied.outcome().state().operations().find(changed.id()).filter(operation -> !operation.isLive())
                : Optional.empty();
    }
}
