package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The operations that REST, WebSocket and the event bus call on this coordinator. Methods may be called from any event
 * loop, and futures complete on the caller's context.
 */
public interface CoordinatorOperations {
    /** Returns the replicated state as applied on this coordinator. Never blocks. */
    ClusterState state();

    /** Returns the live status of the cluster. A follower builds it from the heartbeats that it receives itself. */
    Future<ClusterOverview> overview();

    /** Like {@link #overview}, but a follower reports the leader's diagnosis, unless the leader does not respond within 500 ms. */
    Future<ClusterOverview> status();

    /** Returns the load metrics of the cluster, for display only. */
    ClusterLoad load();

    /**
     * Returns the progress of the running operation. A follower asks the leader, which has the most accurate data. If
     * the leader does not respond within 500 ms, the follower returns its own view.
     */
    Future<Optional<LiveProgress>> liveProgress();

    /**
     * Registers a listener for operations that end while this coordinator is the leader. Operations that ended earlier
     * are not reported.
     *
     * @param listener called on the control loop's context; must not block
     */
    void onOperationEnded(Consumer<Operation> listener);

    /** Submits a request to the leader. A follower forwards the request. */
    <A extends Result> Future<A> submit(Request<A> request);

    /** Returns the ID of this coordinator. */
    String id();

    /** Returns the ID of the leader, if known. */
    Optional<String> leader();

    /** Returns the number of coordinators that vote, including this one and those that are down. */
    int voterCount();
}
