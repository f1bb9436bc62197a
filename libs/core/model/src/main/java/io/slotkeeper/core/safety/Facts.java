package io.slotkeeper.core.safety;

import java.util.List;
import java.util.Optional;

/**
 * What the {@link Gate} needs to know about an action that could cause a split-brain or destroy data. The leader's facts are constructed only
 * by {@code Evidence}, and the agent's only by {@code LocalEvidence}; {@code ArchitectureTest} checks that.
 */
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
     * @param stale whether the candidate lacks old writes with which the primary may return, and the operator has not chosen it
     * @param forced whether the operator has accepted the risks with {@code --force}
     */
    record Promotion(
            OldPrimary oldPrimary,
            boolean otherPrimary,
            boolean leadershipConfirmed,
            boolean leasePeer,
            Origin origin,
            boolean hasConfirmedWrites,
            boolean stale,
            boolean forced)
            implements Facts {}

    /**
     * The acceptance of a node that has become the primary without an election.
     *
     * @param origin where its data comes from
     * @param hasConfirmedWrites whether it provably has all confirmed writes
     * @param outdated whether the primary that it has replaced has better data; empty if they cannot be compared yet
     */
    record Succession(Origin origin, boolean hasConfirmedWrites, Optional<Boolean> outdated) implements Facts {}

    /**
     * The end of the write pause of a switchover that has failed.
     *
     * @param aborted whether the abort of the election is committed
     * @param candidateMayWrite whether the candidate was promoted, or may still be
     */
    record Resume(boolean aborted, boolean candidateMayWrite) implements Facts {}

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
     * An agent's end of a fence or of a block on full syncs, without a command.
     *
     * @param own whether the agent has set it by itself. A leader's command and the boot guard need a leader to end them
     * @param mayServe whether the node has the right to act as the primary
     */
    record Reopen(boolean own, boolean mayServe) implements Facts {}

    /**
     * The replacement or deletion of a node's data.
     *
     * @param empty whether the node has nothing to lose: no keys, and no deletions that the primary may lack
     * @param origin where its data comes from
     * @param primary how the data of the shard's primary relates to it; empty if they cannot be compared yet
     * @param deferred whether the data stays until a {@link FullSync} is permitted
     * @param requested whether the operator has given up the data
     */
    record Overwrite(boolean empty, Origin origin, Optional<Relation> primary, boolean deferred, boolean requested)
            implements Facts {}

    /**
     * The deletion of a node's keys in some slots.
     *
     * @param owner whether the Raft log makes the node's shard the source of truth for any of them
     */
    record Purge(boolean owner) implements Facts {}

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
        public FullSync {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * The end of a primary's bar on absent replicas.
     *
     * @param reliedOn whether a checkpoint, committed or under way, names a barred replica
     */
    record Unbar(boolean reliedOn) implements Facts {}

    /**
     * The return of a node to its own settings, which ends its fence and its block on full syncs.
     *
     * @param secondPrimary whether it would accept writes although the slot map names another primary
     * @param mayOverwrite whether its block on full syncs protects the data of another node
     */
    record Release(boolean secondPrimary, boolean mayOverwrite) implements Facts {}
}
