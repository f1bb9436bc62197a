package io.slotkeeper.core.record;

import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.Optional;

/**
 * People have declared an ACL user, a setting or a library of functions for all nodes, or do so no more.
 *
 * @param revision that the declarations get by it
 * @param name with its kind, as in {@link Declared}
 * @param value absent when nothing is declared any more
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record DeclarationChanged(long revision, String name, Optional<String> value, long atMillis)
        implements SlotMapRecord {

    @Override
    public String subject() {
        return "declared";
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Declared next = state.maintenance().declared().with(name, value);
        if (next.revision() != revision) {
            return ApplyOutcome.rejected(
                    state, RejectReason.WRONG_STATE, "another declaration was changed in the same moment; try again");
        }
        boolean gone = value.filter(given -> !Declared.isRemoved(name, given)).isEmpty();
        String text = gone
                ? Declared.label(name) + " is declared no more."
                : Declared.label(name) + " is declared for all nodes.";
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withDeclared(next))
                        .withHistory(
                                atMillis,
                                "",
                                type(),
                                gone ? "DECLARATION_REMOVED" : "DECLARED",
                                Character.toUpperCase(text.charAt(0)) + text.substring(1),
                                Map.of("revision", revision)));
    }

    /** Without the value: it may hold the hash of a password. */
    @Override
    public String toString() {
        return "DeclarationChanged[revision=" + revision + ", name=" + name + "]";
    }
}
