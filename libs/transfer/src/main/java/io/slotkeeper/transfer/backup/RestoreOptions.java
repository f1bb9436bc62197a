package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import java.util.Set;

/**
 * What a restore is asked to do.
 *
 * @param match only keys that match this glob pattern
 * @param slots only keys of these slots
 * @param flags further choices
 * @param skippedSettings declared settings of the backup that are not restored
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
        DRY_RUN
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /** Whether only some keys are restored. The cluster may then hold other keys, and its users and settings stay as they are. */
    boolean isPartial() {
        return match.isPresent() || slots.isPresent();
    }

    /** Whether this is {@code --match '*'}, which continues an interrupted restore in scripts that predate {@code --resume}. */
    boolean matchesEverything() {
        return slots.isEmpty() && match.equals(Optional.of("*"));
    }

    Selection selection() {
        return new Selection(slots.orElse(SlotSet.all()), match.map(KeyPattern::new));
    }
}
