package io.slotkeeper.coordinator.group;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes the unreachable coordinators of a group and the consequences for the cluster.
 *
 * @param decisive whether the remaining coordinators have lost the quorum
 * @param text names the unreachable coordinators and the next step
 */
public record Absence(boolean decisive, String text) {
    /** Returns empty if all coordinators are present. */
    static Optional<Absence> of(List<GroupView.Member> members) {
        List<String> away = members.stream()
                .filter(member -> !member.present())
                .map(GroupView.Member::id)
                .toList();
        if (away.isEmpty()) {
            return Optional.empty();
        }
        int majority = members.size() / 2 + 1;
        boolean decisive = members.size() - away.size() < majority;
        String who = away.size() == 1
                ? "Coordinator " + away.get(0) + " is unreachable: start it again." : "Coordinators " + away.stream().collect(Collectors.joining(", ")) + " are unreachable: start them again.";
        return Optional.of(new Absence(
                decisive,
                who + " Failovers need a quorum of " + majority + " of the " + members.size() + " coordinators" + (decisive ? ". Without it, no shard can fail over, and a primary accepts writes only while the agents of all its" + " replicas grant it a peer lease."
                                : ".")));
    }
}
