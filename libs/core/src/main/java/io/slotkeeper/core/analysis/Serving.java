package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/** What a client would meet that writes to a shard now. Pure. */
public final class Serving {
    private static final String TAKE_OVER_BY_HAND =
            " Slotkeeper does not manage this cluster. To keep the replica's data, run"
                    + " CLUSTER FAILOVER TAKEOVER on the replica, then CONFIG SET " + SyncGuard.SETTING + " 5.";

    private Serving() {}

    /**
     * Why a client could not read and write the shard's data; empty if it could.
     *
     * @param managed Slotkeeper manages the nodes; otherwise it neither verifies data nor lifts fences
     * @param continuity of the primary; it counts only while the primary's agent is lost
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

    /** A replica that is still connected shows that the data is current, unless the process is known to be new: that one may be fenced. */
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
            return Optional.of("Primary " + primary.name() + " is gone.");
        }
        if (primary.isIn(ProcessState.LOADING)) {
            return Optional.of("Primary " + primary.name() + " is loading its data set; wait until it has.");
        }
        return primary.isIn(ProcessState.SILENT, ProcessState.BUSY, ProcessState.HUNG)
                ? Optional.of("Primary " + primary.name() + " does not answer.")
                : Optional.empty();
    }

    private static Optional<String> refusal(ShardView view, NodeView said, boolean managed) {
        String primary = "Primary " + view.primary().name();
        if (said.role() != NodeRole.PRIMARY) {
            return Optional.of(primary + " is a replica at the moment.");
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
            return Optional.of(primary + " refuses its clients until it sees most of the others.");
        }
        if (said.fenced()) {
            return Optional.of(primary + " is fenced: it refuses writes until " + endOfFence(said, managed) + ".");
        }
        int required = said.redundancy().required();
        if (required == FenceValue.CUT_OVER) {
            return Optional.of(primary + " refuses writes because an import has cut over to another cluster.");
        }
        long linked = view.replicas().stream()
                .filter(replica ->
                        replica.isUp() && replica.follows(view.primary().id()))
                .count();
        return required > Math.max(linked, said.redundancy().inTime())
                ? Optional.of(
                        primary + " refuses writes: each needs " + required + " replicas (min-replicas-to-write), and "
                                + linked + " are in sync. Start those that are missing.")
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

    /** A replica that receives the primary's stream holds nothing that the primary lacks. */
    private static boolean isInSync(ShardView view, NodeSight replica) {
        return replica.isUp() && replica.follows(view.primary().id()) && view.lagBytes(replica) >= 0;
    }
}
