package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.line.MessageTransport;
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
 * Checks whether the previous release may still be needed, because a coordinator runs it or has {@code --allow-rollback}
 * set. That release does not understand the voter names of coordinators that were added or changed their address.
 * Methods block.
 */
final class RollbackCheck {
    private static final long QUERY_TIMEOUT_MILLIS = 500;

    private RollbackCheck() {}

    /**
     * Returns the reason why no coordinator may be added or change its address now, if there is one. Coordinators that
     * do not respond are ignored.
     */
    static Optional<String> refusalReason(MessageTransport transport, List<Voter> voters) {
        TreeMap<String, Future<Boolean>> asked = new TreeMap<>();
        voters.forEach(voter -> asked.put(
                voter.id(),
                KnownTerm.ask(transport, voter.id(), QUERY_TIMEOUT_MILLIS)
                        .map(answer -> answer.level() < FeatureLevel.V0_2)
                        .otherwise(false)));
        String blockers = asked.entrySet().stream()
                .filter(voter -> CoordinatorGroup.await(voter.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        return blockers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "this would prevent a rollback to the previous release, which does not support coordinators that were added"
                                + " or changed their address; first upgrade these coordinators, or restart them without --allow-rollback: "
                                + blockers);
    }
}
