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

/**
 * Provides the coordinators of the group for the status and the dashboard: which of them are present, and their HTTP
 * addresses. Thread-safe.
 */
public final class GroupView {
    private volatile Supplier<List<Voter>> voters;
    private volatile Function<Voter, Member> toMember;

    /**
     * One coordinator of the group.
     *
     * @param present whether the coordinator is a cluster member now, or has sent a message recently
     * @param http the address of its HTTP interface; empty if it has not announced one, which the first release never
     *     does
     */
    public record Member(String id, boolean present, Optional<Address> http) {}

    /**
     * Creates the view.
     *
     * @param initialVoters the voters to show until the log is available
     */
    public GroupView(List<Voter> initialVoters) {
        this.voters = () -> initialVoters;
        this.toMember = voter -> new Member(voter.id(), true, Optional.empty());
    }

    /** Switches to the voters from the log, and starts exchanging HTTP ports with the other coordinators. */
    public PeerAddresses start(ClusterBus bus, ConsensusLog log, int httpPort) {
        Voter self = log.self();
        Address own = new Address(host(self), httpPort);
        PeerAddresses peerAddresses =
                new PeerAddresses(bus.vertx(), bus.transport(), AddressNames.HTTP, self.id(), own);
        toMember = voter -> {
            if (voter.id().equals(self.id())) {
                return new Member(self.id(), true, Optional.of(own));
            }
            // Take the host from the log, so that a process that impersonates a coordinator cannot redirect browsers.
            Optional<Address> http = peerAddresses.port(voter.id()).map(port -> new Address(host(voter), port));
            // The membership service can split for 30 s when its oldest member exits, while messages and the log keep
            // working.
            boolean present = peerAddresses.hasAnnouncedRecently(voter.id())
                    || present(bus, self.id()).contains(voter.id());
            return new Member(voter.id(), present, http);
        };
        voters = log::voters;
        return peerAddresses;
    }

    /** Returns the IDs of the coordinators that the membership service knows in the site of the given one, including that one. */
    static List<String> present(ClusterBus bus, String self) {
        List<BusMember> all = bus.membership().members().stream()
                .filter(member -> member.role() == BusMember.Role.COORDINATOR)
                .toList();
        Set<String> sites = all.stream()
                .filter(member -> member.name().equals(self))
                .map(BusMember::zone)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(member -> sites.contains(member.zone()))
                .map(BusMember::name)
                .toList();
    }

    /** Returns the host of a voter as it is written in a URL. */
    private static String host(Voter voter) {
        return Voter.hostOf(voter.address());
    }

    /** Returns the hosts of all coordinators, as they are written in a URL. */
    public List<String> hosts() {
        return voters.get().stream().map(GroupView::host).distinct().toList();
    }

    /** Returns all coordinators, sorted by ID. */
    public List<Member> members() {
        return voters.get().stream()
                .sorted(Comparator.comparing(Voter::id))
                .map(toMember)
                .toList();
    }

    /** Returns the unreachable coordinators and the consequences, or empty if all are present. */
    public Optional<MissingCoordinators> missingCoordinators() {
        return MissingCoordinators.of(members());
    }

    /**
     * Describes the unreachable coordinators of a group and the consequences for the cluster.
     *
     * @param quorumLost whether the remaining coordinators have lost the quorum
     * @param text names the unreachable coordinators and the next step
     */
    public record MissingCoordinators(boolean quorumLost, String text) {
        /** Returns empty if all coordinators are present. */
        static Optional<MissingCoordinators> of(List<Member> members) {
            List<String> missing = members.stream()
                    .filter(member -> !member.present())
                    .map(Member::id)
                    .toList();
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            int quorum = members.size() / 2 + 1;
            boolean quorumLost = members.size() - missing.size() < quorum;
            String headline = missing.size() == 1
                    ? "Coordinator " + missing.get(0) + " is unreachable: start it again."
                    : "Coordinators " + String.join(", ", missing) + " are unreachable: start them again.";
            return Optional.of(new MissingCoordinators(
                    quorumLost,
                    headline + " Failovers need a quorum of " + quorum + " of the " + members.size() + " coordinators"
                            + (quorumLost
                                    ? ". Without it, no shard can fail over, and a primary accepts writes only while the agents of all its"
                                            + " replicas grant it a peer lease."
                                    : ".")));
        }
    }
}
