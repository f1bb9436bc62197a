package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The replicated log of slot map records. A record takes effect once a quorum has committed it. Every coordinator then
 * applies the records in the same order.
 *
 * <p>Methods may be called from any thread, and return immediately unless stated otherwise.
 */
public interface ConsensusLog {
    /**
     * Proposes a record to be committed and applied.
     *
     * @return a stage that completes with the outcome, after the listener has been notified. Fails with
     *     {@link NotLeaderException} if the record was definitely not committed because this coordinator cannot commit.
     *     Fails with {@link UncertainProposalException} if the record may or may not be committed; read the state
     *     before retrying
     */
    CompletionStage<ApplyOutcome> propose(SlotMapRecord record);

    /** Returns the state after the last applied record. */
    ClusterState state();

    /** Returns whether this coordinator is the leader and has applied everything that earlier leaders committed. */
    boolean isLeader();

    /**
     * Returns the highest Raft term that this coordinator knows. The coordinator never votes in a lower term
     * afterwards. So if a quorum knows no higher term than a leader's, no later leader has been elected.
     */
    long term();

    /** Returns the ID of the last known leader. */
    Optional<String> leader();

    /**
     * Returns whether {@link #state()} contains everything that the leader had committed at its first contact after
     * this coordinator started. Returns false until a leader is known.
     */
    boolean hasCaughtUp();

    /** Returns the index of the last entry that this coordinator has received, whether it is committed or not. */
    long lastIndex();

    /** Returns the index of the last entry that {@link #state()} reflects. */
    long appliedIndex();

    /** Returns the name of the group that the log belongs to. */
    String group();

    /** Returns the voters according to the newest configuration entry in the log. */
    List<Voter> voters();

    /** Returns whether this coordinator is the leader and the given follower has responded within the last second. */
    boolean isFollowerResponding(String id);

    /**
     * Removes a coordinator from the voters, or does nothing if it is not a voter. Call only on the leader. Blocks
     * until the change is committed.
     *
     * @throws IllegalStateException if the change is not possible now; retrying is safe
     */
    void removeVoter(String id);

    /**
     * Adds a coordinator to the voters once it has replicated the whole log. Replaces an entry of the same coordinator
     * under another name, and does nothing if exactly this voter exists. Otherwise behaves like {@link #removeVoter}.
     */
    void addVoter(Voter voter);

    /**
     * Returns whether this coordinator started with an empty log and is not a voter yet. Such a coordinator is new, has
     * changed its address, or replaces a coordinator whose disk was lost.
     */
    boolean isJoining();

    /** Records that this coordinator has become a voter. */
    void markJoined();

    /** Records in the data directory that this coordinator has been permanently removed from the group. */
    void markRemoved();

    /** Returns the address of this coordinator, and the name under which the group knows it or will know it. */
    Voter self();

    /**
     * Transfers the leadership, if this coordinator is the leader and another coordinator can take over. Call it before
     * a planned {@link #close()}. Blocks for up to three seconds until the new leader is elected, so do not call it on
     * an event loop.
     *
     * @return the new leader; empty if the leadership was not transferred
     */
    Optional<String> transferLeadership();

    /** Like {@link #transferLeadership}, but prefers the given coordinator. Another coordinator may still win the election. */
    Optional<String> transferLeadershipTo(String id);

    /**
     * Returns a stage that completes with a message for the operator when the log can no longer be written. This
     * coordinator can then neither vote nor commit, but may still be the leader. Close the log, so that the other
     * coordinators continue without it.
     */
    CompletionStage<String> failed();

    /**
     * Sets which coordinator starts an election first when the leader's process is down. The coordinator with the
     * longest uptime can take over fastest. By default, the coordinator with the lowest ID starts.
     *
     * @param oldestFirst supplies coordinator IDs, and may include IDs that are not voters; called on a thread of the
     *     log
     */
    void preferAsLeader(Supplier<List<String>> oldestFirst);

    /**
     * Registers a listener for whether this coordinator is in contact with a leader, and therefore receives new
     * decisions. The listener is called immediately and on every change. Contact is lost after several seconds without
     * a leader, either because this coordinator is partitioned or because the group has no quorum.
     *
     * @param listener replaces the previous listener; called on any thread, and must not block
     */
    void watchLeaderContact(Consumer<Boolean> listener);

    /** Returns whether this coordinator is the leader and has had no response from a quorum for one second. */
    boolean isIsolated();

    /**
     * Steps down without choosing a successor, and briefly refrains from starting an election. Does nothing on a
     * follower. Returns immediately.
     */
    void stepDown();

    /**
     * Reconnects to a coordinator that has just come back, unless that coordinator already responds to this leader.
     * Without this call, the reconnect backoff grows to two minutes, and neither votes nor log entries are exchanged in
     * that time. Returns immediately.
     */
    void reconnect(String id);

    /** Stops participating in the group. Blocks until the files are closed, so do not call it on an event loop. */
    void close();

    /** Signals that a proposal was definitely not committed, because this coordinator is not the leader. Retry on the leader. */
    final class NotLeaderException extends RuntimeException {
        NotLeaderException(Optional<String> leader) {
            super("this coordinator is not the leader; "
                    + leader.map(id -> "ask " + id).orElse("no leader is known yet"));
        }
    }

    /** Signals that a proposal may or may not be committed, now or later. Read the state again before retrying. */
    final class UncertainProposalException extends RuntimeException {
        UncertainProposalException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
