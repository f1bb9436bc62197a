package io.slotkeeper.core.decide;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;

/** Estimates how many acknowledged writes a failover to a replica loses. Pure. */
public final class LossEstimate {
    private LossEstimate() {}

    /**
     * The bytes that the replica lacked at the primary's last heartbeat, or -1 if that is unknown. The offset of a restarted primary says nothing
     * about the writes that its previous process had.
     */
    public static long bytes(ShardView view, NodeSight replica) {
        return view.isPrimaryUnverified() ? -1 : view.lagBytes(replica);
    }

    /** The sentence for the history that reports the loss of an automatic failover. */
    public static String summary(long bytes) {
        if (bytes < 0) {
            return "Writes that it had not received are lost; the amount is unknown.";
        }
        return bytes == 0
                ? "Writes after the old primary's last heartbeat may be lost."
                : "The last " + bytes
                        + " bytes of writes before the old primary's last heartbeat, and any after it, may be lost.";
    }

    /** How old the replica's data is, and what is lost with the primary. */
    public static String text(ShardView view, NodeSight replica) {
        NodeView state = replica.view().orElseThrow();
        Optional<NodeView> primary = view.primary().view();
        String name = replica.name();
        if (primary.isEmpty()) {
            return name + " holds " + keys(state) + "; nobody has heard of the primary, so what is lost is not known.";
        }
        String former = view.primary().name();
        long lag = view.lagBytes(replica);
        if (!state.synced()) {
            return name + " has not had a whole copy of " + former + " since it started: it holds " + keys(state)
                    + ", and " + former + " had " + primary.get().keys() + ". What it lacks is lost.";
        }
        if (lag < 0) {
            return name + " holds " + keys(state) + " of another history than " + former + ", which had "
                    + primary.get().keys() + "; what it lacks is lost, and nobody can tell how much that is.";
        }
        if (view.isPrimaryUnverified()) {
            return former + " has restarted, and its data is not verified. " + summary(-1);
        }
        if (lag == 0) {
            return "Nothing is lost that the leader had heard of.";
        }
        String age =
                replica.isCutOff() ? name + " had received nothing for " + replica.cutOffMillis() / 1000 + " s: " : "";
        return age + "the last " + lag + " bytes of writes of " + former
                + " are lost, as far as the leader had heard of them.";
    }

    private static String keys(NodeView state) {
        return state.keys() + (state.keys() == 1 ? " key" : " keys");
    }
}
