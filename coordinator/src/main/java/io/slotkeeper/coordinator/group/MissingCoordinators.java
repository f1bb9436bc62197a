package io.slotkeeper.coordinator.group;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes the unreachable coordinators of a group and the consequences for the cluster.
 *
 * @param quorumLost whether the remaining coordinators have lost the quorum
 * @param text names the unreachable coordinators and the next step
 */
public record MissingCoordinators(boolean quorumLost, String text) {
    /** Returns empty if all coordinators are present. */
    static Optional<MissingCoordinators> of(List<GroupView.Member> members) {
        List<String> missing = members.stream()
                .filter(member -> !member.present())
                .map(GroupView.Member::id)
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        int quorum = members.size() / 2 + 1;
        boolean quorumLost = members.size() - missing.size() < quorum;
        String headline = missing.size() == 1
                ? "Coordinator " + missing.get(0) + " is unreachable: start it again."
                : "Coordinators " + missing.stream().collect(Collectors.joining(", "))
                        + " are unreachable: start them again.";
        return Optional.of(new MissingCoordinators(
                quorumLost,
                headline + " Failovers need a quorum of " + quorum + " of the " + members.size() + " coordinators"
                        + (quorumLost
                                ? ". Without it, no shard can fail over, and a primary accepts writes only while the agents of all its"
                                        + " replicas grant it a peer lease."
                                : ".")));
    }
}
