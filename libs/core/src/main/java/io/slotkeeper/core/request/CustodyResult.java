package io.slotkeeper.core.request;

import java.util.Objects;

/** The result of a {@link CustodyWish}. */
public sealed interface CustodyResult extends Result permits CustodyResult.Told, Result.Refused {
    /**
     * The change is committed or, in a dry run, would be accepted.
     *
     * @param text a description of the changes, for each shard or node
     */
    record Told(String text) implements CustodyResult {
        public Told {
            Objects.requireNonNull(text);
        }
    }
}
