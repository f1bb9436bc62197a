package io.slotkeeper.procedures.sentinel;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Releases a group, and hands it to Sentinels. The Sentinels are checked first, and get the group only once it is
 * observed, so that it never has two managers. A second run finishes an interrupted one.
 */
public final class GroupRelease {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The quorum in the printed commands, which suits the usual three Sentinels. */
    private static final int USUAL_QUORUM = 2;

    private static final String BOOT_GUARD_NOTE =
            "If a server has the boot guard on its command line, remove it. Otherwise a"
                    + " server that restarts rejects writes and full syncs, even after a Sentinel has promoted it.";

    private final GroupApi coordinators;
    private final GroupOutput output;
    private final boolean dryRun;

    /** Creates a release without contacting anything. */
    public GroupRelease(CoordinatorClient client, GroupOutput output, boolean dryRun) {
        this.coordinators = new GroupApi(client);
        this.output = output;
        this.dryRun = dryRun;
    }

    /**
     * Releases the group, and prints the commands for Sentinels. Blocks.
     *
     * @param name the group; may be empty if only one qualifies
     * @throws CommandFailure if the release is refused or aborted
     */
    public void run(Optional<String> name, OptionalInt quorum) {
        JsonNode status = coordinators.status();
        GroupStatus before = GroupApi.select(status, name, GroupStatus::isManaged);
        String text = coordinators.request("release", Optional.of(before.name()), dryRun);
        Optional<GroupStatus> after = dryRun ? Optional.empty() : awaitObserved(before.name(), status);
        if (after.isEmpty()) {
            output.result(text, dryRun, Map.of("group", before.name()));
            return;
        }
        String monitor = HandBack.monitorCommand(after.get(), quorum.orElse(USUAL_QUORUM));
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("group", before.name());
        details.put("commands", List.of(monitor));
        output.result("Group " + before.name() + " is released, and has no automatic failover now.", false, details);
        output.step("To hand it to Sentinels, repeat this command with --sentinel, or run this on each of them:\n  "
                + monitor + "\nIf the servers require a login, also run:\n  SENTINEL SET " + before.name()
                + " auth-user USER auth-pass PASSWORD\n" + BOOT_GUARD_NOTE);
    }

    /**
     * Releases the group, and waits until the Sentinels could fail it over. Blocks.
     *
     * @param name the group; may be empty if only one qualifies
     * @param quorum empty for a majority of the given Sentinels
     * @param settings further values for {@code SENTINEL SET}
     * @throws CommandFailure if the release is refused or aborted, or a Sentinel does not take the group
     */
    public void run(
            Optional<String> name,
            OptionalInt quorum,
            Map<String, String> settings,
            List<NodeAddress> given,
            SentinelLogins logins) {
        JsonNode status = coordinators.status();
        GroupStatus before = GroupApi.select(status, name, GroupStatus::isManaged);
        List<Sentinel> sentinels = check(before, given, logins);
        int votes = quorum.orElse(sentinels.size() / 2 + 1);
        if (votes > sentinels.size()) {
            output.warn("No failover is possible until " + votes + " Sentinels monitor the group.");
        }
        List<String> addresses =
                sentinels.stream().map(each -> each.address().toString()).toList();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("group", before.name());
        details.put("monitoredBy", addresses);
        details.put("quorum", votes);
        output.step(requestUnlessReleased(before));
        String subject = "The Sentinels " + String.join(", ", addresses);
        if (dryRun) {
            output.result(subject + " would monitor it with quorum " + votes + ". Nothing was changed.", true, details);
            return;
        }
        GroupStatus after = awaitObserved(before.name(), status)
                .orElseThrow(() -> CommandFailure.failed(
                        "Without agents, the primary of group " + before.name() + " is unknown, so the Sentinels were"
                                + " not changed. Find it with ROLE, and run SENTINEL MONITOR on each Sentinel."));
        handBack(after, sentinels, votes, settings, logins);
        output.result(
                subject + " now monitor group " + after.name() + " with primary " + after.primary() + " and quorum "
                        + votes + ".",
                false,
                details);
        output.step((settings.isEmpty()
                        ? "Restore other settings with SENTINEL SET; down-after-milliseconds is 30000 by default.\n"
                        : "")
                + BOOT_GUARD_NOTE);
    }

    private List<Sentinel> check(GroupStatus group, List<NodeAddress> given, SentinelLogins logins) {
        try {
            List<Sentinel> sentinels = new SentinelSurvey(group, logins.sentinels()).check(given);
            new HandBack(group, logins.servers()).checkLogin().ifPresent(output::warn);
            return sentinels;
        } catch (CommandFailure e) {
            throw new CommandFailure(e.exitCode(), e.getMessage() + " Nothing was changed.", e);
        }
    }

    private String requestUnlessReleased(GroupStatus group) {
        try {
            return coordinators.request("release", Optional.of(group.name()), dryRun);
        } catch (ProblemException e) {
            if (!GroupApi.isRefusal(e, RefusalCode.NOT_IN_CHARGE)) {
                throw e;
            }
            return "Group " + group.name() + " is already released.";
        }
    }

    /** Waits for the end of the release. Returns empty if the group has left the map because its agents are lost. */
    private Optional<GroupStatus> awaitObserved(String name, JsonNode statusBefore) {
        Deadline deadline = Deadline.in(TIMEOUT);
        do {
            JsonNode status = coordinators.status();
            Optional<GroupStatus> group = GroupStatus.allOf(status).stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst();
            // A follower may not have applied the request yet. A release and its abort each add a version.
            long newVersions = status.path("version").asLong()
                    - statusBefore.path("version").asLong();
            if (group.isEmpty() ? newVersions > 0 : group.get().isIn(ShardState.OBSERVED)) {
                return group;
            }
            if (newVersions > 1 && group.filter(GroupStatus::isManaged).isPresent()) {
                throw CommandFailure.failed("The release was aborted, and Slotkeeper still manages group " + name
                        + ". See `slotkeeper history` for the reason.");
            }
        } while (deadline.awaitNextPoll());
        throw new CommandFailure(
                ExitCode.OUTCOME_UNKNOWN,
                "Group " + name + " is not released after " + TIMEOUT.toSeconds() + " s, and no Sentinel was changed."
                        + " See `slotkeeper status`, and run this command again.");
    }

    private static void handBack(
            GroupStatus group,
            List<Sentinel> sentinels,
            int quorum,
            Map<String, String> further,
            SentinelLogins logins) {
        Map<String, String> settings = new LinkedHashMap<>(further);
        settings.put("quorum", Integer.toString(quorum));
        List<String> problems = new HandBack(group, logins.servers())
                .run(sentinels.stream()
                        .map(sentinel -> new HandBack.Assignment(sentinel, quorum, settings))
                        .toList());
        if (!problems.isEmpty()) {
            throw CommandFailure.failed(
                    "Group " + group.name() + " is released, but the Sentinels may not be able to fail it over:\n  "
                            + String.join("\n  ", problems)
                            + "\nFix that and run this command again, or return with `slotkeeper adopt --sentinel`.");
        }
    }
}
