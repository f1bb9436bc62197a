package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.SentinelSurvey.Watcher;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes a group over from its Sentinels.
 *
 * <ol>
 *   <li>Check the adoption with a dry run, and find and check all Sentinels. Nothing has changed so far.
 *   <li>Remove the group from each Sentinel.
 *   <li>Request the adoption until the agents have stopped hearing hellos.
 *   <li>If step 2 or 3 has certainly failed, give the group back to the Sentinels.
 * </ol>
 *
 * <p>No state is kept: a second run finds the remaining Sentinels by their hellos. If Slotkeeper already manages the
 * group, only step 2 changes anything.
 */
public final class SentinelTakeover {
    /** The agents need 3 s without a hello. The rest allows for a leader election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final GroupApi coordinators;
    private final SentinelLogins logins;
    private final GroupOutput output;

    /** Creates a takeover without contacting anything. */
    public SentinelTakeover(CoordinatorClient client, SentinelLogins logins, GroupOutput output) {
        this.coordinators = new GroupApi(client);
        this.logins = logins;
        this.output = output;
    }

    /**
     * Runs the takeover. Blocks.
     *
     * @param name the group; may be empty if only one qualifies
     * @param given one or more of the group's Sentinels
     * @throws CommandFailure if it is refused or fails; the message says who watches the group then
     */
    public void run(Optional<String> name, List<NodeAddress> given, boolean dryRun) {
        String prediction = checkAdoption(name);
        GroupStatus group = GroupApi.select(coordinators.status(), name, each -> each.isIn(ShardState.OBSERVED));
        TakeoverPlan plan = plan(group, given);
        if (!output.json()) {
            plan.print(output.terminal());
        }
        String text;
        if (dryRun) {
            text = prediction + " Nothing was changed.";
        } else if (group.isManaged()) {
            remove(plan);
            text = prediction;
        } else {
            text = takeOver(plan);
        }
        output.result(text, dryRun, plan.json());
    }

    /** Runs the coordinators' checks. They need a few seconds after an agent has started. */
    private String checkAdoption(Optional<String> name) {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                return coordinators.request("adopt", name, true);
            } catch (ProblemException e) {
                if (GroupApi.isRefusal(e, RefusalCode.ALREADY_IN_CHARGE)) {
                    return "Slotkeeper already manages the group.";
                }
                if (!GroupApi.isRefusal(e, RefusalCode.OPERATION_IN_PROGRESS) || !deadline.awaitNextPoll()) {
                    throw e;
                }
            }
        }
    }

    private TakeoverPlan plan(GroupStatus group, List<NodeAddress> given) {
        try {
            if (group.isIn(ShardState.RELEASING)) {
                throw CommandFailure.failed(
                        "Group " + group.name() + " is being released. Try again when it is observed.");
            }
            SentinelSurvey survey = new SentinelSurvey(group, logins.sentinels());
            List<Watcher> watchers = survey.findWatchers(given);
            // A Sentinel that watches a managed group is removed whatever it believes, and never gets the group back.
            if (!group.isManaged() && !watchers.isEmpty()) {
                watchers.forEach(survey::requireAgreement);
                new HandBack(group, logins.servers()).checkLogin().ifPresent(output::warn);
            }
            return new TakeoverPlan(
                    group,
                    watchers,
                    watchers.stream()
                            .flatMap(watcher -> watcher.sentinel().clients().stream())
                            .toList());
        } catch (CommandFailure e) {
            throw new CommandFailure(e.exitCode(), e.getMessage() + " Nothing was changed.", e);
        }
    }

    private String takeOver(TakeoverPlan plan) {
        try {
            remove(plan);
            output.step("Waiting until the agents hear no Sentinel. No failover happens until then, so run this command"
                    + " again if it is interrupted.");
            return adopt(plan.group());
        } catch (CommandFailure e) {
            // Two managers would undo each other's failovers, which is worse than none.
            boolean mayBeAdopted = e.exitCode() == ExitCode.OUTCOME_UNKNOWN || e.exitCode() == ExitCode.INTERRUPTED;
            throw mayBeAdopted || plan.watchers().isEmpty() ? e : giveBack(plan, e);
        }
    }

    private void remove(TakeoverPlan plan) {
        for (Watcher watcher : plan.watchers()) {
            watcher.sentinel().remove(plan.group().name());
            output.step("Removed " + plan.group().name() + " from " + watcher.sentinel() + ".");
        }
    }

    /** Requests the adoption. A request without a response stays in doubt until the leader decides a later one. */
    private String adopt(GroupStatus group) {
        Deadline deadline = Deadline.in(TIMEOUT);
        boolean inDoubt = false;
        while (true) {
            try {
                return coordinators.request("adopt", Optional.of(group.name()), false);
            } catch (CommandFailure e) {
                if (GroupApi.isRefusal(e, RefusalCode.ALREADY_IN_CHARGE)) {
                    return "Slotkeeper now manages group " + group.name() + ".";
                }
                boolean stillHeard = GroupApi.isRefusal(e, RefusalCode.SENTINELS_ACTIVE);
                boolean decided = stillHeard || GroupApi.isRefusal(e, RefusalCode.ADOPTION_REFUSED);
                inDoubt = !decided && (inDoubt || e.exitCode() == ExitCode.OUTCOME_UNKNOWN);
                if (!(stillHeard || isTemporary(e)) || !deadline.awaitNextPoll()) {
                    throw inDoubt ? unknownOutcome(group, e) : e;
                }
            }
        }
    }

    private static boolean isTemporary(CommandFailure failure) {
        return failure.exitCode() == ExitCode.UNREACHABLE
                || failure.exitCode() == ExitCode.OUTCOME_UNKNOWN
                || GroupApi.isRefusal(failure, RefusalCode.OPERATION_IN_PROGRESS)
                || (failure instanceof ProblemException problem
                        && problem.status() == HttpURLConnection.HTTP_UNAVAILABLE);
    }

    private static CommandFailure unknownOutcome(GroupStatus group, CommandFailure cause) {
        return new CommandFailure(
                ExitCode.OUTCOME_UNKNOWN,
                "Group " + group.name() + " is removed from the Sentinels, but it is unknown whether Slotkeeper has"
                        + " adopted it, so it may have no failover. Run this command again. Cause: "
                        + cause.getMessage(),
                cause);
    }

    private CommandFailure giveBack(TakeoverPlan plan, CommandFailure cause) {
        output.step("The takeover has failed. Giving the group back to the Sentinels.");
        List<String> problems = new HandBack(latest(plan.group()), logins.servers())
                .run(plan.watchers().stream()
                        .map(each -> new HandBack.Assignment(
                                each.sentinel(),
                                each.view().number("quorum"),
                                each.view().settings()))
                        .toList());
        List<String> lines = new ArrayList<>(List.of("The takeover failed: " + cause.getMessage()));
        lines.add("Group " + plan.group().name() + " was given back to the Sentinels " + plan.sentinels()
                + (problems.isEmpty() ? " with its previous settings." : ", but that is incomplete:"));
        problems.forEach(problem -> lines.add("  " + problem));
        return new CommandFailure(ExitCode.FAILED, String.join("\n", lines), cause);
    }

    /** Returns the group with its current primary, or as it was if the coordinators do not answer. */
    private GroupStatus latest(GroupStatus before) {
        try {
            return GroupApi.select(coordinators.status(), Optional.of(before.name()), group -> true);
        } catch (CommandFailure e) {
            return before;
        }
    }
}
