package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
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
 * Reads and changes the voters of the Raft group. Each change adds or removes one coordinator through a committed
 * configuration entry.
 */
final class GroupMembers {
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
    GroupMembers(RaftGroupId group, Voter self) {
        this.group = group;
        this.self = self;
    }

    /**
     * Builds the initial Raft group. With an empty list, this coordinator neither votes nor starts elections until a
     * leader adds it.
     */
    RaftGroup of(List<Voter> voters) {
        return RaftGroup.valueOf(group, voters.stream().map(GroupMembers::peer).toList());
    }

    private static RaftPeer peer(Voter voter) {
        return RaftPeer.newBuilder()
                .setId(voter.name())
                .setAddress(voter.address())
                .build();
    }

    /** Returns the voters according to this server's log. */
    List<RaftPeer> current(RaftServer server) {
        try {
            return List.copyOf(server.getDivision(group).getRaftConf().getCurrentPeers());
        } catch (IOException e) {
            throw failed("cannot read the Raft configuration", e);
        }
    }

    /**
     * Like {@link #current}, but uses this coordinator's actual address. A single coordinator may have been restarted
     * at a new address.
     */
    List<Voter> voters(RaftServer server) {
        return current(server).stream()
                .map(peer -> new Voter(peer.getId().toString(), peer.getAddress()))
                .map(voter -> voter.name().equals(self.name()) ? self : voter)
                .toList();
    }

    /** Removes a coordinator from the voters. Blocks until the change is committed. */
    void removeVoter(RaftServer server, String id) {
        exclusively(() -> {
            if (id.equals(self.id())) {
                // Ratis would commit the leader's own removal and then close this log permanently.
                leaveToNextLeader(server, id + " is the leader, so the next leader has to remove it");
            }
            requireNoStaleFollower(server, id);
            change(server, without(server, id).toList());
        });
    }

    /**
     * Adds a coordinator to the voters under exactly this name. Blocks until the change is committed.
     *
     * <p>If the coordinator has changed its address, its old entry is removed in a separate change first. A Ratis
     * candidate in the middle of a change asks only the new voters, so the old and new configurations must differ by at
     * most one voter.
     */
    void addVoter(RaftServer server, Voter voter) {
        if (voters(server).stream()
                .anyMatch(former ->
                        former.id().equals(voter.id()) && !former.name().equals(voter.name()))) {
            removeVoter(server, voter.id());
        }
        exclusively(() -> {
            requireNoStaleFollower(server, voter.id());
            change(
                    server,
                    Stream.concat(without(server, voter.id()), Stream.of(voter)).toList());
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

    private void leaveToNextLeader(RaftServer server, String reason) {
        if (LeadershipTransfer.run(server, group).isEmpty()) {
            LeadershipTransfer.stepDown(server, group);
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
    private void requireNoStaleFollower(RaftServer server, String id) {
        try {
            RaftConfiguration known = server.getDivision(group).getRaftConf();
            boolean stale = LeadershipTransfer.followers(server, group).stream()
                    .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                    .anyMatch(name -> Voter.idOf(name.toString()).equals(id) && known.getPeer(name) == null);
            if (stale) {
                leaveToNextLeader(
                        server,
                        "an election interrupted the last change of the group, so the next leader has to complete it");
            }
        } catch (IOException e) {
            throw failed("cannot read the Raft configuration", e);
        }
    }

    private Stream<Voter> without(RaftServer server, String id) {
        return voters(server).stream().filter(voter -> !voter.id().equals(id));
    }

    /** Commits a new set of voters, unless it equals the current set. */
    private void change(RaftServer server, List<Voter> newVoters) {
        if (Set.copyOf(newVoters).equals(Set.copyOf(voters(server)))) {
            return;
        }
        try {
            RaftClientReply reply = server.setConfiguration(new SetConfigurationRequest(
                    client,
                    server.getId(),
                    group,
                    calls.incrementAndGet(),
                    SetConfigurationRequest.Arguments.newBuilder()
                            .setServersInCurrentConf(current(server))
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
