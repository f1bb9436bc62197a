package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationRequest.Action;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Slot migrations that the operator starts, through Slotkeeper or with an external tool. */
final class SlotFaults {
    private static final int MAX_SLOTS = 4000;

    private SlotFaults() {}

    static String move(Storm storm, Fault fault) {
        String to = storm.shard(fault.first());
        SlotSet slots = slots(fault);
        storm.cluster()
                .request(new OperationRequest.Start(
                        OperationKind.MOVE,
                        slots,
                        to,
                        Placement.BALANCED,
                        Map.of(),
                        List.of(),
                        MoveSettings.DEFAULTS,
                        false));
        return "the operator moves slots " + slots + " to " + to;
    }

    static String rebalance(Storm storm, Fault fault) {
        String light = storm.shard(fault.first());
        storm.cluster()
                .request(new OperationRequest.Start(
                        OperationKind.REBALANCE,
                        SlotSet.empty(),
                        "",
                        Placement.BALANCED,
                        Map.of(light, fault.second() % 4 / 4.0),
                        List.of(),
                        MoveSettings.DEFAULTS,
                        false));
        return "the operator rebalances with a lower or zero weight for " + light;
    }

    /** Pauses, resumes or aborts the current operation. */
    static String controlOperation(Storm storm, Fault fault) {
        return storm.cluster().consensus().state().operations().current().stream()
                .map(operation -> {
                    Action action = operation.state() == OperationState.PAUSED
                            ? Action.RESUME
                            : fault.first() % 2 == 0 ? Action.PAUSE : Action.ABORT;
                    storm.cluster().request(new OperationRequest.Control(operation.id(), action, 0));
                    return "the operator asks to " + action.name().toLowerCase(Locale.ROOT) + " operation "
                            + operation.id();
                })
                .findFirst()
                .orElse("");
    }

    /**
     * Moves slots instantly, as {@code redis-cli --cluster reshard} would. Skipped during a Slotkeeper migration or a
     * failover.
     */
    static String moveExternally(Storm storm, Fault fault) {
        FakeCluster cluster = storm.cluster();
        FakeNode from = storm.primary(fault.first()).node();
        FakeNode to = storm.primary(fault.first() + 1).node();
        boolean busy =
                cluster.consensus().state().operations().batches().findAny().isPresent();
        SlotSet slots = slots(fault).intersect(from.slots);
        if (busy || from == to || slots.isEmpty() || slots.equals(from.slots) || !storm.isUndisturbed()) {
            return "";
        }
        cluster.redis().commands().moveSlots(from, to, slots);
        return "an external tool moves slots " + slots + " from " + cluster.nameOf(from) + " to " + cluster.nameOf(to);
    }

    private static SlotSet slots(Fault fault) {
        int first = fault.second() % KeySlot.SLOTS;
        int last = Math.min(KeySlot.SLOTS - 1, first + (int) (fault.durationMillis() * 7 % MAX_SLOTS));
        return SlotSet.of(new SlotRange(first, last));
    }

    /** Returns whether all operations have finished and every primary owns the slots that the map assigns to it. */
    static boolean isSettled(FakeCluster cluster) {
        SlotMap map = cluster.map();
        return cluster.consensus().state().operations().all().stream().noneMatch(Operation::isLive)
                && map.shards().stream()
                        .allMatch(shard ->
                                cluster.redis().node(shard.primary().id()).slots.equals(shard.slots()));
    }
}
