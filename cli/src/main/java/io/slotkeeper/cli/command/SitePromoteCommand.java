package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code slotkeeper site promote}. Each step depends only on what the coordinators report, so a repeated run continues an interrupted one.
 *
 * <pre>
 * 1  If the site's coordinators have no active group to follow, they become the active one.
 * 2  Each shard whose primary is elsewhere switches over, or fails over by force if that primary is unreachable.
 * 3  If the other site's coordinators are still active, they hand over.
 * </pre>
 */
@Command(
        name = "site promote",
        description =
                "Makes the site of a zone serve all shards or groups, even if the other site and its coordinators are lost."
                        + " While both sites run, it loses nothing. It can be repeated.")
public final class SitePromoteCommand extends SiteCommand {
    private static final int PARALLEL_SHARDS = 16;
    private static final Duration CONTACT_TIME = Duration.ofSeconds(10);
    private static final Duration RETRY_TIME = Duration.ofSeconds(30);

    @Parameters(paramLabel = "ZONE", description = "The standby zone, or any zone of the first site to move back.")
    String zone;

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows each shard's lag, and what may be lost.")
    boolean dryRun;

    @Option(
            names = "--yes",
            fallbackValue = "true",
            description = "Confirms that no client can write to the other site any longer.")
    boolean yes;

    @Override
    void run() {
        awaitContact();
        Optional<View> own = ownLeader();
        View serving = own.filter(view -> !view.text("otherRole").equals("active") || active().isEmpty())
                .or(this::active)
                .orElseThrow(SiteCommand::noLeader);
        requireSite(serving);
        terminal.message(serving.table().render(terminal.ansi()).stripTrailing());
        boolean mayLose = warnOfLoss(serving);
        if (dryRun) {
            print(() -> Json.write(serving.json()), _ -> terminal.line("This was a dry run. Nothing was changed."));
            return;
        }
        if (mayLose && !yes && !confirms("Type yes if no client can write to the other site.")) {
            throw CommandFailure.failed(
                    "Nothing was changed. Make sure that the other site is cut off, and add --yes.");
        }
        if (!serving.isActive()) {
            retry(() -> serving.perform("activate"));
            terminal.message("The coordinators of this site are active.");
        }
        retry(() -> serving.declare(serving.secondSite()));
        promoteShards(serving);
        if (own.isPresent() && !own.get().text("site").equals(serving.text("site"))) {
            retry(() -> serving.perform("retire"));
            retry(() -> own.get().perform("activate"));
            terminal.message("The coordinators of this site are active.");
        } else if (own.isEmpty() && serving.json().path("twoGroups").asBoolean()) {
            throw CommandFailure.failed(
                    "The primaries have moved, but no leader of that site's coordinators answers. Start them, and repeat this command.");
        }
        print(
                () -> own.orElse(serving).client().get("/v1/site"),
                _ -> terminal.line("The site of zone " + zone + " serves all "
                        + serving.shards().size() + " shards or groups."));
    }

    /**
     * Asks the leaders until this command and the standby agree on whether the other site is active, for a limited time. A brief loss of
     * contact would otherwise turn a planned promotion into a takeover.
     */
    private void awaitContact() {
        long deadline = System.nanoTime() + CONTACT_TIME.toNanos();
        askLeaders(zone);
        while (ownLeader().filter(this::disagrees).isPresent() && System.nanoTime() - deadline < 0) {
            sleepBeforePoll("Interrupted. Nothing was changed.");
            askLeaders(zone);
        }
    }

    private boolean disagrees(View own) {
        return own.text("role").equals("standby") && own.text("otherRole").equals("active") != active().isPresent();
    }

    /** Returns the leader of the coordinators in the site that the zone belongs to. */
    private Optional<View> ownLeader() {
        return leaders.stream()
                .filter(view -> view.text("site").isEmpty()
                        ? !view.secondSite().equals(zone)
                        : view.text("site").equals(zone))
                .findFirst();
    }

    private void requireSite(View view) {
        requireSecondSite(view);
        if (view.client().read("/v1/nodes").findValuesAsText("zone").stream().noneMatch(zone::equals)) {
            throw CommandFailure.failed(
                    "No node is in zone '" + zone + "'. The second site is " + view.secondSite() + ".");
        }
    }

    /** Returns whether writes may be lost. */
    private boolean warnOfLoss(View view) {
        long forced = view.shards().stream()
                .filter(shard ->
                        mustMove(shard) && !shard.path("primaryReachable").asBoolean())
                .count();
        boolean takesOver =
                view.text("role").equals("standby") && !view.text("otherRole").equals("retired");
        if (forced > 0) {
            terminal.message(
                    "Warning: " + forced
                            + " of the primaries cannot be reached. Their successors lack the lag above, and every write"
                            + " since the primary was last heard, even confirmed ones. A primary that is only cut off still accepts writes.");
        }
        if (takesOver) {
            terminal.message(
                    "Warning: the other site's coordinators cannot be reached. Their last decisions may be missing"
                            + (view.json().path("operationInProgress").asBoolean()
                                    ? ", and their unfinished operation is abandoned."
                                    : "."));
        }
        return forced > 0 || takesOver;
    }

    private static boolean mustMove(JsonNode shard) {
        return !shard.path("primary").equals(shard.path("successor"));
    }

    private void promoteShards(View view) {
        List<String> failed = view.shards().stream()
                .filter(SitePromoteCommand::mustMove)
                .gather(Gatherers.mapConcurrent(PARALLEL_SHARDS, shard -> promote(view.client(), shard)))
                .flatMap(Optional::stream)
                .toList();
        if (!failed.isEmpty()) {
            throw CommandFailure.failed(
                    "Not promoted: " + String.join(", ", failed) + ". Fix the causes above, and repeat this command.");
        }
    }

    /** Returns the shard's ID if it was not promoted. */
    private Optional<String> promote(CoordinatorClient leader, JsonNode shard) {
        String id = Json.text(shard.path("id"));
        String successor = Json.text(shard.path("successor"));
        boolean planned = shard.path("primaryReachable").asBoolean();
        try {
            if (successor.isEmpty()) {
                throw CommandFailure.failed(Json.text(shard.path("problem")));
            }
            String body = Json.write(planned ? Map.of("to", successor) : Map.of("to", successor, "force", true));
            retry(() -> {
                if (!Json.text(leader.read("/v1/nodes/" + successor).path("role"))
                        .equals("primary")) {
                    leader.post("/v1/shards/" + id + (planned ? "/switchover" : "/failover"), body, RETRY_TIME);
                }
            });
            terminal.message(id + ": " + successor + " is the primary.");
            return Optional.empty();
        } catch (CommandFailure e) {
            terminal.message(id + ": " + e.getMessage());
            return Optional.of(id);
        }
    }

    /** A new leader refuses most requests at first, until it has heard from the agents. */
    private static void retry(Runnable request) {
        long deadline = System.nanoTime() + RETRY_TIME.toNanos();
        while (true) {
            try {
                request.run();
                return;
            } catch (ProblemException e) {
                if (e.status() <= HttpURLConnection.HTTP_FORBIDDEN || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                sleepBeforePoll("Interrupted. Repeat this command to continue.");
            }
        }
    }
}
