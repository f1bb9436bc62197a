package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and changes the members of the Raft group and their roles, through the server of this process. Each change of the voters adds or
 * removes one coordinator through a committed configuration entry. Thread-safe.
 */
final class GroupMembers {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMembers.class);
    private static final long TRANSFER_ATTEMPT_MILLIS = 500;
    private static final long TRANSFER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** A follower that has not responded for this long is not chosen as the successor. */
    private static final long MAX_SILENCE_MILLIS = 1_000;

    private final RaftServer server;
    private final RaftGroupId group;
    private final Voter self;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicBoolean changing = new AtomicBoolean();

    /**
     * Creates the view of one group.
     *
     * @param self this coordinator with its current address
     */
    GroupMembers(RaftServer server, RaftGroupId group, Voter self) {
        this.server = server;
        this.group = group;
        this.self = self;
    }

    /**
     * Builds the initial Raft group. With an empty list, this coordinator neither votes nor starts elections until a
     * leader adds it.
     */
    static RaftGroup initial(RaftGroupId group, List<Voter> voters) {
        return RaftGroup.valueOf(group, voters.stream().map(GroupMembers::peer).toList());
    }

    private static RaftPeer peer(Voter voter) {
        return RaftPeer.newBuilder()
                .setId(voter.name())
                .setAddress(voter.address())
                .build();
    }

    /** Returns the server's part in the group. Throws {@link IllegalStateException} once the server is closed. */
    RaftServer.Division division() {
        try {
            return server.getDivision(group);
        } catch (IOException e) {
            throw failed("cannot read the Raft configuration", e);
        }
    }

    RaftPeerId selfId() {
        return server.getId();
    }

    /** Returns the header of a request within this group. */
    RaftRpcRequestProto header(RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
                .build();
    }

    /** Returns the coordinator ID in the name of a peer. */
    static String idOf(RaftPeerId name) {
        return Voter.idOf(name.toString());
    }

    /** Returns the voters according to this server's log. */
    List<RaftPeer> current() {
        return List.copyOf(division().getRaftConf().getCurrentPeers());
    }

    /**
     * Like {@link #current}, but uses this coordinator's actual address. A single coordinator may have been restarted
     * at a new address.
     */
    List<Voter> voters() {
        return current().stream()
                .map(peer -> new Voter(peer.getId().toString(), peer.getAddress()))
                .map(voter -> voter.name().equals(self.name()) ? self : voter)
                .toList();
    }

    /** Removes a coordinator from the voters. Blocks until the change is committed. */
    void removeVoter(String id) {
        exclusively(() -> {
            if (id.equals(self.id())) {
                // Ratis would commit the leader's own removal and then close this log permanently.
                leaveToNextLeader(id + " is the leader, so the next leader has to remove it");
            }
            requireNoStaleFollower(id);
            change(without(id).toList());
        });
    }

    /**
     * Adds a coordinator to the voters under exactly this name. Blocks until the change is committed.
     *
     * <p>If the coordinator has changed its address, its old entry is removed in a separate change first. A Ratis
     * candidate in the middle of a change asks only the new voters, so the old and new configurations must differ by at
     * most one voter.
     */
    void addVoter(Voter voter) {
        if (voters().stream()
                .anyMatch(former ->
                        former.id().equals(voter.id()) && !former.name().equals(voter.name()))) {
            removeVoter(voter.id());
        }
        exclusively(() -> {
            requireNoStaleFollower(voter.id());
            change(Stream.concat(without(voter.id()), Stream.of(voter)).toList());
        });
    }

    /**
     * Runs a change unless another change is in progress. A change lasts as long as the new member responds without
     * catching up, and retries must not pile up threads behind it.
     */
    private void exclusively(Runnable change) {
        if (!changing.compareAndSet(false, true)) {
            throw new IllegalStateException("another change of the group is in progress");
        }
        try {
            change.run();
        } finally {
            changing.set(false);
        }
    }

    private void leaveToNextLeader(String reason) {
        if (transferLeadership(_ -> true).isEmpty()) {
            stepDown();
        }
        throw new IllegalStateException(reason);
    }

    /**
     * Transfers the leadership and fails if this leader still replicates to the removed coordinator.
     *
     * <p>In Ratis 3.3, a leader that is elected in the middle of a change keeps replicating to the peer that the change
     * removed. Adding that peer again fails, and so does every later change on that leader. The next leader does not
     * have this problem.
     */
    private void requireNoStaleFollower(String id) {
        RaftConfiguration known = division().getRaftConf();
        if (followers()
                .map(GroupMembers::nameOf)
                .anyMatch(name -> idOf(name).equals(id) && known.getPeer(name) == null)) {
            leaveToNextLeader(
                    "an election interrupted the last change of the group, so the next leader has to complete it");
        }
    }

    private Stream<Voter> without(String id) {
        return voters().stream().filter(voter -> !voter.id().equals(id));
    }

    /** Commits a new set of voters, unless it equals the current set. */
    private void change(List<Voter> newVoters) {
        if (Set.copyOf(newVoters).equals(Set.copyOf(voters()))) {
            return;
        }
        try {
            RaftClientReply reply = server.setConfiguration(new SetConfigurationRequest(
                    client,
                    server.getId(),
                    group,
                    calls.incrementAndGet(),
                    SetConfigurationRequest.Arguments.newBuilder()
                            .setServersInCurrentConf(current())
                            .setServersInNewConf(
                                    newVoters.stream().map(GroupMembers::peer).toList())
                            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                            .build()));
            if (!reply.isSuccess()) {
                throw failed("cannot change the Raft configuration", reply.getException());
            }
        } catch (IOException e) {
            throw failed("cannot change the Raft configuration", e);
        }
    }

    private static IllegalStateException failed(String action, Exception cause) {
        return new IllegalStateException(action + ": " + cause.getMessage(), cause);
    }

    // --- leadership ----------------------------------------------------------------------------------------------

    /** Returns whether this leader and the followers that responded recently form a quorum. */
    boolean hasQuorum() {
        List<ServerRpcProto> followers = followers().toList();
        long responding =
                1 + followers.stream().filter(GroupMembers::isResponding).count();
        return 2 * responding > 1 + followers.size();
    }

    /** Returns the eligible follower that responded most recently. Returns empty if none responds, or if this server is not the leader. */
    Optional<RaftPeerId> respondingFollower(Predicate<String> eligible) {
        return followers()
                .filter(follower -> isResponding(follower) && eligible.test(idOf(nameOf(follower))))
                .min(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(GroupMembers::nameOf);
    }

    private Stream<ServerRpcProto> followers() {
        return division().getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream();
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
        return Optional.ofNullable(division().getInfo().getLeaderId()).filter(leader -> !leader.equals(server.getId()));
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
                client, server.getId(), group, calls.incrementAndGet(), target, TRANSFER_ATTEMPT_MILLIS);
    }
}
