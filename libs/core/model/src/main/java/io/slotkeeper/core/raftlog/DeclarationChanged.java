package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Names;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.Optional;

/**
 * Sets or removes an ACL user, a setting or a function library that Slotkeeper manages on all nodes.
 *
 * @param revision the revision of {@link Declared} after this change
 * @param name the name with its kind prefix, as in {@link Declared}
 * @param value the new value; absent if Slotkeeper no longer manages the name
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record DeclarationChanged(long revision, String name, Optional<String> value, long atMillis)
        implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Declared next = state.declared().with(name, value);
        require(
                next.revision() == revision,
                RejectReason.WRONG_STATE,
                "another managed user, setting or function library was changed at the same time; try again");
        boolean removed =
                value.filter(given -> !Declared.isRemoved(name, given)).isEmpty();
        String text = removed
                ? Declared.label(name) + " was removed from the managed configuration."
                : Declared.label(name) + " is now managed on all nodes.";
        return ApplyOutcome.unpublished(state.withDeclared(next)
                .withHistory(
                        atMillis,
                        "",
                        type(),
                        removed ? "DECLARATION_REMOVED" : "DECLARED",
                        Names.capitalized(text),
                        Map.of("revision", revision)));
    }

    /** Omits the value, which may contain a password hash. */
    @Override
    public String toString() {
        return "DeclarationChanged[revision=" + revision + ", name=" + name + "]";
    }
}
