package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership to the follower that responded most recently, so that a planned stop does not cost an
 * election timeout. The successor must have the whole log. An attempt therefore fails if a record is committed in the
 * meantime, and is then retried. Stateless; methods block.
 */
final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);
    private static final long ATTEMPT_MILLIS = 500;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** A follower that has not responded for this long is not chosen as the successor. */
    private static final long MAX_SILENCE_MILLIS = 1_000;

    private final RaftServer server;
    private final RaftGroupId group;
    private final ClientId client = ClientId.randomId();
    private long call;

    private LeadershipTransfer(RaftServer server, RaftGroupId group) {
        this.server = server;
        this.group = group;
    }

    /**
     * Transfers the leadership and returns the new leader. Returns empty if this server is not the leader, no follower
     * is eligible, or the transfer times out.
     */
    static Optional<String> run(RaftServer server, RaftGroupId group) {
        return run(server, group, id -> true);
    }

    /** Transfers the leadership to a follower whose ID is eligible. */
    static Optional<String> run(RaftServer server, RaftGroupId group, Predicate<String> eligible) {
        return new LeadershipTransfer(server, group).transfer(eligible);
    }

    /** Returns whether this leader and the followers that responded recently form a quorum. */
    static boolean hasQuorum(RaftServer server, RaftGroupId group) {
        List<ServerRpcProto> followers = followers(server, group);
        long responding =
                1 + followers.stream().filter(LeadershipTransfer::isResponding).count();
        return 2 * responding > 1 + followers.size();
    }

    /** Returns whether this server is the leader and the given follower has responded recently. */
    static boolean isFollowerResponding(RaftServer server, RaftGroupId group, String other) {
        return followers(server, group).stream()
                .filter(LeadershipTransfer::isResponding)
                .anyMatch(follower -> idOf(follower).equals(other));
    }

    private static String idOf(ServerRpcProto follower) {
        return Voter.idOf(follower.getId().getId().toStringUtf8());
    }

    /** Returns the followers of this server. The list is empty unless this server is the leader. */
    static List<ServerRpcProto> followers(RaftServer server, RaftGroupId group) {
        try {
            return server.getDivision(group)
                    .getInfo()
                    .getRoleInfoProto()
                    .getLeaderInfo()
                    .getFollowerInfoList();
        } catch (IOException e) {
            throw new UncheckedIOException("the Raft server cannot find its group " + group, e);
        }
    }

    /** Steps down without a successor. Ratis itself checks for a quorum only when it is idle. */
    static void stepDown(RaftServer server, RaftGroupId group) {
        LeadershipTransfer self = new LeadershipTransfer(server, group);
        try {
            // Ratis reports the completion through notifyNotLeader.
            var _ = server.transferLeadershipAsync(self.request(null));
        } catch (IOException e) {
            LOG.warn("{} could not step down as leader.", server.getId(), e);
        }
    }

    private Optional<String> transfer(Predicate<String> eligible) {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        try {
            if (target(eligible).isEmpty()) {
                return Optional.empty();
            }
            Optional<String> next = Optional.empty();
            while (next.isEmpty() && System.nanoTime() - deadline < 0) {
                Optional<RaftPeerId> target = target(eligible);
                next = (target.isPresent() && attempt(target.get()) ? target : otherLeader())
                        .map(name -> Voter.idOf(name.toString()));
                if (next.isEmpty()) {
                    // Poll, because there is no notification when the successor has caught up or has been elected.
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
            next.ifPresent(id -> LOG.info("{} transferred the leadership to {}.", server.getId(), id));
            return next;
        } catch (IOException e) {
            LOG.warn(
                    "{} could not transfer the leadership; the other coordinators will elect a leader.",
                    server.getId(),
                    e);
            return Optional.empty();
        }
    }

    /**
     * Returns the current leader if it is another server. On a busy machine, an election can finish after the attempt
     * that triggered it, and a server other than the chosen one may win.
     */
    private Optional<RaftPeerId> otherLeader() throws IOException {
        return Optional.ofNullable(server.getDivision(group).getInfo().getLeaderId())
                .filter(leader -> !leader.equals(server.getId()));
    }

    private boolean attempt(RaftPeerId target) throws IOException {
        RaftClientReply reply = server.transferLeadership(request(target));
        if (!reply.isSuccess()) {
            LOG.debug("The leadership transfer to {} failed", target, reply.getException());
        }
        return reply.isSuccess();
    }

    /** Builds a transfer request. A null target means stepping down without a successor. */
    private TransferLeadershipRequest request(RaftPeerId target) {
        return new TransferLeadershipRequest(client, server.getId(), group, ++call, target, ATTEMPT_MILLIS);
    }

    private static boolean isResponding(ServerRpcProto follower) {
        return follower.getLastRpcElapsedTimeMs() < MAX_SILENCE_MILLIS;
    }

    /** Chooses the follower to transfer the leadership to. Returns empty if this server is not the leader. */
    private Optional<RaftPeerId> target(Predicate<String> eligible) throws IOException {
        RoleInfoProto role = server.getDivision(group).getInfo().getRoleInfoProto();
        return role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(LeadershipTransfer::isResponding)
                .filter(follower -> eligible.test(idOf(follower)))
                .min(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId()));
    }
}
