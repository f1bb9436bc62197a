package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.control.KnownTerm;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks whether the previous release may still be needed, because a coordinator runs it or has {@code --keep-way-back}
 * set. That release does not understand the voter names of coordinators that were added or changed their address.
 * Methods block.
 */
final class WayBack {
    private static final long ASK_MILLIS = 500;

    private WayBack() {}

    /**
     * Returns the reason why no coordinator may be added or change its address now, if there is one. Coordinators that
     * do not respond are ignored.
     */
    static Optional<String> obstacle(Lines lines, List<Voter> voters) {
        TreeMap<String, Future<Boolean>> asked = new TreeMap<>();
        voters.forEach(voter -> asked.put(
                voter.id(),
                KnownTerm.ask(lines, voter.id(), ASK_MILLIS)
                        .map(answer -> answer.level() < FeatureLevel.V0_2)
                        .otherwise(false)));
        String keepers = asked.entrySet().stream()
                .filter(voter -> CoordinatorGroup.await(voter.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        return keepers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "this would prevent a rollback to the previous release, which does not support coordinators that were added" + " or changed their address; first upgrade these coordinators, or restart them without --keep-way-back: " + keepers);
    }
}
