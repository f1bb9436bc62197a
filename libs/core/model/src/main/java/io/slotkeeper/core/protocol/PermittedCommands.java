package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Proof;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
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
    public static PermittedCommand promote(
            Permit<Facts.Promotion> permit,
            Claim claim,
            long minOffset,
            String expectedData,
            String fencedRunId,
            LeaseTiming timing,
            Optional<String> replicationId) {
        return new PermittedCommand(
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

    public static PermittedCommand unfence(Permit<Facts.Unfence> permit) {
        return new PermittedCommand(permit, new AgentCommand.Unfence());
    }

    /** Builds the command that ends the write pause of a switchover that has failed. */
    public static PermittedCommand resumeWrites(Permit<Facts.Resume> permit) {
        return new PermittedCommand(permit, new AgentCommand.ResumeWrites(false));
    }

    /** Builds the command that ends the write pause of a cluster primary, once gossip has made it a replica. */
    public static PermittedCommand resumeAfterDemotion(Permit<Facts.Overwrite> permit) {
        return new PermittedCommand(permit, new AgentCommand.ResumeWrites(true));
    }

    public static PermittedCommand release(Permit<Facts.Release> permit, NodeConfig original, OwnSettings own) {
        return new PermittedCommand(permit, new AgentCommand.Release(original, Optional.of(own)));
    }

    public static PermittedCommand liftBar(Permit<Facts.Unbar> permit) {
        return new PermittedCommand(permit, new AgentCommand.LiftBar());
    }

    /** The other parameters are those of {@link SlotCommand.PurgeSlots}. */
    public static PermittedCommand purge(Permit<Facts.Purge> permit, SlotSet slots, NodeId owner, long maxMillis) {
        return new PermittedCommand(permit, new SlotCommand.PurgeSlots(slots, owner, maxMillis));
    }

    public static PermittedCommand allowSync(Permit<Facts.FullSync> permit) {
        return new PermittedCommand(permit, new AgentCommand.AllowSync());
    }

    public static PermittedCommand replicate(Permit<Facts.Overwrite> permit, Endpoint primary) {
        return new PermittedCommand(
                permit, new AgentCommand.Replicate(primary, permit.subject().process()));
    }

    public static PermittedCommand follow(Permit<Facts.Overwrite> permit, NodeId primary) {
        return new PermittedCommand(permit, new AgentCommand.Follow(primary));
    }

    /** Builds the command with which a former primary drops its slots and deletes its keys. */
    public static PermittedCommand yieldData(Permit<Facts.Overwrite> permit) {
        return deleting(permit, new AgentCommand.Yield());
    }

    public static PermittedCommand retire(Permit<Facts.Overwrite> permit) {
        return deleting(permit, new AgentCommand.Retire());
    }

    private static PermittedCommand deleting(Permit<Facts.Overwrite> permit, AgentCommand command) {
        if (permit.proof() == Proof.DEFERRED) {
            throw new IllegalArgumentException(command.type() + " deletes keys without waiting for a full sync");
        }
        return new PermittedCommand(permit, command);
    }
}
