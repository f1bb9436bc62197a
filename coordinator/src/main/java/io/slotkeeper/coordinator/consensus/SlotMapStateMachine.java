package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.OwnVote;
import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.RecordCodec;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Applies committed records in order on Ratis's updater thread, and notifies the listener.
 *
 * <p>For each record, the state machine updates the state, advances the watermark, notifies the listener and completes
 * the proposal, in that order.
 */
final class SlotMapStateMachine extends BaseStateMachine {
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Watermark watermark;
    private final Consumer<ControlEvent> listener;
    private final PendingProposals proposals;
    private final Consumer<List<Voter>> voters;
    private final Object listenerLock = new Object();
    private volatile Supplier<Optional<Long>> leaderTerm = Optional::empty;
    private volatile ClusterState state = ClusterState.initial();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private volatile boolean leading;
    private volatile boolean closing;
    private volatile boolean hasSnapshot;
    /** The directory in which Ratis assembles a snapshot received from the leader. */
    private volatile Path incomingSnapshotDir;

    private volatile Optional<String> leader = Optional.empty();

    /**
     * Creates a state machine with the initial state.
     *
     * @param voters receives the voters whenever a configuration entry is applied
     */
    SlotMapStateMachine(
            Watermark watermark,
            Consumer<ControlEvent> listener,
            PendingProposals proposals,
            Consumer<List<Voter>> voters) {
        this.voters = voters;
        this.watermark = watermark;
        this.listener = listener;
        this.proposals = proposals;
    }

    /**
     * Sets the source of the term in which this server is the leader. The server is built after its state machine, so
     * the constructor cannot take this source.
     */
    void readTermFrom(Supplier<Optional<Long>> source) {
        leaderTerm = source;
    }

    ClusterState state() {
        return state;
    }

    boolean leading() {
        return leading;
    }

    Optional<String> leader() {
        return leader;
    }

    // --- lifecycle -----------------------------------------------------------------------------------------------

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        incomingSnapshotDir = raftStorage.getStorageDir().getTmpDir().toPath();
        getLifeCycle().startAndTransition(() -> {
            storage.init(raftStorage);
            if (loadSnapshot()) {
                listener.accept(new ControlEvent.StateReplaced(state));
            }
        });
    }

    /**
     * Called when the leader's snapshot has arrived completely and is about to replace the local snapshots and log.
     * Flushes the new snapshot first.
     */
    @Override
    public void pause() {
        try {
            Fsync.tree(incomingSnapshotDir);
        } catch (IOException e) {
            failure.complete(e);
            throw new UncheckedIOException(e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** Called after the leader has installed a snapshot on a follower that had fallen too far behind. */
    @Override
    public void reinitialize() throws IOException {
        if (loadSnapshot()) {
            synchronized (listenerLock) {
                listener.accept(new ControlEvent.StateReplaced(state));
            }
        }
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    /** Loads the latest snapshot, and returns whether one exists. */
    private boolean loadSnapshot() throws IOException {
        SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
        if (snapshot == null) {
            return false;
        }
        hasSnapshot = true;
        state = SnapshotFile.read(snapshot.getFile().getPath());
        setLastAppliedTermIndex(snapshot.getTermIndex());
        watermark.advance(snapshot.getIndex());
        return true;
    }

    @Override
    public SimpleStateMachineStorage getStateMachineStorage() {
        return storage;
    }

    /**
     * Skips the lookup on a leader that has no snapshot. A leader calls this method before every entry and heartbeat,
     * and a storage without a snapshot lists its directory on every call. Only a follower can have a snapshot that this
     * state machine does not know about.
     */
    @Override
    public SnapshotInfo getLatestSnapshot() {
        return leading && !hasSnapshot ? null : super.getLatestSnapshot();
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        SnapshotFile.write(file.toPath(), state);
        MD5Hash digest = MD5FileUtil.computeAndSaveMd5ForFile(file);
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), last));
        hasSnapshot = true;
        return last.getIndex();
    }

    // --- records -------------------------------------------------------------------------------------------------

    /**
     * Called on the leader just before a record enters the log. From this point on, a failure leaves the outcome
     * unknown.
     */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        proposals.enteredLog(request);
        return super.startTransaction(request);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        SlotMapRecord record = recordOf(entry);
        ApplyOutcome outcome = record.applyTo(state);
        state = outcome.state();
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        watermark.advance(entry.getIndex());
        synchronized (listenerLock) {
            listener.accept(new ControlEvent.RecordApplied(record, outcome));
        }
        proposals.applied(transaction.getClientRequest(), outcome);
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    private SlotMapRecord recordOf(LogEntryProto entry) {
        try {
            return RecordCodec.decode(
                    entry.getStateMachineLogEntry().getLogData().toByteArray());
        } catch (LaterReleaseException e) {
            // Record the cause here, because Ratis closes this server without reporting a reason.
            failure.complete(e);
            throw e;
        }
    }

    /**
     * Called when a configuration entry is applied. A joint configuration of old and new voters is skipped, because the
     * final configuration follows it.
     */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        if (configuration.getOldPeersCount() == 0) {
            voters.accept(configuration.getPeersList().stream()
                    .map(peer -> new Voter(peer.getId().toStringUtf8(), peer.getAddress()))
                    .toList());
        }
    }

    // --- failure -------------------------------------------------------------------------------------------------

    /** Returns a future that completes with the cause when Ratis has abandoned the log or shut down the server. */
    CompletableFuture<Throwable> failure() {
        return failure;
    }

    /** Records a write failure. After the first failure, Ratis refuses every entry but remains the leader. */
    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
        failure.complete(cause);
    }

    /** Records an unexpected shutdown, for which Ratis gives no reason. Ratis also calls this method during an orderly close. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        if (!closing) {
            failure.complete(new LogClosedException(
                    "its Raft log was closed, so it can neither vote nor commit. Either the group has removed it, or its disk"
                            + " has failed; see the preceding log lines. Run `slotkeeper coordinator list`, and start the coordinator"
                            + " again if it is still a member or was being added"));
        }
    }

    /**
     * Treats an unexpected close as a failure. This is the only callback when Ratis shuts down a leader that its group
     * has removed.
     */
    @Override
    public void close() throws IOException {
        notifyServerShutdown(RoleInfoProto.getDefaultInstance(), false);
        super.close();
    }

    /** Marks the upcoming close of the server as intentional, so that it is not reported as a failure. */
    void closing() {
        closing = true;
    }

    // --- leadership ----------------------------------------------------------------------------------------------

    /**
     * Called on the updater thread when the first entry of the new term has been applied, and with it all earlier
     * entries.
     */
    @Override
    public void notifyLeaderReady() {
        synchronized (listenerLock) {
            // The leadership may already be lost again when the first entry of the term is applied.
            leaderTerm.get().ifPresent(term -> {
                leading = true;
                listener.accept(new ControlEvent.LeadershipGained(
                        term, state, UUID.randomUUID().toString()));
            });
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
        synchronized (listenerLock) {
            if (leading) {
                leading = false;
                listener.accept(new ControlEvent.LeadershipLost());
            }
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
        if (!closing && member.getPeerId().equals(newLeader)) {
            requireElected();
        }
        synchronized (listenerLock) {
            leader = Optional.ofNullable(newLeader).map(GroupMembers::idOf);
            if (leading && !member.getPeerId().equals(newLeader)) {
                leading = false;
                listener.accept(new ControlEvent.LeadershipLost());
            }
        }
    }

    /**
     * Checks, before the first entry of a term, that this server has really won the term. Otherwise the real winner
     * could write different entries at the same indexes.
     */
    private void requireElected() {
        try {
            if (!OwnVote.isCast(getServer().join().getDivision(getGroupId()))) {
                LogClosedException closed = new LogClosedException(
                        "its process stalled during an election, and it would have become the leader of a term that it did not win; start it again");
                failure.complete(closed);
                throw new IllegalStateException(closed);
            }
        } catch (IOException e) {
            failure.complete(e);
            throw new UncheckedIOException(e);
        }
    }

    /** Signals that this coordinator's Raft server has shut down on its own. The message is meant for the operator. */
    static final class LogClosedException extends IOException {
        LogClosedException(String reason) {
            super(reason);
        }
    }
}
