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
 * Whether the release before may still be needed: it runs somewhere, or {@code --keep-way-back} is set. It does not understand the names of
 * coordinators that were added or have moved. Blocks.
 */
final class WayBack {
    private static final long ASK_MILLIS = 500;

    private WayBack() {}

    /** Why nobody may be added or move now, if so. Those that do not answer do not count. */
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
                        "there would be no way back to the release before, which knows no coordinators that were added"
                                + " or have moved; first restart without --keep-way-back, or upgrade: " + keepers);
    }
}
