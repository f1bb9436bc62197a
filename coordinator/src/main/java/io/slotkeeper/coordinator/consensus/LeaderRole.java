package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the followers of this process's Raft server while it leads, and gives that role up. Thread-safe. */
final class LeaderRole {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);
    private static final long TRANSFER_ATTEMPT_MILLIS = 500;
    private static final long TRANSFER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** A follower that has not responded for this long is not chosen as the successor. */
    private static final long MAX_SILENCE_MILLIS = 1_000;

    private final RaftServer server;
    private final Supplier<RaftServer.Division> division;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    LeaderRole(RaftServer server, Supplier<RaftServer.Division> division) {
        this.server = server;
        this.division = division;
    }

    /** Returns whether this leader and the followers that responded recently form a quorum. */
    boolean hasQuorum() {
        List<ServerRpcProto> followers = followers().toList();
        long responding =
                1 + followers.stream().filter(LeaderRole::isResponding).count();
        return 2 * responding > 1 + followers.size();
    }

    /** Returns the eligible follower that responded most recently. Returns empty if none responds, or if this server is not the leader. */
    Optional<RaftPeerId> respondingFollower(Predicate<String> eligible) {
        return followers()
                .filter(follower -> isResponding(follower) && eligible.test(GroupMembers.idOf(nameOf(follower))))
                .min(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(LeaderRole::nameOf);
    }

    /** Returns the peers that this leader replicates to. */
    Stream<RaftPeerId> followerNames() {
        return followers().map(LeaderRole::nameOf);
    }

    private Stream<ServerRpcProto> followers() {
        return division.get().getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream();
    }

    private static RaftPeerId nameOf(ServerRpcProto follower) {
        return RaftPeerId.valueOf(follower.getId().getId());
    }

    private static boolean isResponding(ServerRpcProto follower) {
        return follower.getLastRpcElapsedTimeMs() < MAX_SILENCE_MILLIS;
    }

    /** Steps down without a successor. Ratis itself checks for a quorum only when it is idle. */
    void stepDown() {
        try {
            // Ratis reports the completion through notifyNotLeader.
            var _ = server.transferLeadershipAsync(transferRequest(null));
        } catch (IOException e) {
            LOG.warn("{} could not step down as leader.", server.getId(), e);
        }
    }

    /**
     * Transfers the leadership to a responding follower, so that a planned stop does not cost an election timeout. The successor must have the
     * whole log. An attempt therefore fails if a record is committed in the meantime, and is then retried. Blocks.
     *
     * @return the new leader; empty if this server is not the leader, no follower is eligible, or the transfer times out
     */
    Optional<String> transferLeadership(Predicate<String> eligible) {
        long deadline = System.nanoTime() + TRANSFER_TIMEOUT_NANOS;
        try {
            if (respondingFollower(eligible).isEmpty()) {
                return Optional.empty();
            }
            Optional<String> next = Optional.empty();
            while (next.isEmpty() && System.nanoTime() - deadline < 0) {
                Optional<RaftPeerId> target = respondingFollower(eligible);
                next = (target.isPresent() && attempt(target.get()) ? target : otherLeader()).map(GroupMembers::idOf);
                if (next.isEmpty()) {
                    // Poll, because there is no notification when the successor has caught up or has been elected.
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
            next.ifPresent(id -> LOG.info("{} transferred the leadership to {}.", server.getId(), id));
            return next;
        } catch (IOException | IllegalStateException e) {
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
    private Optional<RaftPeerId> otherLeader() {
        return Optional.ofNullable(division.get().getInfo().getLeaderId())
                .filter(leader -> !leader.equals(server.getId()));
    }

    private boolean attempt(RaftPeerId target) throws IOException {
        RaftClientReply reply = server.transferLeadership(transferRequest(target));
        if (!reply.isSuccess()) {
            LOG.debug("The leadership transfer to {} failed", target, reply.getException());
        }
        return reply.isSuccess();
    }

    /** Builds a transfer request. A null target means stepping down without a successor. */
    private TransferLeadershipRequest transferRequest(RaftPeerId target) {
        return new TransferLeadershipRequest(
                client,
                server.getId(),
                division.get().getGroup().getGroupId(),
                calls.incrementAndGet(),
                target,
                TRANSFER_ATTEMPT_MILLIS);
    }
}
