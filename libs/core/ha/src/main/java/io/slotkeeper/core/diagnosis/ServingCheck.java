package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/** Determines whether a client could currently write to a shard. Pure. */
public final class ServingCheck {
    private static final String MANUAL_TAKEOVER_ADVICE =
            " Slotkeeper does not manage this cluster. To keep the replica's data, run"
                    + " CLUSTER FAILOVER TAKEOVER on the replica, then CONFIG SET " + SyncGuard.SETTING + " 5.";

    private static final String MANUAL_PROMOTION_ADVICE =
            " Slotkeeper does not manage this group. To keep the replica's data,"
                    + " run REPLICAOF NO ONE on the replica, and make the other nodes replicate from it.";

    private ServingCheck() {}

    /**
     * Returns the reason why a client could not read and write the shard's data, or empty if it could.
     *
     * @param managed whether Slotkeeper manages the nodes. If not, it neither verifies data nor lifts fences
     * @param continuity whether the primary has restarted; used only while the primary's agent is lost
     * @param observed what another agent has read from the primary; used only while its own cannot report
     */
    public static Optional<String> refusal(
            ShardView view, boolean managed, ProcessContinuity continuity, Optional<ObservedWrites> observed) {
        if (view.shard().slots().isEmpty()) {
            return Optional.empty();
        }
        if (view.shard().state() != ShardState.ACTIVE && view.shard().state().isManaged()) {
            return Optional.of(ShardNames.capitalized(view.shard()) + " is "
                    + view.shard().state().label() + ".");
        }
        ObservedNode primary = view.primary();
        boolean unreported = primary.agentLost() || primary.isHidden();
        if (unreported && primary.reachable().equals(Optional.of(false))) {
            return Optional.of("Primary " + primary.name() + " is unreachable.");
        }
        if (unreported) {
            return withoutAgent(view, continuity)
                    .or(
                            () -> observed.filter(ObservedWrites::fenced)
                                    .map(
                                            writes -> "Primary " + primary.name()
                                                    + " is fenced: it rejects writes until its agent reaches both the server and the leader, or until you stop the server so that a replica takes over."))
                    .or(() -> observed.filter(ObservedWrites::paused)
                            .map(writes -> "Primary " + primary.name()
                                    + " has paused its writes, because its lease has expired."));
        }
        Optional<String> unavailability = unavailability(primary);
        return unavailability.isPresent() || !primary.isUp()
                ? unavailability
                : primary.reportedState().flatMap(state -> refusal(view, state, managed));
    }

    private static Optional<String> withoutAgent(ShardView view, ProcessContinuity continuity) {
        ObservedNode primary = view.primary();
        if (primary.report().isEmpty() && primary.reachable().isEmpty()) {
            return noHeartbeat(primary);
        }
        String restart = continuity == ProcessContinuity.RESTARTED ? " has restarted" : " may have restarted";
        return mayHaveRestarted(view, continuity)
                ? Optional.of("Primary " + primary.name() + restart
                        + (primary.agentLost() ? " while its agent is down" : " while its agent cannot reach it")
                        + ", so its data is unverified and may be old or empty.")
                : Optional.empty();
    }

    /**
     * A replica that is still connected shows that the primary's data is current. That does not apply if the process is
     * known to be new, because a new process may be fenced.
     */
    private static boolean mayHaveRestarted(ShardView view, ProcessContinuity continuity) {
        boolean wasDown = view.primary()
                .report()
                .filter(last ->
                        last.process() == ProcessState.GONE && !view.primary().isHidden())
                .isPresent();
        if (continuity == ProcessContinuity.RESTARTED || wasDown) {
            return true;
        }
        if (view.anyReplica(
                replica -> replica.isUp() && replica.follows(view.primary().id()))) {
            return false;
        }
        if (continuity == ProcessContinuity.SAME_PROCESS) {
            return view.isPrimaryUnverified();
        }
        return continuity == ProcessContinuity.INTERRUPTED
                || view.anyReplica(replica -> replica.isUpAs(NodeRole.REPLICA));
    }

    private static Optional<String> noHeartbeat(ObservedNode primary) {
        return Optional.of("The agent of primary " + primary.name() + " has not sent a heartbeat yet.");
    }

    private static Optional<String> unavailability(ObservedNode primary) {
        if (primary.awaitsFirstHeartbeat()) {
            return noHeartbeat(primary);
        }
        if (primary.isDown()) {
            return Optional.of("Primary " + primary.name() + " is down.");
        }
        if (primary.isIn(ProcessState.LOADING)) {
            return Optional.of(
                    "Primary " + primary.name() + " is loading its data set; wait until loading has finished.");
        }
        return primary.isIn(ProcessState.SILENT, ProcessState.BUSY, ProcessState.HUNG)
                ? Optional.of("Primary " + primary.name() + " does not answer.")
                : Optional.empty();
    }

    private static Optional<String> refusal(ShardView view, ReportedNodeState state, boolean managed) {
        String primary = "Primary " + view.primary().name();
        if (state.role() != NodeRole.PRIMARY) {
            return Optional.of(primary + " currently reports itself as a replica.");
        }
        if (view.primary().obstacle().isPresent()) {
            return Optional.of(FindingMessages.refusesWrites(view));
        }
        if (state.isUnverified() && managed && view.anyReplica(replica -> !isInSync(view, replica))) {
            return Optional.of(primary + " has restarted, and its data has not been compared with its replicas' yet.");
        }
        if (state.isUnverified()
                && view.anyReplica(replica -> replica.isUp() && ShardConditions.mayOverwrite(view, replica))) {
            return Optional.of(primary + " has restarted, and a replica may hold data that it lacks."
                    + (view.shard().isStandalone() ? MANUAL_PROMOTION_ADVICE : MANUAL_TAKEOVER_ADVICE));
        }
        if (!state.clusterOk()) {
            return Optional.of(
                    primary + " rejects clients (cluster_state:fail) until it can reach a majority of the primaries.");
        }
        if (state.fenced()) {
            return Optional.of(primary + " is fenced: it rejects writes until " + endOfFence(state, managed) + ".");
        }
        int required = state.replicaRequirement().required();
        if (required == FenceValue.CUT_OVER) {
            return Optional.of(primary + " rejects writes because an import has cut over to "
                    + (state.isStandalone() ? "other servers." : "another cluster."));
        }
        long linked = view.replicas().stream()
                .filter(replica ->
                        replica.isUp() && replica.follows(view.primary().id()))
                .count();
        return required > Math.max(linked, state.replicaRequirement().goodReplicas())
                ? Optional.of(primary + " rejects writes: min-replicas-to-write is " + required + ", but only " + linked
                        + " replicas are in sync. Start the missing replicas.")
                : Optional.empty();
    }

    private static String endOfFence(ReportedNodeState state, boolean managed) {
        if (!managed) {
            return "you run CONFIG SET " + FenceValue.SETTING + " "
                    + state.replicaRequirement().required()
                    + " there, because Slotkeeper does not manage this " + (state.isStandalone() ? "group" : "cluster")
                    + "; also remove the boot guard from its command line";
        }
        return state.isUnverified() ? "its data is verified" : "it has a lease";
    }

    /**
     * Returns whether a replica receives the primary's replication stream, and therefore has no data that the primary
     * lacks.
     */
    private static boolean isInSync(ShardView view, ObservedNode replica) {
        return replica.isUp() && replica.follows(view.primary().id()) && view.lagBytes(replica) >= 0;
    }
}
