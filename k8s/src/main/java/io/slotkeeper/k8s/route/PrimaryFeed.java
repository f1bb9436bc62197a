package io.slotkeeper.k8s.route;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The primary of one group, as its coordinators announce it. Thread-safe, and no method blocks. */
public interface PrimaryFeed extends AutoCloseable {
    /**
     * The primary in one version of the map.
     *
     * @param nodeId the ID of the primary's node
     */
    record Primary(String nodeId, long mapVersion) {}

    /** Opens feeds. */
    @FunctionalInterface
    interface Factory {
        /**
         * Opens a feed, which connects in the background.
         *
         * @param token the API token; empty if none is required
         * @param onChange called on another thread after {@link PrimaryFeed#latest} has changed
         */
        PrimaryFeed open(List<URI> coordinators, Optional<String> token, Runnable onChange);
    }

    /** Returns the newest announcement; empty before the first one. */
    Optional<Primary> latest();

    /** Changes to another coordinator unless the current one proves within a second that it is alive. */
    void checkLiveness();

    /** Returns whether a coordinator has rejected the token. */
    boolean isTokenRejected();

    @Override
    void close();
}
