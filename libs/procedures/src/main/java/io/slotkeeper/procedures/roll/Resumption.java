package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import io.slotkeeper.procedures.roll.RollSettings.Start;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides whether a run continues the saved roll or starts a new one. The first matching row applies.
 *
 * <pre>
 * flag          saved roll                                           result
 * --resume      none, or with another selection                      refused
 * --resume      any other                                            resumed, also with another command
 * --start-over  any                                                  new roll
 * neither       none, or finished                                    new roll
 * neither       same command and selection, saved within a day       resumed
 * neither       no node is done                                      new roll
 * neither       any other                                            refused
 * </pre>
 */
final class Resumption {
    /** The same command may be meant for the next upgrade after this time, and must not skip nodes silently. */
    private static final Duration MAX_AGE = Duration.ofDays(1);

    private Resumption() {}

    static RollProgress decide(RollSettings settings, String clusterId, Optional<RollProgress> saved, Instant now) {
        if (settings.start() == Start.RESUME) {
            return resume(settings, saved);
        }
        String command = settings.command().orElseThrow();
        if (saved.isEmpty()) {
            return new RollProgress(clusterId, command, settings.selection());
        }
        RollProgress earlier = saved.get();
        if (settings.start() == Start.AUTOMATIC && !earlier.isFinished()) {
            boolean same =
                    earlier.command().equals(command) && earlier.selection().equals(settings.selection());
            if (same && earlier.savedAt().plus(MAX_AGE).isAfter(now)) {
                return earlier;
            }
            if (earlier.doneCount() > 0) {
                throw CommandFailure.failed(
                        "A roll" + (same ? "" : " with another command or selection") + " stopped at "
                                + earlier.savedAt().truncatedTo(ChronoUnit.SECONDS) + ", with " + earlier.doneCount()
                                + " of its nodes done. Add --resume to skip them, or --start-over to restart them"
                                + " again.");
            }
        }
        return earlier.startOver(command, settings.selection());
    }

    private static RollProgress resume(RollSettings settings, Optional<RollProgress> saved) {
        RollProgress earlier = saved.orElseThrow(() -> CommandFailure.failed(
                "There is no roll to resume. Resume as the user and on the machine that started it, or name its"
                        + " --state-file."));
        if (!settings.selection().equals(Selection.ALL) && !settings.selection().equals(earlier.selection())) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The roll was started with another --shard, --zone or --per-host. Omit these flags to resume it,"
                            + " or use --start-over.");
        }
        return earlier.resumeWith(settings.command().orElse(earlier.command()));
    }
}
