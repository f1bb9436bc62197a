package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;
import java.util.Optional;

/** A problem that pauses the operation, with the text that describes it. */
record MigrationFailure(MoveProblem problem, String text) {
    /** Classifies an agent's error; empty if a retry may succeed. */
    static Optional<MigrationFailure> of(Node node, boolean isSource, String error) {
        return MoveProblem.of(error)
                .map(problem -> new MigrationFailure(problem, error))
                .or(() -> Optional.of(isSource ? MoveProblem.SOURCE_REFUSES : MoveProblem.TARGET_REFUSES)
                        .filter(problem -> CommandRefusal.isIn(error))
                        .map(problem -> new MigrationFailure(problem, problem.message(node.label() + ": " + error))));
    }
}
