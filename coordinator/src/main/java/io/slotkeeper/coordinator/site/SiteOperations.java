package io.slotkeeper.coordinator.site;

import io.slotkeeper.core.raftlog.Sites;
import io.vertx.core.Future;
import java.util.Optional;

/** What the REST API can ask of one coordinator group about the sites. The changes need that group's Raft leader. Thread-safe. */
public interface SiteOperations {
    /** The steps of {@code slotkeeper site}. Each can be repeated. */
    enum Action {
        /** Makes a zone the second site. */
        DECLARE,
        /** Stops this group's decisions. */
        RETIRE,
        /** Makes this group the active one. */
        ACTIVATE,
        /** Makes this group the standby of a promoted site. */
        FOLLOW
    }

    /**
     * This coordinator's view.
     *
     * @param site the zone of its group; empty for the first site
     * @param leads whether it is its group's Raft leader
     * @param other the role of the other site's group, if that is in contact and belongs to the same cluster
     * @param problem why the standby coordinators could not take over now, as a clause
     */
    record View(String site, Sites.Role role, boolean leads, Optional<Sites.Role> other, Optional<String> problem) {}

    /** A step that is not possible now. */
    final class RefusedException extends RuntimeException {
        public RefusedException(String reason) {
            super(reason, null, false, false);
        }
    }

    View view();

    /** Fails with a {@link RefusedException} if nothing was changed. */
    Future<Void> perform(Action action, String zone);
}
