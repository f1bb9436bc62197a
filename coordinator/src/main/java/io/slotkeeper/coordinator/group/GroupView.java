package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.AddressNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The coordinators of the group as people see them: who is there, and where a browser finds it. Safe for any thread. */
public final class GroupView {
    private volatile Supplier<List<Voter>> voters;
    private volatile Function<Voter, Member> look;

    /**
     * A coordinator.
     *
     * @param present it is a member of the cluster now, or was just heard
     * @param http where its HTTP interface listens; empty when it has not said so: one of the first release never does
     */
    public record Member(String id, boolean present, Optional<Address> http) {}

    /** @param first the group until the log tells it */
    public GroupView(List<Voter> first) {
        this.voters = () -> first;
        this.look = voter -> new Member(voter.id(), true, Optional.empty());
    }

    /** Shows whom the log names from now on. Tells the others of this coordinator's port, and hears of theirs. */
    public Neighbours start(ClusterBus bus, ConsensusLog log, int httpPort) {
        Voter self = log.self();
        Address own = new Address(host(self), httpPort);
        Neighbours neighbours = new Neighbours(bus.vertx(), bus.lines(), AddressNames.HTTP, self.id(), own);
        neighbours.start();
        look = voter -> {
            if (voter.id().equals(self.id())) {
                return new Member(self.id(), true, Optional.of(own));
            }
            // The host is what the log says: whoever claims to be another one does not lead browsers away.
            Optional<Address> http = neighbours.port(voter.id()).stream()
                    .mapToObj(port -> new Address(host(voter), port))
                    .findFirst();
            // Membership may split for half a minute when its oldest member ends; lines and the log go on.
            boolean present = neighbours.isHeard(voter.id()) || present(bus).contains(voter.id());
            return new Member(voter.id(), present, http);
        };
        voters = log::voters;
        return neighbours;
    }

    private static Set<String> present(ClusterBus bus) {
        return bus.members().stream()
                .filter(member -> member.role() == BusMember.Role.COORDINATOR)
                .map(BusMember::name)
                .collect(Collectors.toSet());
    }

    /** As it is written in a URL. */
    private static String host(Voter voter) {
        return voter.address().substring(0, voter.address().lastIndexOf(':'));
    }

    /** All of them, by id. */
    public List<Member> members() {
        return voters.get().stream()
                .sorted(Comparator.comparing(Voter::id))
                .map(look)
                .toList();
    }

    /** Whether some of them are away, and what that means. */
    public Optional<Absence> absence() {
        return Absence.of(members());
    }
}
