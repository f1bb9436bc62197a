package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Proof;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds the commands that could cause a split-brain or destroy data. Each needs a {@link Permit} from the safety kernel.
 * The constructors of these commands are public for the codec; {@code ArchitectureTest} rejects any other caller in
 * {@code core}.
 */
public final class PermittedCommands {

    /**
     * The parts of a {@link AgentCommand.Promote} that depend on the server mode.
     *
     * @see AgentCommand.Promote
     */
    public record Claim(
            SlotSet slots,
            SlotSet otherShardsSlots,
            List<SlotStateChange> slotStates,
            List<FormerPrimary> formerPrimaries) {}

    private PermittedCommands() {}

    /** The other parameters are those of {@link AgentCommand.Promote}. */
    public static AgentCommand promote(
            Permit<Facts.Promotion> permit,
            Claim claim,
            long minOffset,
            String expectedData,
            String fencedRunId,
            LeaseTiming timing,
            Optional<String> replicationId) {
        return with(
                permit,
                new AgentCommand.Promote(
                        claim.slots,
                        claim.otherShardsSlots,
                        minOffset,
                        expectedData,
                        fencedRunId,
                        timing,
                        claim.slotStates,
                        claim.formerPrimaries,
                        replicationId));
    }

    public static AgentCommand unfence(Permit<Facts.Unfence> permit) {
        return with(permit, new AgentCommand.Unfence());
    }

    public static AgentCommand allowSync(Permit<Facts.FullSync> permit) {
        return with(permit, new AgentCommand.AllowSync());
    }

    public static AgentCommand replicate(Permit<Facts.Overwrite> permit, Endpoint primary, String runId) {
        return with(permit, new AgentCommand.Replicate(primary, runId));
    }

    public static AgentCommand follow(Permit<Facts.Overwrite> permit, NodeId primary) {
        return with(permit, new AgentCommand.Follow(primary));
    }

    /** Builds the command with which a former primary drops its slots and deletes its keys. */
    public static AgentCommand yieldData(Permit<Facts.Overwrite> permit) {
        return deleting(permit, new AgentCommand.Yield());
    }

    public static AgentCommand retire(Permit<Facts.Overwrite> permit) {
        return deleting(permit, new AgentCommand.Retire());
    }

    private static AgentCommand deleting(Permit<Facts.Overwrite> permit, AgentCommand command) {
        if (permit.proof() == Proof.DEFERRED) {
            throw new IllegalArgumentException(command.type() + " deletes keys without waiting for a full sync");
        }
        return command;
    }

    private static <C extends AgentCommand> C with(Permit<?> permit, C command) {
        Objects.requireNonNull(permit);
        return command;
    }
}
