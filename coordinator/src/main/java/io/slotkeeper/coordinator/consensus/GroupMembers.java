package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Reads and changes the members of the Raft group, through the server of this process. Each change of the voters adds or
 * removes one coordinator through a committed configuration entry. Thread-safe.
 */
final class GroupMembers {

    private final RaftServer server;
    private final RaftGroupId group;
    private final Voter self;
    private final LeaderRole leader;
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
        this.leader = new LeaderRole(server, this::division);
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

    LeaderRole leader() {
        return leader;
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
        if (leader.transferLeadership(_ -> true).isEmpty()) {
            leader.stepDown();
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
        if (leader.followerNames().anyMatch(name -> idOf(name).equals(id) && known.getPeer(name) == null)) {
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
}
