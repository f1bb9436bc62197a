package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.coordinator.consensus.workaround.PeerRequests;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader's process is down. Ratis alone would notice that only after one to two
 * election timeouts.
 *
 * <p>A follower keeps an idle connection to the leader. If the leader's side closes the connection and refuses a new
 * one, no process listens there any more. The remaining voter with the longest uptime then starts an election. The
 * other voters wait for their election timeouts, because they would split the vote.
 *
 * <p>A leader that hangs or is partitioned closes no connection, so all voters rely on their timeouts in that case. A
 * false alarm costs only one election. Runs on one dedicated thread.
 */
final class LeaderWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);
    private static final long POLL_MILLIS = 50;
    /**
     * The poll interval on the leader, and on a follower with an open connection. An open connection signals its own
     * closing.
     */
    private static final long IDLE_POLL_MILLIS = 250;

    /** The poll interval while this coordinator is the only voter. */
    private static final long SINGLE_VOTER_POLL_MILLIS = 2000;

    private final GroupMembers members;
    private final PeerRequests requests;
    private final String self;
    private final Supplier<Optional<String>> leader;
    private final LeaderContact contact;
    private final Optional<SslContext> tls;
    private final ScheduledExecutorService thread;

    private volatile Supplier<List<String>> oldestFirst = () -> ids().toList();
    /** The connection to the leader. Accessed only by the watch thread. */
    private Optional<Link> link = Optional.empty();

    private long pollMillis = POLL_MILLIS;

    /** An idle gRPC connection to the leader. */
    private static final class Link {
        final RaftPeer peer;
        final ManagedChannel channel;
        boolean wasOpen;

        Link(RaftPeer peer, Optional<SslContext> tls) {
            this.peer = peer;
            // Ignore any proxy that the environment configures.
            NettyChannelBuilder builder =
                    NettyChannelBuilder.forTarget(peer.getAddress()).proxyDetector(target -> null);
            this.channel = tls.map(builder::sslContext)
                    .orElseGet(builder::usePlaintext)
                    .build();
        }

        /** Calls the callback, on any thread, whenever the connection opens or closes. */
        void onChange(Runnable changed) {
            ConnectivityState state = channel.getState(false);
            if (state != ConnectivityState.SHUTDOWN) {
                channel.notifyWhenStateChanged(state, () -> {
                    onChange(changed);
                    changed.run();
                });
            }
        }

        /**
         * Returns whether the connection was open before, has closed, and cannot be reopened. Also triggers a
         * connection attempt if the connection is not open.
         */
        boolean checkRefused() {
            ConnectivityState state = channel.getState(true);
            wasOpen |= state == ConnectivityState.READY;
            return wasOpen && state == ConnectivityState.TRANSIENT_FAILURE;
        }
    }

    /**
     * Creates the watch without starting it.
     *
     * @param leader supplies the ID of the leader; empty if no leader is known
     * @param contact updated at each poll with whether there is a leader
     * @param identity the certificates with which coordinators authenticate each other
     */
    LeaderWatch(
            GroupMembers members,
            PeerRequests requests,
            Supplier<Optional<String>> leader,
            LeaderContact contact,
            Optional<ClusterIdentity> identity) {
        this.tls = identity.map(own -> GrpcUtil.buildSslContextForClient(RatisProperties.tls(own)));
        this.members = members;
        this.requests = requests;
        this.self = GroupMembers.idOf(members.selfId());
        this.leader = leader;
        this.contact = contact;
        ThreadFactory named = Thread.ofPlatform()
                .daemon()
                .name("leader-watch-" + members.selfId())
                .factory();
        // Discard late tasks: a connection still reports its closing after the watch has been closed.
        this.thread = new ScheduledThreadPoolExecutor(1, named, new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Sets the order in which voters start an election. The voter with the longest uptime is the fastest. The default
     * order is by ID.
     */
    void setElectionOrder(Supplier<List<String>> order) {
        oldestFirst = order;
    }

    void start() {
        schedulePoll(POLL_MILLIS);
    }

    private void schedulePoll(long millis) {
        // The task never throws, and ends when the executor shuts down.
        var _ = thread.schedule(
                () -> {
                    poll();
                    schedulePoll(pollMillis);
                },
                millis,
                TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            // Ratis notifies the state machine of a new leader, but never of a missing leader, so poll for that.
            contact.update(members.division().getInfo().getLeaderId() != null, System.nanoTime());
            Optional<String> known = leader.get();
            boolean leads = known.equals(Optional.of(self));
            connectTo(leads ? Optional.empty() : known);
            pollMillis = nextPollMillis(leads);
            if (link.filter(Link::checkRefused).isPresent()) {
                RaftPeer failedLeader = link.get().peer;
                disconnect();
                if (isNextAfter(failedLeader)) {
                    LOG.info("Leader {} is down; {} is starting an election.", failedLeader.getId(), members.selfId());
                    startElection(failedLeader.getId());
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot check the connection to the leader", e);
        }
    }

    private long nextPollMillis(boolean leads) {
        if (leads) {
            return members.current().size() == 1 ? SINGLE_VOTER_POLL_MILLIS : IDLE_POLL_MILLIS;
        }
        return link.filter(each -> each.wasOpen).isPresent() ? IDLE_POLL_MILLIS : POLL_MILLIS;
    }

    private void connectTo(Optional<String> leaderId) {
        if (link.map(each -> id(each.peer)).equals(leaderId)) {
            return;
        }
        disconnect();
        link = members.current().stream()
                .filter(voter -> leaderId.equals(Optional.of(id(voter))))
                .findFirst()
                .map(peer -> new Link(peer, tls));
        link.ifPresent(fresh -> fresh.onChange(() -> thread.execute(this::poll)));
    }

    private void disconnect() {
        link.ifPresent(each -> each.channel.shutdownNow());
        link = Optional.empty();
    }

    /**
     * Returns whether this coordinator should start the election. Returns false if its order lacks another voter,
     * because that voter may consider itself first.
     */
    private boolean isNextAfter(RaftPeer failedLeader) {
        List<String> remaining =
                ids().filter(id -> !id.equals(id(failedLeader))).toList();
        List<String> order =
                oldestFirst.get().stream().filter(remaining::contains).toList();
        return order.containsAll(remaining) && order.indexOf(self) == 0;
    }

    private Stream<String> ids() {
        return members.current().stream().map(LeaderWatch::id).sorted();
    }

    private static String id(RaftPeer voter) {
        return GroupMembers.idOf(voter.getId());
    }

    /**
     * Starts an election with the request that a leader sends to its successor in a leadership transfer. Ratis refuses
     * the request if the current term is higher than that of the last entry.
     */
    private void startElection(RaftPeerId failedLeader) throws IOException {
        TermIndex last = members.division().getRaftLog().getLastEntryTermIndex();
        requests.startElection(StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(members.header(failedLeader, members.selfId()))
                .setLeaderLastEntry(last.toProto())
                .build());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (thread.awaitTermination(1, TimeUnit.SECONDS)) {
                disconnect();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
