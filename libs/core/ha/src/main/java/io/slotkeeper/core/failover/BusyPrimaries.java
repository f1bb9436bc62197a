package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Decision;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentCommand;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a primary that has been busy for too long from being killed, where something else does better. An instance
 * belongs to one leadership.
 *
 * <pre>
 * situation                                              action
 * a script blocks the primary                            kill the script; fail over only if that fails
 * the same load has blocked the primary's predecessor    wait; see {@link FailedRemedies}
 * </pre>
 */
final class BusyPrimaries {
    /** The time for the heartbeats to show that a killed script has ended. */
    private static final long RECOVERY_MILLIS = 1000;
    /** Longer than the default {@code busy-reply-threshold} of 5 s. */
    private static final long TIMEOUT_MILLIS = 8000;

    private final LoopContext context;
    private final FailedRemedies remedies;
    private final Map<String, ScriptKill> killsByShard = new HashMap<>();

    private static final class ScriptKill {
        private boolean pending = true;
        private boolean failed;
        private long endedNanos;
    }

    BusyPrimaries(LoopContext context) {
        this.context = context;
        this.remedies = new FailedRemedies(context);
    }

    /** Returns the decision to act on, in place of the planner's. */
    Decision review(ShardView view, Decision decision) {
        String shard = view.shard().id();
        if (!view.primary().isBusyTooLong() || context.state().maintenance().isPaused(shard)) {
            killsByShard.remove(shard);
            return decision;
        }
        if (view.primary().isInScriptTooLong()
                && tryKillScript(shard, view.primary().node())) {
            return new Decision.NoAction();
        }
        if (decision instanceof Decision.Promote promote) {
            if (remedies.mustWait(
                    view.shard(), view.primary().report().orElseThrow().silentMicros() / 1000)) {
                return skip(shard, promote.finding());
            }
            remedies.onAttempt(view.shard());
        }
        return decision;
    }

    private static Decision skip(String shard, Finding finding) {
        return new Decision.Skip(
                finding,
                FailedRemedies.REASON,
                finding.text() + " No failover was started: " + FailedRemedies.REASON.text()
                        + ". Stop the client that repeats the slow command or script. To kill the server and fail over now, run `slotkeeper failover "
                        + shard + "`.");
    }

    /** Returns false once the server has refused to kill the script, or has not answered. */
    private boolean tryKillScript(String shard, Node primary) {
        ScriptKill last = killsByShard.get(shard);
        if (last != null && last.failed) {
            return false;
        }
        if (last == null || (!last.pending && context.now().millisSince(last.endedNanos) >= RECOVERY_MILLIS)) {
            killScript(shard, primary);
        }
        return true;
    }

    private void killScript(String shard, Node primary) {
        ScriptKill kill = new ScriptKill();
        killsByShard.put(shard, kill);
        context.ask(primary, new AgentCommand.StopScript(), TIMEOUT_MILLIS, outcome -> {
            kill.pending = false;
            kill.failed = !outcome.done();
            kill.endedNanos = context.now().nanos();
            if (outcome.done()) {
                context.recordEvent(
                        Effect.ReportEvent.Level.WARNING,
                        shard,
                        "SCRIPT_KILLED",
                        "Killed a script that had blocked primary " + primary.label()
                                + " for longer than --busy-after. The script had not written anything.");
            }
        });
    }
}
