package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.node.DataScope;
import java.util.Optional;
import java.util.Set;

/**
 * The options of a restore.
 *
 * @param match restore only keys that match this glob pattern
 * @param slots restore only keys of these slots
 * @param flags the boolean options
 * @param skippedSettings managed settings of the backup that are not restored
 */
public record RestoreOptions(
        Optional<String> match, Optional<SlotSet> slots, Set<Flag> flags, Set<String> skippedSettings) {
    /** Restores everything into an empty cluster. */
    public static final RestoreOptions FULL =
            new RestoreOptions(Optional.empty(), Optional.empty(), Set.of(), Set.of());

    /** The boolean options of the command. */
    public enum Flag {
        REPLACE,
        RESUME,
        FORCE,
        SKIP_OTHER_DATABASES,
        SKIP_MANAGED,
        CHANGE_OTHER_GROUPS,
        DRY_RUN
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /**
     * Returns whether only some keys are restored. The cluster may then hold other keys, and its users and settings
     * stay unchanged.
     */
    boolean isPartial() {
        return match.isPresent() || slots.isPresent();
    }

    /**
     * Returns whether this is {@code --match '*'}, which continues an interrupted restore in scripts that predate
     * {@code --resume}.
     */
    boolean matchesEverything() {
        return slots.isEmpty() && match.equals(Optional.of("*"));
    }

    Selection selection(DataScope target) {
        return new Selection(
                slots.orElse(SlotSet.all()),
                match.map(KeyPattern::new),
                target.isGroup() && !has(Flag.SKIP_OTHER_DATABASES));
    }
}
