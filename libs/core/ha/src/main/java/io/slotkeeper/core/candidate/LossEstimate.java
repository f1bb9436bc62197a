package io.slotkeeper.core.candidate;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/** Estimates how many acknowledged writes a failover to a given replica loses. All methods are pure functions. */
public final class LossEstimate {
    private LossEstimate() {}

    /**
     * Returns the replica's lag in bytes at the primary's last heartbeat, or -1 if it is unknown. The lag is unknown
     * for a restarted primary, whose offset does not reflect the writes of its previous process.
     */
    public static long bytes(ShardView view, ObservedNode replica) {
        return view.isPrimaryUnverified() ? -1 : view.lagBytes(replica);
    }

    /** Returns the sentence that reports the loss of an automatic failover in the history. */
    public static String summary(long bytes) {
        if (bytes < 0) {
            return "Writes that the new primary had not received are lost; the amount is unknown.";
        }
        return bytes == 0
                ? "Writes after the old primary's last heartbeat may be lost."
                : "The last " + bytes
                        + " bytes of writes before the old primary's last heartbeat, and any after it, may be lost.";
    }

    /** Describes what a manual failover to the replica loses, and how old the replica's data is. */
    public static String describe(ShardView view, ObservedNode replica) {
        ReportedNodeState state = replica.reportedState().orElseThrow();
        Optional<ReportedNodeState> primary = view.primary().reportedState();
        String name = replica.name();
        if (primary.isEmpty()) {
            return name + " holds " + keys(state)
                    + ". The data loss is unknown, because the leader has received no report on the primary.";
        }
        String former = view.primary().name();
        long lag = view.lagBytes(replica);
        if (!state.synced()) {
            return name + " has not completed a full sync from " + former + " since it started: it holds " + keys(state)
                    + ", and " + former + " had " + primary.get().keys()
                    + ". Writes that it has not received are lost.";
        }
        if (lag < 0) {
            return name + " holds " + keys(state) + " from a different replication history than " + former
                    + ", which had " + primary.get().keys()
                    + ". Writes that it has not received are lost; the amount is unknown.";
        }
        if (view.isPrimaryUnverified()) {
            return former + " has restarted, and its data is not verified. " + summary(-1);
        }
        if (lag == 0) {
            return "The replica had all writes up to the primary's last heartbeat.";
        }
        String age = replica.isCutOff()
                ? name + " had been disconnected from its primary for " + replica.cutOffMillis() / 1000 + " s. "
                : "";
        return age + "The last " + lag + " bytes of writes on " + former + " are lost, measured at its last heartbeat.";
    }

    private static String keys(ReportedNodeState state) {
        return state.keys() + (state.keys() == 1 ? " key" : " keys");
    }
}
