package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.OwnVote;
import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.RecordCodec;
import io.slotkeeper.core.record.SlotMapRecord;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
 * Applies committed records, in order, on Ratis's updater thread, and tells the listener.
 *
 * <p>Per record: apply to the state, advance the watermark, tell the listener, complete the proposal.
 */
final class SlotMapStateMachine extends BaseStateMachine {
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Watermark watermark;
    private final ConsensusLog.Listener listener;
    private final PendingProposals proposals;
    private final Consumer<List<Voter>> voters;
    private final Object delivery = new Object();
    private volatile Supplier<Optional<Long>> ledTerm = Optional::empty;
    private volatile ClusterState state = ClusterState.initial();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private volatile boolean leading;
    private volatile boolean closing;
    private volatile boolean hasSnapshot;
    /** Where Ratis puts the snapshot of a leader together. */
    private volatile Path incoming;

    private volatile Optional<String> leader = Optional.empty();

    /** @param voters told who votes, whenever the log says it */
    SlotMapStateMachine(
            Watermark watermark,
            ConsensusLog.Listener listener,
            PendingProposals proposals,
            Consumer<List<Voter>> voters) {
        this.voters = voters;
        this.watermark = watermark;
        this.listener = listener;
        this.proposals = proposals;
    }

    /** Where to read the term that this server leads now: the server that runs this machine exists only after it. */
    void readTermFrom(Supplier<Optional<Long>> source) {
        ledTerm = source;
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

    // --- life ----------------------------------------------------------------------------------------------------

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        incoming = raftStorage.getStorageDir().getTmpDir().toPath();
        getLifeCycle().startAndTransition(() -> {
            storage.init(raftStorage);
            if (loadSnapshot()) {
                listener.stateReplaced(state);
            }
        });
    }

    /** A leader's snapshot has come whole, and is about to take the place of this one's snapshots and log. */
    @Override
    public void pause() {
        try {
            Fsync.tree(incoming);
        } catch (IOException e) {
            failure.complete(e);
            throw new UncheckedIOException(e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** The leader has replaced the snapshot of a follower that was away for too long. */
    @Override
    public void reinitialize() throws IOException {
        if (loadSnapshot()) {
            synchronized (delivery) {
                listener.stateReplaced(state);
            }
        }
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    /** Whether there was one. */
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
     * A leader asks before each entry and heartbeat that it sends, and a storage without a snapshot lists its directory each time. Only a
     * follower can find one there that this machine does not know.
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

    /** Called on the leader just before a record enters the log: from here on its outcome may be unknown. */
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
        synchronized (delivery) {
            listener.applied(entry.getIndex(), record, outcome);
        }
        proposals.applied(transaction.getClientRequest(), outcome);
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    private SlotMapRecord recordOf(LogEntryProto entry) {
        try {
            return RecordCodec.decode(
                    entry.getStateMachineLogEntry().getLogData().toByteArray());
        } catch (LaterReleaseException e) {
            // Ratis then closes this server, and says no reason.
            failure.complete(e);
            throw e;
        }
    }

    /** Called when such an entry is applied. While a change is under way, both groups have a say; what comes of it is told next. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        if (configuration.getOldPeersCount() == 0) {
            voters.accept(configuration.getPeersList().stream()
                    .map(peer -> new Voter(peer.getId().toStringUtf8(), peer.getAddress()))
                    .toList());
        }
    }

    // --- failure -------------------------------------------------------------------------------------------------

    /** Completes with the cause when Ratis gave the log, or the whole server, up. */
    CompletableFuture<Throwable> failure() {
        return failure;
    }

    /** From the first failure to write on, Ratis refuses every entry, and yet leads on. */
    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
        failure.complete(cause);
    }

    /** Also called when this server is closed. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        if (!closing) {
            failure.complete(new LogClosedException());
        }
    }

    /** All that is told when Ratis ends a leader's part in a group that has gone on without it. */
    @Override
    public void close() throws IOException {
        notifyServerShutdown(RoleInfoProto.getDefaultInstance(), false);
        super.close();
    }

    /** Its server is about to be closed, which is no failure. */
    void closing() {
        closing = true;
    }

    // --- leadership ----------------------------------------------------------------------------------------------

    /** Called on the updater thread when the first entry of the new term was applied, so all earlier ones are. */
    @Override
    public void notifyLeaderReady() {
        synchronized (delivery) {
            // The leadership may be lost again by the time the first entry of its term is applied.
            ledTerm.get().ifPresent(term -> {
                leading = true;
                listener.leadershipGained(term, state);
            });
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
        synchronized (delivery) {
            if (leading) {
                leading = false;
                listener.leadershipLost(leader);
            }
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
        if (!closing && member.getPeerId().equals(newLeader)) {
            requireElected();
        }
        synchronized (delivery) {
            leader = Optional.ofNullable(newLeader).map(name -> Voter.idOf(name.toString()));
            if (leading && !member.getPeerId().equals(newLeader)) {
                leading = false;
                listener.leadershipLost(leader);
            }
        }
    }

    /** Before the first entry of a term: another one may have won it, and write other entries under the same numbers. */
    private void requireElected() {
        try {
            if (!OwnVote.isCast(getServer().join().getDivision(getGroupId()))) {
                LogClosedException closed = new LogClosedException(
                        "it was held up during an election, and would have led a term that it has not won; start it again");
                failure.complete(closed);
                throw new IllegalStateException(closed);
            }
        } catch (IOException e) {
            failure.complete(e);
            throw new UncheckedIOException(e);
        }
    }
}
