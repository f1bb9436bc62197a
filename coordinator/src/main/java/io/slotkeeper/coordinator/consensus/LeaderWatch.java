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
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands for election as soon as the leader's process is gone. By its silence alone, Ratis notices that only after one to two election
 * timeouts.
 *
 * <p>A follower keeps an idle connection to the leader. When the other side closes it and refuses a new one, nobody listens there any more. The
 * oldest of the remaining voters stands then; the others would split the votes, and stand by their timeouts only. So does everybody when
 * the leader hangs or is cut off, which closes nothing. To be wrong costs an election and nothing else. Has one thread.
 */
final class LeaderWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);
    private static final long EVERY_MILLIS = 50;
    /** While this one leads, or has a connection, which tells of its end by itself. */
    private static final long AT_REST_MILLIS = 250;

    /** While nobody else votes. */
    private static final long ALONE_MILLIS = 2000;

    private final RaftServer server;
    private final PeerRequests requests;
    private final RaftGroupId group;
    private final String self;
    private final Supplier<List<RaftPeer>> voters;
    private final Supplier<Optional<String>> leader;
    private final GroupContact contact;
    private final Optional<SslContext> tls;
    private final ScheduledExecutorService thread;

    private volatile Supplier<List<String>> oldestFirst = () -> ids().toList();
    /** The connection to the leader, of this thread only. */
    private Optional<Link> link = Optional.empty();

    private long pauseMillis = EVERY_MILLIS;

    /** An idle connection. */
    private static final class Link {
        final RaftPeer peer;
        final ManagedChannel channel;
        boolean wasOpen;

        Link(RaftPeer peer, Optional<SslContext> tls) {
            this.peer = peer;
            // Without the proxy that the surroundings may name.
            NettyChannelBuilder builder =
                    NettyChannelBuilder.forTarget(peer.getAddress()).proxyDetector(target -> null);
            this.channel = tls.map(builder::sslContext)
                    .orElseGet(builder::usePlaintext)
                    .build();
        }

        /** Calls back, on any thread, whenever the connection opens or ends. */
        void onChange(Runnable changed) {
            ConnectivityState state = channel.getState(false);
            if (state != ConnectivityState.SHUTDOWN) {
                channel.notifyWhenStateChanged(state, () -> {
                    onChange(changed);
                    changed.run();
                });
            }
        }

        /** Whether it was open once, was closed, and cannot be opened again. Connects when it is not open. */
        boolean isRefused() {
            ConnectivityState state = channel.getState(true);
            wasOpen |= state == ConnectivityState.READY;
            return wasOpen && state == ConnectivityState.TRANSIENT_FAILURE;
        }
    }

    /**
     * Watches nobody yet.
     *
     * @param leader the id of the one that leads; empty when none is known
     * @param contact is told at each look whether anybody leads
     * @param identity by which coordinators know each other
     */
    LeaderWatch(
            RaftServer server,
            PeerRequests requests,
            RaftGroupId group,
            Supplier<List<RaftPeer>> voters,
            Supplier<Optional<String>> leader,
            GroupContact contact,
            Optional<ClusterIdentity> identity) {
        this.tls = identity.map(own -> GrpcUtil.buildSslContextForClient(RatisProperties.tls(own)));
        this.server = server;
        this.requests = requests;
        this.self = Voter.idOf(server.getId().toString());
        this.group = group;
        this.voters = voters;
        this.leader = leader;
        this.contact = contact;
        ThreadFactory named = task -> {
            Thread daemon = new Thread(task, "leader-watch-" + server.getId());
            daemon.setDaemon(true);
            return daemon;
        };
        // A connection tells of its end also when the watch is closed.
        this.thread = new ScheduledThreadPoolExecutor(1, named, new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Names who stands first: the one that has run for the longest is the quickest. Before, the ids decide. */
    void prefer(Supplier<List<String>> order) {
        oldestFirst = order;
    }

    void open() {
        lookIn(EVERY_MILLIS);
    }

    private void lookIn(long millis) {
        // Ends with the thread; nothing is thrown.
        var unused = thread.schedule(
                () -> {
                    look();
                    lookIn(pauseMillis);
                },
                millis,
                TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            // Ratis tells its state machine of a new leader, and never that there is none.
            contact.look(server.getDivision(group).getInfo().getLeaderId() != null, System.nanoTime());
            Optional<String> known = leader.get();
            boolean leads = known.equals(Optional.of(self));
            follow(leads ? Optional.empty() : known);
            pauseMillis = nextPauseMillis(leads);
            if (link.filter(Link::isRefused).isPresent()) {
                RaftPeer gone = link.get().peer;
                drop();
                if (isNextAfter(gone)) {
                    LOG.info("The leader {} is gone: {} stands for election.", gone.getId(), server.getId());
                    stand(gone.getId());
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("The leader could not be watched", e);
        }
    }

    private long nextPauseMillis(boolean leads) {
        if (leads) {
            return voters.get().size() == 1 ? ALONE_MILLIS : AT_REST_MILLIS;
        }
        return link.filter(each -> each.wasOpen).isPresent() ? AT_REST_MILLIS : EVERY_MILLIS;
    }

    private void follow(Optional<String> wanted) {
        if (link.map(each -> id(each.peer)).equals(wanted)) {
            return;
        }
        drop();
        link = voters.get().stream()
                .filter(voter -> wanted.equals(Optional.of(id(voter))))
                .findFirst()
                .map(peer -> new Link(peer, tls));
        link.ifPresent(fresh -> fresh.onChange(() -> thread.execute(this::look)));
    }

    private void drop() {
        link.ifPresent(each -> each.channel.shutdownNow());
        link = Optional.empty();
    }

    /** Not when this one misses another voter in the order: that one may see itself first. */
    private boolean isNextAfter(RaftPeer gone) {
        List<String> left = ids().filter(id -> !id.equals(id(gone))).toList();
        List<String> order = oldestFirst.get().stream().filter(left::contains).toList();
        return order.containsAll(left) && order.indexOf(self) == 0;
    }

    private Stream<String> ids() {
        return voters.get().stream().map(LeaderWatch::id).sorted();
    }

    private static String id(RaftPeer voter) {
        return Voter.idOf(voter.getId().toString());
    }

    /** What a leader asks of its heir when it hands over. Refused in a newer term than that of the last entry. */
    private void stand(RaftPeerId gone) throws IOException {
        TermIndex last = server.getDivision(group).getRaftLog().getLastEntryTermIndex();
        requests.startElection(StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(gone.toByteString())
                        .setReplyId(server.getId().toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .setLeaderLastEntry(last.toProto())
                .build());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (thread.awaitTermination(1, TimeUnit.SECONDS)) {
                drop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
