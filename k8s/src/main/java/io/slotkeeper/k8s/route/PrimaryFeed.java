package io.slotkeeper.k8s.route;

import io.slotkeeper.k8s.coordinators.ApiAccess;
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
         *
         * @param onChange called on another thread after {@link PrimaryFeed#latest} has changed
         */
        PrimaryFeed open(List<URI> coordinators, ApiAccess access, Runnable onChange);
    }

    /** Returns the newest announcement; empty before the first one. */
    Optional<Primary> latest();

    /** Changes to another coordinator unless the current one proves within a second that it is alive. */
    void checkLiveness();

    /** Returns whether the token has been rejected or the CA may have changed, so the Secrets must be read again. */
    boolean isTokenRejected();

    @Override
    void close();
}
