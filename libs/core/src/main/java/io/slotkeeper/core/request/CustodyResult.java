package io.slotkeeper.core.request;

import java.util.Objects;

/** What comes of a {@link CustodyWish}. */
public sealed interface CustodyResult extends Result permits CustodyResult.Told, Result.Refused {
    /**
     * It is committed, or would be.
     *
     * @param text what is done, shard by shard or node by node
     */
    record Told(String text) implements CustodyResult {
        public Told {
            Objects.requireNonNull(text);
        }
    }
}
