package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import java.util.OptionalInt;

/** Determines whether {@code WAIT} could currently confirm a write to a shard that accepts writes. Pure. */
public final class ConfirmationCheck {
    /** The reason code of a shard that fails this check. */
    public static final String CODE = "WRITES_UNCONFIRMED";

    private ConfirmationCheck() {}

    /**
     * Returns why no write can be confirmed, with the remedy; empty if one can.
     *
     * @param acks the number of acknowledgments that clients wait for; empty if the shard has no in-sync set
     * @param observed what another agent has read from the primary, if its own cannot report
     */
    public static Optional<String> obstacle(ShardView view, OptionalInt acks, Optional<ObservedWrites> observed) {
        String subject = "No write to " + ShardNames.of(view.shard()) + " can be confirmed: ";
        if (acks.isEmpty()) {
            return Optional.of(subject
                    + "it has no in-sync set, which needs a replica that is in sync and does not have priority 0.");
        }
        long acknowledging = Math.min(
                observed.map(ObservedWrites::responsiveReplicas).orElseGet(() -> countedByPrimary(view)),
                view.replicas().stream()
                        .filter(replica -> mayAcknowledge(view, replica))
                        .count());
        if (acknowledging >= acks.getAsInt()) {
            return Optional.empty();
        }
        return Optional.of(subject + "clients wait for " + acks.getAsInt() + " of its replicas, but " + acknowledging
                + " keep up with primary " + view.primary().name() + ". " + remedy(view));
    }

    private static int countedByPrimary(ShardView view) {
        return view.primary()
                .condition()
                .filter(condition -> view.primary().isUp())
                .map(NodeCondition::responsiveReplicas)
                .orElse(OptionalInt.empty())
                .orElse(Integer.MAX_VALUE);
    }

    /** A replica leaves the in-sync set when its agent cannot report on it, but it may well go on acknowledging. */
    private static boolean mayAcknowledge(ShardView view, ObservedNode replica) {
        if (!replica.isUp()) {
            return !replica.isDown() && !replica.isIn(ProcessState.HUNG, ProcessState.LOADING);
        }
        boolean behind = view.primary().isUp()
                && replica.priority() != 0
                && view.checkpoint()
                        .filter(checkpoint ->
                                !checkpoint.isPending() && !checkpoint.members().contains(replica.id()))
                        .isPresent();
        // A link that drops packets counts as up for a minute.
        boolean cutOff = !view.primary().isUp() && !replica.seesPrimary().orElse(true);
        return replica.follows(view.primary().id()) && !behind && !cutOff;
    }

    private static String remedy(ShardView view) {
        if (!view.primary().isUp()) {
            return "The in-sync set cannot shrink until the primary's agent reports on it again.";
        }
        return view.anyReplica(replica -> replica.isUpAs(NodeRole.REPLICA))
                ? "If the replicas do not catch up, check the network between them and the primary. If only the primary is cut off, run `slotkeeper failover "
                        + view.shard().id() + "`, which keeps all confirmed writes."
                : "Start a replica, or add one with `slotkeeper add-replica "
                        + view.shard().id() + "`.";
    }
}
