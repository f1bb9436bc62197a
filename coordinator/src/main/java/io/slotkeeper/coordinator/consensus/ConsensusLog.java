package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.SlotMapRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The replicated log of slot map records. A record counts once it is committed by a majority; every coordinator then
 * applies it, in the same order.
 *
 * <p>Methods return at once and may be called from any thread.
 */
public interface ConsensusLog {
    /**
     * Asks for a record to be committed and applied.
     *
     * @return completes with what applying did, after the listener has heard of it. Fails with
     *     {@link NotLeaderException} when it certainly was not committed and this coordinator cannot commit, or with
     *     {@link UncertainProposalException} when it may or may not be committed: read the state before repeating
     */
    CompletionStage<ApplyOutcome> propose(SlotMapRecord record);

    /** The state after the last applied record. */
    ClusterState state();

    /** Whether this coordinator leads and has applied all that its predecessors committed. */
    boolean isLeader();

    /**
     * The newest Raft term that this coordinator knows. From then on it votes in no older one, so a majority that knows no
     * newer term than a leader's has elected nobody after it.
     */
    long term();

    /** Id of the coordinator that was last known to lead. */
    Optional<String> leader();

    /**
     * Whether {@link #state()} holds everything that the leader had committed when this coordinator first heard of it after its
     * start. False while there was no leader.
     */
    boolean caughtUp();

    /** Name of the group that the log belongs to. */
    String group();

    /** Who votes, by the newest entry of the log that says so. */
    List<Voter> voters();

    /** Whether this coordinator leads and the other one has answered it within the last second. */
    boolean hears(String id);

    /**
     * Takes a coordinator's vote away; nothing happens when it has none. On the leader only. Blocks until it is committed.
     *
     * @throws IllegalStateException with the reason when it cannot be done now; repeating it is safe
     */
    void expel(String id);

    /**
     * Gives a coordinator a vote, once it holds the whole log, in the place of the one that it may have under another name; nothing
     * happens when it has just this one. As {@link #expel}.
     */
    void include(Voter voter);

    /** Whether this coordinator has an empty log and no vote yet: it is new, has moved, or stands in for one whose disk was lost. */
    boolean replacing();

    /** This coordinator has a vote now. */
    void replaced();

    /** This coordinator was taken out of the group for good: its directory says so from now on. */
    void dismissed();

    /** By which name the group knows this coordinator, or will know it, and where it is. */
    Voter self();

    /**
     * Hands the leadership to another coordinator, as far as this one leads and another can take it; call it before a
     * planned {@link #close()}. Blocks until the other leads, three seconds at most: call it off the event loop.
     *
     * @return the new leader; empty when nothing was handed over
     */
    Optional<String> handOver();

    /** As {@link #handOver}, to that coordinator; another one may win the election all the same. */
    Optional<String> handOverTo(String id);

    /**
     * Completes, with a sentence for the user, when the log cannot be written any more: this coordinator can then neither vote
     * nor commit, but may still count as the leader. It should be closed, so that the others go on without it.
     */
    CompletionStage<String> failed();

    /**
     * Says who should stand for election first when the leader's process is gone: whoever has run for the longest leads
     * soonest. Without it the first id does.
     *
     * @param oldestFirst ids of coordinators, of others too; asked on a thread of the log
     */
    void preferAsLeader(Supplier<List<String>> oldestFirst);

    /**
     * Tells whether this coordinator would hear of what its group decides: at once, and whenever that changes. It would not when it has been
     * without a leader for some seconds, be it cut off or the group without a majority.
     *
     * @param inTouch replaces the one before; called on any thread, must not block
     */
    void watchContact(Consumer<Boolean> inTouch);

    /** Whether this coordinator leads and a majority has not answered it for a second. */
    boolean isIsolated();

    /**
     * Gives up the leadership without asking anybody, and does not ask for it again for a moment. Nothing happens on a
     * follower. Returns at once.
     */
    void resign();

    /**
     * Connects to another coordinator anew, which has just come back; nothing happens when it answers this leader. Whoever could not reach it tries less and less often, up to
     * two minutes apart, and without a connection there is neither a vote nor a copy of the log. Returns at once.
     */
    void reconnect(String id);

    /** Stops taking part. Blocks until files are closed: call it off the event loop. */
    void close();

    /**
     * Hears what the log does. Called in log order from one thread at a time, never the event loop; must not block.
     */
    interface Listener {
        /** A record was applied. {@code index} is its place in the log. */
        void applied(long index, SlotMapRecord record, ApplyOutcome outcome);

        /** The state was replaced by a snapshot of the leader's. */
        void stateReplaced(ClusterState state);

        /** This coordinator leads from now on, and {@link ConsensusLog#state()} holds everything committed before. */
        void leadershipGained(long term, ClusterState state);

        /** This coordinator does not lead any more; {@code leader} is the new one when known. */
        void leadershipLost(Optional<String> leader);
    }
}
