package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.Blocking;
import java.io.IOException;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a follower's connections to the other voters open, so that an election is fast when the leader dies. Ratis
 * would open them only with the first vote request, which takes half a second the first time in a process. Also, gRPC
 * increases its reconnect backoff while a peer is unreachable.
 *
 * <p>Every follower periodically requests a pre-vote from every other voter, posing as a candidate with an empty log.
 * No voter grants that request, and it changes no state. A leader has its own connections. Runs on one dedicated
 * thread.
 */
final class VoterConnections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterConnections.class);
    private static final long INTERVAL_MILLIS = 2000;
    /**
     * The number of consecutive timeouts after which a connection is replaced. One slow response means a busy peer, but
     * repeated timeouts may mean that its host is down.
     */
    private static final int MAX_TIMEOUTS = 3;

    private final GroupMembers members;
    private final RaftServerRpc rpc;
    private final BooleanSupplier following;
    private final ScheduledExecutorService thread;
    /** The number of consecutive timeouts per peer. Accessed only by the keep-alive thread. */
    private final Map<RaftPeerId, Integer> timeouts = new HashMap<>();

    /**
     * Creates the keep-alive without starting it.
     *
     * @param following whether another coordinator is known to be the leader
     */
    VoterConnections(GroupMembers members, RaftServerRpc rpc, BooleanSupplier following) {
        this.rpc = rpc;
        this.members = members;
        this.following = following;
        this.thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("voters-" + members.selfId()).factory());
    }

    void start() {
        // The task never throws, and ends when the executor shuts down.
        var _ = thread.scheduleWithFixedDelay(this::pingAll, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Replaces the connection to a coordinator if it is a voter. Uses a dedicated thread, because closing the old
     * connection can take a while.
     */
    void reconnect(String id) {
        members.current().stream()
                .map(RaftPeer::getId)
                .filter(name -> GroupMembers.idOf(name).equals(id))
                .findFirst()
                .ifPresent(this::replaceConnection);
    }

    private void replaceConnection(RaftPeerId peer) {
        Blocking.run(
                        "reconnect-" + peer,
                        () -> rpc.handleException(peer, new ConnectException(peer + " was unreachable"), true))
                .onFailure(e -> LOG.warn("{} could not reconnect to {}.", members.selfId(), peer, e));
    }

    private void pingAll() {
        try {
            if (following.getAsBoolean()) {
                members.current().stream()
                        .map(RaftPeer::getId)
                        .filter(peer -> !peer.equals(members.selfId()))
                        .forEach(this::ping);
            }
        } catch (RuntimeException e) {
            LOG.debug("Cannot ping the other voters", e);
        }
    }

    private void ping(RaftPeerId peer) {
        try {
            rpc.requestVote(request(peer));
            timeouts.remove(peer);
        } catch (IOException | RuntimeException e) {
            if (!isTimeout(e) || timeouts.merge(peer, 1, Integer::sum) >= MAX_TIMEOUTS) {
                timeouts.remove(peer);
                // Reset the connection, so that the next attempt reconnects without backoff.
                rpc.handleException(peer, e, following.getAsBoolean());
            }
        }
    }

    private static boolean isTimeout(Exception failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private RequestVoteRequestProto request(RaftPeerId peer) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(members.header(members.selfId(), peer))
                .setPreVote(true)
                .setCandidateTerm(0)
                .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(0).setIndex(0))
                .build();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
