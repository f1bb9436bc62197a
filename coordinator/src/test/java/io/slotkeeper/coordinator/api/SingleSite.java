package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.site.SiteOperations;
import io.slotkeeper.core.diagnosis.Action;
import io.slotkeeper.core.raftlog.Sites;
import io.slotkeeper.core.request.RefusedException;
import io.vertx.core.Future;
import java.util.Optional;

/** The active coordinator of an installation without a second site. */
final class SingleSite implements SiteOperations {
    @Override
    public View view() {
        return new View("", Sites.Role.ACTIVE, true, Optional.empty(), Optional.empty());
    }

    @Override
    public Future<Void> perform(Action action, String zone) {
        return action == Action.ACTIVATE
                ? Future.succeededFuture()
                : Future.failedFuture(new RefusedException("there is no other site"));
    }
}
