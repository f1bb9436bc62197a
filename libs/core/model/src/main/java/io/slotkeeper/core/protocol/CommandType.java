package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.FieldCodec;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The types of agent commands. The names are part of the agent protocol. */
public enum CommandType {
    CONFIGURE(AgentCommand.Configure.class),
    MEET(AgentCommand.Meet.class),
    ASSIGN_SLOTS(SlotCommand.AssignSlots.class),
    YIELD(AgentCommand.Yield.class),
    FOLLOW(AgentCommand.Follow.class),
    REPLICATE(AgentCommand.Replicate.class),
    PROMOTE(AgentCommand.Promote.class),
    PAUSE_WRITES(AgentCommand.PauseWrites.class),
    RESUME_WRITES(AgentCommand.ResumeWrites.class),
    FENCE(AgentCommand.Fence.class),
    UNFENCE(AgentCommand.Unfence.class),
    ALLOW_SYNC(AgentCommand.AllowSync.class),
    KILL_NODE(AgentCommand.KillNode.class),
    LOOK(AgentCommand.ProbeNode.class),
    COUNT_KEYS(SlotCommand.CountKeys.class),
    CLOSE_SLOTS(SlotCommand.CloseSlots.class),
    FORGET(AgentCommand.Forget.class),
    SURVEY(AgentCommand.CheckMembers.class),
    RELEASE(AgentCommand.Release.class),
    REPORT(AgentCommand.Report.class),
    DISMISS(AgentCommand.Dismiss.class),
    SET_SLOTS(SlotCommand.SetSlots.class),
    MOVE_KEYS(SlotCommand.MoveKeys.class),
    COPY_SLOTS(SlotCommand.CopySlots.class),
    SWITCH_SLOTS(SlotCommand.CutOverSlots.class),
    PURGE_SLOTS(SlotCommand.PurgeSlots.class),
    SCAN_SLOTS(SlotCommand.ScanSlots.class),
    MEASURE_SLOTS(SlotCommand.MeasureSlots.class),
    REQUIRE_REPLICAS(AgentCommand.RequireReplicas.class),
    TAKE_SLOTS(SlotCommand.TakeSlots.class),
    RETIRE(AgentCommand.Retire.class),
    BUMP_EPOCH(AgentCommand.BumpEpoch.class),
    DRILL(AgentCommand.Drill.class),
    SAVE_DATA(SlotCommand.SaveData.class),
    RESTORE_KEYS(SlotCommand.RestoreKeys.class),
    DECLARE(AgentCommand.Declare.class),
    DISCLOSE(AgentCommand.ReadLocalConfig.class),
    DISCLAIM(AgentCommand.DropSlotClaims.class),
    DISOWN_SLOTS(SlotCommand.DisownSlots.class),
    STOP_SCRIPT(AgentCommand.StopScript.class),
    CHECK_USER(AgentCommand.CheckUser.class),
    DISCONNECT_CLIENTS(AgentCommand.DisconnectClients.class),
    BAR_REPLICAS(AgentCommand.BarReplicas.class),
    LIFT_BAR(AgentCommand.LiftBar.class),
    SETTLE_LOST_WRITES(AgentCommand.SettleLostWrites.class),
    ACCESS_LOST_WRITES(AgentCommand.AccessLostWrites.class),
    DELAY_SYNCS(AgentCommand.DelaySyncs.class),
    INHERIT(AgentCommand.Inherit.class),
    HOLD_TIMER(AgentCommand.HoldTimer.class),
    EXPIRE_TIMER(AgentCommand.ExpireTimer.class),
    RESUME_PRIMARY(AgentCommand.ResumePrimary.class);

    private static final Map<Class<?>, CommandType> BY_CLASS =
            Arrays.stream(values()).collect(Collectors.toMap(type -> type.command, Function.identity()));

    private final Class<? extends Record> command;

    <T extends Record & AgentCommand> CommandType(Class<T> command) {
        this.command = command;
    }

    static CommandType of(AgentCommand command) {
        return BY_CLASS.get(command.getClass());
    }

    AgentCommand read(BinaryInput in) {
        return (AgentCommand) FieldCodec.read(in, command);
    }
}
