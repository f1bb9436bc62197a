package io.slotkeeper.coordinator.group;

import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether a coordinator may open its Raft log, based on what the other coordinators report. The decision is a
 * pure function, and the first matching row applies:
 *
 * <pre>
 * own directory  other coordinators                                    decision
 * any            one uses another protocol version                     refuse
 * not EMPTY      one belongs to another group                          refuse
 * MEMBER         the leader does not list this coordinator             refuse: it was removed
 * MEMBER         the leader lists it at another address                wait to be added at the new address
 * MEMBER         list it at another address, have a quorum, no leader  wait for a leader
 * MEMBER         anything else                                         admit
 * EMPTY          a group lists it, and --replace is set                replace the lost member
 * EMPTY          a group lists it at this address                      refuse: its disk is lost or new
 * EMPTY          a group does not list it, or at another address       wait to be added
 * REPLACING      a group exists                                        admit
 * not MEMBER     one was started with different --peers                refuse
 * EMPTY          all respond, and this coordinator has the lowest ID   create a new group
 * EMPTY          all respond, and the lowest ID is in a group          enter that group
 * READY          all are READY or MEMBER                               admit
 * any            anything else                                         wait
 * </pre>
 *
 * <p>A group is therefore formed in two steps: first all coordinators enter it, and then they vote. The first step is
 * on disk on all coordinators before the second begins. So a coordinator with an empty directory has lost its data if
 * the others are past the first step.
 */
final class AdmissionRules {
    private AdmissionRules() {}

    /** The action that the coordinator must take. */
    enum Step {
        ADMIT,
        ENTER,
        REPLACE,
        /** Join the group after the operator has added this coordinator. */
        JOIN,
        WAIT,
        REFUSE
    }

    /**
     * A decision with its explanation.
     *
     * @param group the group to enter; empty to create a new group
     */
    record Verdict(Step step, String text, Optional<String> group) {}

    /**
     * Applies the decision table.
     *
     * @param self the coordinator that asks for admission, with the peers that it was started with
     * @param replace whether the operator has declared that it replaces a lost coordinator
     * @param others the other coordinators by ID, without those that did not respond
     */
    static Verdict decide(CoordinatorInfo self, boolean replace, Map<String, CoordinatorInfo> others) {
        return checkCompatibility(self, others.values()).orElseGet(() -> {
            Optional<CoordinatorInfo> member = member(others.values());
            return switch (self.directoryState()) {
                case MEMBER ->
                    member.flatMap(each -> each.isLeader()
                                    ? checkAgainstLeader(self, each)
                                    : checkWithoutLeader(self, each, others.values()))
                            .orElseGet(() -> verdict(Step.ADMIT, "it has its Raft log"));
                case EMPTY ->
                    member.map(each -> decideForEmptyDirectory(self, replace, each))
                            .or(() -> checkSamePeers(self, others.values()))
                            .orElseGet(() -> bootstrap(self, others));
                case REPLACING ->
                    member.map(each -> verdict(Step.ADMIT, "it is joining the group"))
                            .orElseGet(() -> waiting(self, others));
                case READY -> checkSamePeers(self, others.values()).orElseGet(() -> ready(self, others));
            };
        });
    }

    /** Returns a voting member of an existing group. Prefers the leader, which has the most recent configuration. */
    private static Optional<CoordinatorInfo> member(Collection<CoordinatorInfo> others) {
        return others.stream()
                .filter(each -> each.directoryState() == DirectoryState.MEMBER)
                .min(Comparator.comparing(each -> !each.isLeader()));
    }

    private static Optional<Verdict> checkCompatibility(CoordinatorInfo self, Collection<CoordinatorInfo> others) {
        for (CoordinatorInfo other : others) {
            if (other.protocol() != self.protocol()) {
                return Optional.of(verdict(
                        Step.REFUSE,
                        "coordinator " + other.id() + " uses protocol version " + other.protocol()
                                + ", but this release uses " + self.protocol()
                                + "; run the same release on all coordinators, or releases that the"
                                + " changelog lists as compatible"));
            }
            if (!self.group().isEmpty()
                    && !other.group().isEmpty()
                    && !other.group().equals(self.group())) {
                return Optional.of(verdict(
                        Step.REFUSE,
                        "the data directory belongs to group " + self.group() + ", but coordinator " + other.id()
                                + " belongs to " + other.group()
                                + ": the directory is from another cluster; choose the right --data-dir"));
            }
        }
        return Optional.empty();
    }

    // --- a group exists ------------------------------------------------------------------------------------------

    private static Optional<Verdict> checkAgainstLeader(CoordinatorInfo self, CoordinatorInfo leader) {
        String registeredAddress = leader.peers().get(self.id());
        if (registeredAddress == null) {
            return Optional.of(verdict(
                    Step.REFUSE,
                    "it was removed from its group, which now consists of " + list(leader.peers())
                            + ". To add it again, empty its --data-dir, start it, and run `" + command(self) + "`"));
        }
        return registeredAddress.equals(address(self)) ? Optional.empty() : Optional.of(joining(self, leader));
    }

    /**
     * Makes a coordinator with a changed address wait if the others can elect a leader without it. That leader would
     * never contact it at the new address.
     */
    private static Optional<Verdict> checkWithoutLeader(
            CoordinatorInfo self, CoordinatorInfo member, Collection<CoordinatorInfo> others) {
        String registeredAddress = member.peers().get(self.id());
        long voters = others.stream()
                .filter(each -> isAtRegisteredAddress(each, others))
                .count();
        return registeredAddress == null
                        || registeredAddress.equals(address(self))
                        || 2 * voters <= member.peers().size()
                ? Optional.empty()
                : Optional.of(verdict(
                        Step.WAIT,
                        "its group has it registered at " + registeredAddress
                                + ", and has no leader yet that could add it at the new address"));
    }

    private static boolean isAtRegisteredAddress(CoordinatorInfo one, Collection<CoordinatorInfo> others) {
        return one.directoryState() == DirectoryState.MEMBER
                && others.stream()
                        .filter(other -> other.directoryState() == DirectoryState.MEMBER)
                        .allMatch(other -> address(one).equals(other.peers().get(one.id())));
    }

    private static Verdict decideForEmptyDirectory(CoordinatorInfo self, boolean replace, CoordinatorInfo member) {
        String registeredAddress = member.peers().get(self.id());
        if (registeredAddress != null && replace) {
            return new Verdict(Step.REPLACE, "it replaces a lost coordinator", Optional.of(member.group()));
        }
        return address(self).equals(registeredAddress)
                ? verdict(
                        Step.REFUSE,
                        "the data directory is empty, but coordinator " + member.id()
                                + " reports that the group already exists. If the disk of " + self.id()
                                + " is permanently lost, start it once with --replace; otherwise set the right"
                                + " --data-dir")
                : joining(self, member);
    }

    private static Verdict joining(CoordinatorInfo self, CoordinatorInfo member) {
        String registeredAddress = member.peers().get(self.id());
        String reason = registeredAddress == null
                ? "a group already exists: " + list(member.peers())
                : "its group has it registered at " + registeredAddress;
        return new Verdict(Step.JOIN, reason + "; to add it, run `" + command(self) + "`", Optional.of(member.group()));
    }

    private static String command(CoordinatorInfo self) {
        return "slotkeeper coordinator add " + self.id() + "=" + address(self);
    }

    private static String address(CoordinatorInfo self) {
        return self.peers().get(self.id());
    }

    // --- no group exists yet -------------------------------------------------------------------------------------

    private static Optional<Verdict> checkSamePeers(CoordinatorInfo self, Collection<CoordinatorInfo> others) {
        return others.stream()
                .filter(other -> other.directoryState() != DirectoryState.MEMBER)
                .filter(other -> !other.peers().equals(self.peers()))
                .findFirst()
                .map(other -> verdict(
                        Step.REFUSE,
                        "coordinator " + other.id() + " was started with --peers " + list(other.peers())
                                + ", this one with --peers " + list(self.peers())
                                + "; all coordinators of a new group must list the same ids and addresses"));
    }

    private static Verdict bootstrap(CoordinatorInfo self, Map<String, CoordinatorInfo> others) {
        String first = self.peers().keySet().iterator().next();
        if (others.size() < self.peers().size() - 1) {
            return waiting(self, others);
        }
        if (first.equals(self.id())) {
            return verdict(Step.ENTER, "all coordinators are running");
        }
        CoordinatorInfo founder = others.get(first);
        return founder != null && !founder.group().isEmpty()
                ? new Verdict(Step.ENTER, "the group has been created", Optional.of(founder.group()))
                : waiting(self, others);
    }

    private static Verdict ready(CoordinatorInfo self, Map<String, CoordinatorInfo> others) {
        return others.size() == self.peers().size() - 1
                        && others.values().stream().noneMatch(each -> each.directoryState() == DirectoryState.EMPTY)
                ? verdict(Step.ADMIT, "all coordinators are ready")
                : waiting(self, others);
    }

    private static Verdict waiting(CoordinatorInfo self, Map<String, CoordinatorInfo> others) {
        List<String> missing = self.peers().entrySet().stream()
                .filter(peer -> !peer.getKey().equals(self.id()) && !others.containsKey(peer.getKey()))
                .map(peer -> peer.getKey() + " (" + peer.getValue() + ")")
                .toList();
        return verdict(
                Step.WAIT,
                missing.isEmpty()
                        ? "the other coordinators are not ready yet"
                        : "a new group is formed only when all of its coordinators are running; missing: "
                                + String.join(", ", missing));
    }

    private static Verdict verdict(Step step, String text) {
        return new Verdict(step, text, Optional.empty());
    }

    private static String list(Map<String, String> peers) {
        return peers.entrySet().stream()
                .map(peer -> peer.getKey() + "=" + peer.getValue())
                .collect(Collectors.joining(","));
    }
}
