package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/** Determines whether a client could currently write to a shard. Pure. */
public final class Serving {
    private static final String TAKE_OVER_BY_HAND =
            " Slotkeeper does not manage this cluster. To keep the replica's data, run"
                    + " CLUSTER FAILOVER TAKEOVER on the replica, then CONFIG SET " + SyncGuard.SETTING + " 5.";

    private Serving() {}

    /**
     * Returns the reason why a client could not read and write the shard's data, or empty if it could.
     *
     * @param managed whether Slotkeeper manages the nodes. If not, it neither verifies data nor lifts fences
     * @param continuity whether the primary has restarted; used only while the primary's agent is lost
     */
    public static Optional<String> refusal(ShardView view, boolean managed, Continuity continuity) {
        if (view.shard().slots().isEmpty()) {
            return Optional.empty();
        }
        if (view.shard().state() != ShardState.ACTIVE) {
            return Optional.of(
                    "Shard " + view.shard().id() + " is " + view.shard().state().label() + ".");
        }
        NodeSight primary = view.primary();
        if (primary.agentLost()) {
            return withoutAgent(view, continuity);
        }
        Optional<String> silence = silence(primary);
        return silence.isPresent() || !primary.isUp()
                ? silence
                : primary.view().flatMap(said -> refusal(view, said, managed));
    }

    private static Optional<String> withoutAgent(ShardView view, Continuity continuity) {
        NodeSight primary = view.primary();
        if (primary.reachable().equals(Optional.of(false))) {
            return Optional.of("Primary " + primary.name() + " is unreachable.");
        }
        if (primary.report().isEmpty() && primary.reachable().isEmpty()) {
            return noHeartbeat(primary);
        }
        String restart = continuity == Continuity.RESTARTED ? " has restarted" : " may have restarted";
        return mayHaveRestarted(view, continuity)
                ? Optional.of("Primary " + primary.name() + restart
                        + " while its agent is down, so its data is unverified and may be old or empty.")
                : Optional.empty();
    }

    /**
     * A replica that is still connected shows that the primary's data is current. That does not apply if the process is
     * known to be new, because a new process may be fenced.
     */
    private static boolean mayHaveRestarted(ShardView view, Continuity continuity) {
        boolean wasGone = view.primary()
                .report()
                .filter(last -> last.process() == ProcessState.GONE)
                .isPresent();
        if (continuity == Continuity.RESTARTED || wasGone) {
            return true;
        }
        if (view.anyReplica(
                replica -> replica.isUp() && replica.follows(view.primary().id()))) {
            return false;
        }
        if (continuity == Continuity.SAME_PROCESS) {
            return view.isPrimaryUnverified();
        }
        return continuity == Continuity.INTERRUPTED || view.anyReplica(replica -> replica.isUpAs(NodeRole.REPLICA));
    }

    private static Optional<String> noHeartbeat(NodeSight primary) {
        return Optional.of("The agent of primary " + primary.name() + " has not sent a heartbeat yet.");
    }

    private static Optional<String> silence(NodeSight primary) {
        if (primary.isUnheard()) {
            return noHeartbeat(primary);
        }
        if (primary.isGone()) {
            return Optional.of("Primary " + primary.name() + " is down.");
        }
        if (primary.isIn(ProcessState.LOADING)) {
            return Optional.of("Primary " + primary.name() + " is loading its data set; wait until loading has finished.");
        }
        return primary.isIn(ProcessState.SILENT, ProcessState.BUSY, ProcessState.HUNG)
                ? Optional.of("Primary " + primary.name() + " does not answer.")
                : Optional.empty();
    }

    private static Optional<String> refusal(ShardView view, NodeView said, boolean managed) {
        String primary = "Primary " + view.primary().name();
        if (said.role() != NodeRole.PRIMARY) {
            return Optional.of(primary + " currently reports itself as a replica.");
        }
        if (view.primary().obstacle().isPresent()) {
            return Optional.of(Sentence.refusesWrites(view));
        }
        if (said.isUnproven() && managed && view.anyReplica(replica -> !isInSync(view, replica))) {
            return Optional.of(primary + " has restarted, and its data has not been compared with its replicas' yet.");
        }
        if (said.isUnproven() && view.anyReplica(replica -> replica.isUp() && Evidence.mayOverwrite(view, replica))) {
            return Optional.of(
                    primary + " has restarted, and a replica may hold data that it lacks." + TAKE_OVER_BY_HAND);
        }
        if (!said.clusterOk()) {
            return Optional.of(primary + " rejects clients (cluster_state:fail) until it can reach a majority of the primaries.");
        }
        if (said.fenced()) {
            return Optional.of(primary + " is fenced: it rejects writes until " + endOfFence(said, managed) + ".");
        }
        int required = said.redundancy().required();
        if (required == FenceValue.CUT_OVER) {
            return Optional.of(primary + " rejects writes because an import has cut over to another cluster.");
        }
        long linked = view.replicas().stream()
                .filter(replica ->
                        replica.isUp() && replica.follows(view.primary().id()))
                .count();
        return required > Math.max(linked, said.redundancy().inTime())
                ? Optional.of(
                        primary + " rejects writes: min-replicas-to-write is " + required + ", but only " + linked + " replicas are in sync. Start the missing replicas.")
                : Optional.empty();
    }

    private static String endOfFence(NodeView said, boolean managed) {
        if (!managed) {
            return "you run CONFIG SET " + FenceValue.SETTING + " "
                    + said.redundancy().required()
                    + " there, because Slotkeeper does not manage this cluster; also remove the boot guard from its command line";
        }
        return said.isUnproven() ? "its data is verified" : "it has a lease";
    }

    /**
     * Returns whether a replica receives the primary's replication stream, and therefore has no data that the primary
     * lacks.
     */
    private static boolean isInSync(ShardView view, NodeSight replica) {
        return replica.isUp() && replica.follows(view.primary().id()) && view.lagBytes(replica) >= 0;
    }
}
