package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.group.GroupOperations;
import io.slotkeeper.coordinator.group.GroupOperations.GroupChange;
import io.slotkeeper.coordinator.group.GroupOperations.GroupChangeResult;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A fake coordinator group in which c1 is the only voter and c2 is waiting to join. */
final class FakeGroup implements GroupOperations {
    /** Completes when the removal of c1 is requested, with the promise through which the test supplies the result. */
    final CompletableFuture<Promise<GroupChangeResult>> leaving = new CompletableFuture<>();

    @Override
    public Future<List<ListedCoordinator>> list() {
        return Future.succeededFuture(List.of(
                new ListedCoordinator("c1", "127.0.0.1:1", true), new ListedCoordinator("c2", "127.0.0.1:2", false)));
    }

    @Override
    public Future<GroupChangeResult> request(GroupChange change) {
        if (change.equals(new GroupChange("c1", Optional.empty()))) {
            Promise<GroupChangeResult> result = Promise.promise();
            leaving.complete(result);
            return result.future();
        }
        if (change.id().equals("c2")) {
            return Future.succeededFuture(new GroupChangeResult(Optional.empty(), "c2 is now a voter."));
        }
        RefusalCode code =
                change.address().isPresent() ? RefusalCode.COORDINATOR_NOT_READY : RefusalCode.UNKNOWN_COORDINATOR;
        return Future.succeededFuture(new GroupChangeResult(Optional.of(code), "no such coordinator"));
    }
}
