package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.FieldCodec;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The types of agent commands. The names are part of the agent protocol. */
public enum OrderType {
    CONFIGURE(Order.Configure.class),
    MEET(Order.Meet.class),
    ASSIGN_SLOTS(SlotOrder.AssignSlots.class),
    YIELD(Order.Yield.class),
    FOLLOW(Order.Follow.class),
    PROMOTE(Order.Promote.class),
    PAUSE_WRITES(Order.PauseWrites.class),
    RESUME_WRITES(Order.ResumeWrites.class),
    FENCE(Order.Fence.class),
    UNFENCE(Order.Unfence.class),
    ALLOW_SYNC(Order.AllowSync.class),
    KILL_NODE(Order.KillNode.class),
    LOOK(Order.Look.class),
    COUNT_KEYS(SlotOrder.CountKeys.class),
    CLOSE_SLOTS(SlotOrder.CloseSlots.class),
    FORGET(Order.Forget.class),
    SURVEY(Order.Survey.class),
    RELEASE(Order.Release.class),
    REPORT(Order.Report.class),
    DISMISS(Order.Dismiss.class),
    SET_SLOTS(SlotOrder.SetSlots.class),
    MOVE_KEYS(SlotOrder.MoveKeys.class),
    COPY_SLOTS(SlotOrder.CopySlots.class),
    SWITCH_SLOTS(SlotOrder.SwitchSlots.class),
    PURGE_SLOTS(SlotOrder.PurgeSlots.class),
    SCAN_SLOTS(SlotOrder.ScanSlots.class),
    REQUIRE_REPLICAS(Order.RequireReplicas.class),
    TAKE_SLOTS(SlotOrder.TakeSlots.class),
    RETIRE(Order.Retire.class),
    BUMP_EPOCH(Order.BumpEpoch.class),
    DRILL(Order.Drill.class),
    MIGRATE_SLOTS(SlotOrder.MigrateSlots.class),
    SETTLE_SLOTS(SlotOrder.SettleSlots.class),
    RESTORE_KEYS(SlotOrder.RestoreKeys.class),
    DECLARE(Order.Declare.class),
    DISCLOSE(Order.Disclose.class),
    DISCLAIM(Order.Disclaim.class),
    DISOWN_SLOTS(SlotOrder.DisownSlots.class),
    STOP_SCRIPT(Order.StopScript.class),
    CHECK_USER(Order.CheckUser.class);

    private static final Map<Class<?>, OrderType> BY_CLASS =
            Arrays.stream(values()).collect(Collectors.toMap(type -> type.order, Function.identity()));

    private final Class<? extends Record> order;

    <T extends Record & Order> OrderType(Class<T> order) {
        this.order = order;
    }

    static OrderType of(Order order) {
        return BY_CLASS.get(order.getClass());
    }

    Order read(BinaryInput in) {
        return (Order) FieldCodec.read(in, order);
    }
}
