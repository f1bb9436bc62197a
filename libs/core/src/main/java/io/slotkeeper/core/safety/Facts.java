package io.slotkeeper.core.safety;

import java.util.List;
import java.util.Optional;

/** What the {@link Gate} needs to know about an action that could cause a split-brain or destroy data. */
public sealed interface Facts {

    /** Why the old primary accepts no writes. */
    enum OldPrimary {
        MAY_WRITE,
        /** Its process has exited, so recently that no new one can accept writes. */
        EXITED,
        /** Its process has confirmed a fence, or was killed. */
        FENCED,
        /** Its writes are paused, and the candidate's agent will wait for its last offset. */
        PAUSED,
        /** It is unreachable, and every lease that a leader may have granted it has expired. */
        LEASE_EXPIRED
    }

    /**
     * The promotion of the candidate of a committed election.
     *
     * @param otherPrimary whether a third node accepts writes for the shard
     * @param leadershipConfirmed whether a quorum has confirmed this leader since the candidate's agent started
     * @param leasePeer whether the old primary needs the candidate's agent for a peer lease
     * @param origin where the candidate's data comes from
     * @param hasConfirmedWrites whether the candidate provably has all confirmed writes
     * @param forced whether the operator has accepted the risks with {@code --force}
     */
    record Promotion(
            OldPrimary oldPrimary,
            boolean otherPrimary,
            boolean leadershipConfirmed,
            boolean leasePeer,
            Origin origin,
            boolean hasConfirmedWrites,
            boolean forced)
            implements Facts {}

    /**
     * The end of a node's fence. The agent of a primary also waits for a lease.
     *
     * @param primary whether the node could accept writes without the fence: it is a primary, and not one that still waits for its first slots
     * @param owner whether the slot map makes it the primary of a shard that is not lost
     * @param verified whether it was elected, or has been compared with its replicas since its start
     * @param lacksData whether its data is foreign, or another node has more
     */
    record Unfence(boolean primary, boolean owner, boolean verified, boolean lacksData) implements Facts {}

    /**
     * The replacement or deletion of a node's data.
     *
     * @param empty whether the node has no keys
     * @param origin where its data comes from
     * @param primary how the data of the shard's primary relates to it; empty if they cannot be compared yet
     * @param deferred whether the data stays until a {@link FullSync} is permitted
     * @param requested whether the operator has given up the data
     */
    record Overwrite(boolean empty, Origin origin, Optional<Relation> primary, boolean deferred, boolean requested)
            implements Facts {

        /** The facts for a node that the operator has removed, or whose data the operator has decided against. */
        public static final Overwrite REQUESTED = new Overwrite(false, Origin.UNKNOWN, Optional.empty(), false, true);
    }

    /**
     * The end of a primary's block on full syncs.
     *
     * @param origin where the primary's data comes from
     * @param hasConfirmedWrites whether it provably has all confirmed writes
     * @param replicas the facts of each node that could receive a full sync
     * @param requested whether the operator has chosen the primary's data
     */
    record FullSync(Origin origin, boolean hasConfirmedWrites, List<Overwrite> replicas, boolean requested)
            implements Facts {

        /** The facts after the operator has chosen the primary's data. */
        public static final FullSync REQUESTED = new FullSync(Origin.UNKNOWN, false, List.of(), true);

        public FullSync {
            replicas = List.copyOf(replicas);
        }
    }
}
