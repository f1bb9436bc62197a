package io.slotkeeper.simulation.machine;

import java.util.function.Supplier;

/** Thrown when a simulation violates an invariant of docs/simulator.md. */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }

    /** Throws a violation with that message unless the condition holds. */
    public static void require(boolean holds, Supplier<String> messageSupplier) {
        if (!holds) {
            throw new InvariantViolation(messageSupplier.get());
        }
    }
}
