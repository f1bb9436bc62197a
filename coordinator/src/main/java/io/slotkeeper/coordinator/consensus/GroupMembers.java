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

/** Who votes in the group, and how that is changed: one coordinator at a time, by a committed entry of the log. */
final class GroupMembers {
    private final RaftGroupId group;
    private final Voter self;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicBoolean changing = new AtomicBoolean();

    /** @param self with the address where this coordinator is now */
    GroupMembers(RaftGroupId group, Voter self) {
        this.group = group;
        this.self = self;
    }

    /** A group to begin with. One without anybody: this coordinator neither votes nor stands for election until a leader includes it. */
    RaftGroup of(List<Voter> voters) {
        return RaftGroup.valueOf(group, voters.stream().map(GroupMembers::peer).toList());
    }

    private static RaftPeer peer(Voter voter) {
        return RaftPeer.newBuilder()
                .setId(voter.name())
                .setAddress(voter.address())
                .build();
    }

    /** The voters by the log of this server. */
    List<RaftPeer> current(RaftServer server) {
        try {
            return List.copyOf(server.getDivision(group).getRaftConf().getCurrentPeers());
        } catch (IOException e) {
            throw failed("cannot read who votes", e);
        }
    }

    /** The same; of itself this coordinator knows better: one that is alone may have been started at another address. */
    List<Voter> voters(RaftServer server) {
        return current(server).stream()
                .map(peer -> new Voter(peer.getId().toString(), peer.getAddress()))
                .map(voter -> voter.name().equals(self.name()) ? self : voter)
                .toList();
    }

    /** Commits that a coordinator has no vote; blocks. */
    void expel(RaftServer server, String id) {
        exclusively(() -> {
            if (id.equals(self.id())) {
                // Ratis would commit it, and close this log for good.
                leaveToNextLeader(server, id + " leads, and the next leader has to take its vote");
            }
            requireNoRemnantOf(server, id);
            change(server, without(server, id).toList());
        });
    }

    /**
     * Commits that it has one, under this name and no other; blocks. One that has moved loses its former vote first: a leader that Ratis elects in the middle
     * of a change asks only the new voters, so the two groups must differ by no more than one.
     */
    void include(RaftServer server, Voter voter) {
        if (voters(server).stream()
                .anyMatch(former ->
                        former.id().equals(voter.id()) && !former.name().equals(voter.name()))) {
            expel(server, voter.id());
        }
        exclusively(() -> {
            requireNoRemnantOf(server, voter.id());
            change(
                    server,
                    Stream.concat(without(server, voter.id()), Stream.of(voter)).toList());
        });
    }

    /** A change lasts for as long as its newcomer answers without catching up; who asks again must not pile threads up behind it. */
    private void exclusively(Runnable change) {
        if (!changing.compareAndSet(false, true)) {
            throw new IllegalStateException("another change of the group is under way");
        }
        try {
            change.run();
        } finally {
            changing.set(false);
        }
    }

    private void leaveToNextLeader(RaftServer server, String why) {
        if (LeadershipTransfer.run(server, group).isEmpty()) {
            LeadershipTransfer.resign(server, group);
        }
        throw new IllegalStateException(why);
    }

    /**
     * A leader of Ratis 3.3 that is elected in the middle of a change goes on sending to whoever has left by it. To include that one again
     * fails, and so does every later change of that leader. The next leader is free of it.
     */
    private void requireNoRemnantOf(RaftServer server, String id) {
        try {
            RaftConfiguration known = server.getDivision(group).getRaftConf();
            boolean remnant = LeadershipTransfer.followers(server, group).stream()
                    .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                    .anyMatch(name -> Voter.idOf(name.toString()).equals(id) && known.getPeer(name) == null);
            if (remnant) {
                leaveToNextLeader(
                        server, "an election has interrupted the last change, and the next leader has to end it");
            }
        } catch (IOException e) {
            throw failed("cannot read who votes", e);
        }
    }

    private Stream<Voter> without(RaftServer server, String id) {
        return voters(server).stream().filter(voter -> !voter.id().equals(id));
    }

    /** Nothing is done when it would change nothing. */
    private void change(RaftServer server, List<Voter> wanted) {
        if (Set.copyOf(wanted).equals(Set.copyOf(voters(server)))) {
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
                                    wanted.stream().map(GroupMembers::peer).toList())
                            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                            .build()));
            if (!reply.isSuccess()) {
                throw failed("cannot change who votes", reply.getException());
            }
        } catch (IOException e) {
            throw failed("cannot change who votes", e);
        }
    }

    private static IllegalStateException failed(String what, Exception cause) {
        return new IllegalStateException(what + ": " + cause.getMessage(), cause);
    }
}
