package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.Blocking;
import io.slotkeeper.coordinator.consensus.SlotMapStateMachine.LogClosedException;
import io.slotkeeper.coordinator.consensus.workaround.PauseMonitor;
import io.slotkeeper.coordinator.consensus.workaround.PeerRequests;
import io.slotkeeper.coordinator.consensus.workaround.ServerThreads;
import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements the consensus log with Apache Ratis, for a single coordinator as well as for a group. */
public final class RatisConsensusLog implements ConsensusLog {
    private static final Logger LOG = LoggerFactory.getLogger(RatisConsensusLog.class);

    /** How long closing waits for unfinished calls from peers before it interrupts them. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final RaftServer server;
    private final ServerThreads threads;
    private final RaftPeerId self;
    private final RaftGroupId group;
    private final SlotMapStateMachine machine;
    private final CompletableFuture<Throwable> failure;
    private final PendingProposals proposals;
    private final DataDirectory directory;
    private final GroupMembers members;
    private final VoterConnections voters;
    private final LeaderWatch leaderWatch;
    private final Thread diskWatch;
    private final PauseMonitor pauseMonitor = new PauseMonitor();
    private final LeaderContact contact = new LeaderContact();
    /** The leader's commit index at the first contact; -1 until then. */
    private volatile long catchUpIndex = -1;
    /** Saved at startup, because a closed server no longer provides it. */
    private volatile Optional<DivisionInfo> divisionInfo = Optional.empty();

    private RatisConsensusLog(
            ConsensusOptions options, DataDirectory directory, Consumer<ControlEvent> listener, ConsensusTuning tuning)
            throws IOException {
        this.directory = directory;
        this.self = RaftPeerId.valueOf(directory.self().name());
        this.group = RaftGroupId.valueOf(options.groupId(directory.group()));
        this.proposals = new PendingProposals(tuning.proposeTimeoutMillis());
        this.machine = new SlotMapStateMachine(directory.watermark(), listener, proposals, this::votersChanged);
        this.failure = machine.failure()
                .whenComplete((cause, none) -> directory.diskReserve().release());
        List<Voter> known = directory.initialVoters();
        pauseMonitor.setVoterCount(known.size());
        PeerRequests requests = new PeerRequests();
        this.threads = new ServerThreads("raft-" + self);
        this.server = RaftServer.newBuilder()
                .setServerId(self)
                .setThreadGroup(threads)
                .setGroup(GroupMembers.initial(group, known))
                .setStateMachine(machine)
                .setOption(directory.isNew() ? StartupOption.FORMAT : StartupOption.RECOVER)
                .setProperties(RatisProperties.of(options, directory.storage(), known.size() == 1, tuning))
                .setParameters(RatisProperties.connections(options.identity(), requests))
                .build();
        requests.deliverTo(server.getDivision(group));
        machine.readTermFrom(this::leaderTerm);
        this.members = new GroupMembers(server, group, directory.self());
        this.voters = new VoterConnections(members, server.getServerRpc(), () -> !isLeader() && leader().isPresent());
        this.leaderWatch = new LeaderWatch(members, requests, this::leader, contact, options.identity());
        this.diskWatch = Thread.ofPlatform()
                .daemon()
                .name("disk-watch")
                .unstarted(() -> directory.diskReserve().watch(directory.voteFile(), machine.failure()::complete));
    }

    /** Returns the term in which this server is the leader, or empty if it is not the leader. */
    private Optional<Long> leaderTerm() {
        DivisionInfo info = members.division().getInfo();
        long term = info.getCurrentTerm();
        return info.isLeader() && info.getCurrentTerm() == term ? Optional.of(term) : Optional.empty();
    }

    /**
     * Opens or creates the log and starts participating in the group. Returns immediately, and does the work on a
     * dedicated thread.
     *
     * @param listener receives applied records, replaced states and changes of the leadership. Called in log order, from one thread at a
     *     time and never on the event loop; must not block
     * @return a future that completes on that thread. Fails with {@link DataDirectoryException} if the data directory
     *     is damaged, locked, inaccessible or owned by another coordinator; with the admission's exception if admission
     *     is refused; and with {@link UncheckedIOException} if the port cannot be bound
     */
    public static Future<ConsensusLog> start(
            ConsensusOptions options, Admission admission, Consumer<ControlEvent> listener) {
        return Blocking.call(
                "open-log-" + options.id(), () -> open(options, admission, listener, ConsensusTuning.DEFAULT));
    }

    /** Like {@link #start}, but runs on the calling thread. */
    static RatisConsensusLog open(
            ConsensusOptions options, Admission admission, Consumer<ControlEvent> listener, ConsensusTuning tuning) {
        DataDirectory directory = DataDirectory.open(options, admission);
        RatisConsensusLog log = null;
        try {
            requireFreePort(options);
            log = new RatisConsensusLog(options, directory, listener, tuning);
            log.server.start();
            log.pauseMonitor.onServerStarted(log.server);
            log.divisionInfo = Optional.of(log.server.getDivision(log.group).getInfo());
            log.voters.start();
            log.leaderWatch.start();
            log.diskWatch.start();
            return log;
        } catch (IOException e) {
            throw notStarted(options, e);
        } catch (CompletionException e) {
            throw notStarted(options, new IOException(e.getCause()));
        } finally {
            if (log == null) {
                directory.close();
            } else if (!log.server.getLifeCycleState().isRunning()) {
                log.close();
            }
        }
    }

    /** Checks the port in advance, because Ratis exits the whole process if it cannot bind its port. */
    private static void requireFreePort(ConsensusOptions options) throws IOException {
        // Do not use a listening socket: a child process that is just starting would inherit it and briefly hold the
        // port.
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(options.host(), options.port()));
        }
    }

    private static UncheckedIOException notStarted(ConsensusOptions options, IOException cause) {
        return new UncheckedIOException(
                "cannot start the consensus log of " + options.id() + " on " + options.host() + ":" + options.port()
                        + " (" + cause.getMessage() + "); if the port is taken, choose another with --raft-port",
                cause);
    }

    @Override
    public CompletionStage<ApplyOutcome> propose(SlotMapRecord record) {
        return proposals.propose(server, group, record, this::leader);
    }

    @Override
    public ClusterState state() {
        return machine.state();
    }

    @Override
    public boolean isLeader() {
        return machine.leading();
    }

    @Override
    public long term() {
        return members.division().getInfo().getCurrentTerm();
    }

    @Override
    public Optional<String> leader() {
        return machine.leader();
    }

    @Override
    public boolean hasCaughtUp() {
        RaftServer.Division division = members.division();
        if (catchUpIndex < 0) {
            String leaderId = leader().orElse("");
            division.getCommitInfos().stream()
                    .filter(info ->
                            Voter.idOf(info.getServer().getId().toStringUtf8()).equals(leaderId))
                    .findFirst()
                    .ifPresent(info -> catchUpIndex = info.getCommitIndex());
        }
        long applied = division.getInfo().getLastAppliedIndex();
        return isLeader() || (catchUpIndex >= 0 && catchUpIndex <= applied);
    }

    @Override
    public long lastIndex() {
        return members.division().getRaftLog().getNextIndex() - 1;
    }

    @Override
    public long appliedIndex() {
        return members.division().getInfo().getLastAppliedIndex();
    }

    @Override
    public void removeVoter(String id) {
        members.removeVoter(id);
    }

    @Override
    public void addVoter(Voter voter) {
        members.addVoter(voter);
    }

    @Override
    public boolean isJoining() {
        return directory.isJoining();
    }

    @Override
    public void markJoined() {
        directory.setState(GroupManifest.State.SETTLED);
        // The configuration entry may have been applied before the state changed.
        votersChanged(voters());
    }

    @Override
    public void markRemoved() {
        directory.setState(GroupManifest.State.DISMISSED);
    }

    private void votersChanged(List<Voter> newVoters) {
        pauseMonitor.setVoterCount(newVoters.size());
        try {
            directory.votersChanged(newVoters);
        } catch (UncheckedIOException e) {
            LOG.warn("{} could not save the list of voters: {}", self, e.getMessage());
        }
    }

    @Override
    public Voter self() {
        return directory.self();
    }

    @Override
    public String group() {
        return directory.group();
    }

    @Override
    public List<Voter> voters() {
        return members.voters();
    }

    @Override
    public boolean isFollowerResponding(String id) {
        return members.leader().respondingFollower(id::equals).isPresent();
    }

    @Override
    public Optional<String> transferLeadership() {
        return members.leader().transferLeadership(_ -> true);
    }

    @Override
    public Optional<String> transferLeadershipTo(String id) {
        return members.leader().transferLeadership(id::equals);
    }

    @Override
    public CompletionStage<String> failed() {
        return failure.thenApply(
                cause -> (cause instanceof LaterReleaseException || cause instanceof LogClosedException)
                        ? cause.getMessage()
                        : "its Raft log in " + directory.storage() + " cannot be written any more ("
                                + rootOf(cause).getMessage()
                                + "), so it can neither vote nor commit. Free up space or repair the disk,"
                                + " then start it again; the other coordinators continue without it if they have a quorum");
    }

    private static Throwable rootOf(Throwable failure) {
        return failure.getCause() == null ? failure : rootOf(failure.getCause());
    }

    @Override
    public void preferAsLeader(Supplier<List<String>> oldestFirst) {
        leaderWatch.setElectionOrder(oldestFirst);
    }

    @Override
    public void watchLeaderContact(Consumer<Boolean> listener) {
        contact.setListener(listener);
    }

    @Override
    public boolean isIsolated() {
        return machine.leading() && !members.leader().hasQuorum();
    }

    @Override
    public void stepDown() {
        members.leader().stepDown();
    }

    @Override
    public void reconnect(String id) {
        if (!isFollowerResponding(id)) {
            voters.reconnect(id);
        }
    }

    @Override
    public void close() {
        machine.closing();
        threads.closing();
        voters.close();
        leaderWatch.close();
        diskWatch.interrupt();
        pauseMonitor.close();
        try {
            closeServer();
            divisionInfo.ifPresent(
                    last -> directory.voteFile().restoreIfEmptied(last.getCurrentTerm(), self.toString()));
        } finally {
            proposals.close();
            directory.close();
        }
    }

    /**
     * Closes the server, which closes the log first and the connections second. gRPC waits forever for a peer that
     * started a call at the moment of the shutdown, so the closing thread is interrupted after a timeout.
     */
    private void closeServer() {
        FutureTask<Void> closed = new FutureTask<>(() -> {
            server.close();
            return null;
        });
        Thread closing = Thread.ofPlatform().name("close-" + self).start(closed);
        try {
            while (!closing.join(CLOSE_TIMEOUT)) {
                closing.interrupt();
            }
            closed.get();
        } catch (InterruptedException e) {
            closing.interrupt();
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot close the consensus log of " + self, e.getCause());
        }
    }
}
