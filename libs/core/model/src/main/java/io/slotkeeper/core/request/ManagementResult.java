package io.slotkeeper.core.request;

import java.util.Objects;

/** The result of a {@link ManagementAction}. */
public sealed interface ManagementResult extends Result permits ManagementResult.Accepted, Result.Refused {
    /**
     * The change is committed or, in a dry run, would be accepted.
     *
     * @param text a description of the changes, for each shard or node
     */
    record Accepted(String text) implements ManagementResult {
        public Accepted {
            Objects.requireNonNull(text);
        }
    }
}
