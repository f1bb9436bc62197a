package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands for a standby site. They ask the Raft leaders of both sites for {@code GET /v1/site}. */
public abstract class SiteCommand extends ClientCommand {
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(20);

    /** The answers of the leaders. Coordinators that do not answer are left out. */
    List<View> leaders;

    /** One coordinator's answer. */
    record View(CoordinatorClient client, JsonNode json) {
        String text(String field) {
            return Json.text(json.path(field));
        }

        boolean isActive() {
            return text("role").equals("active");
        }

        String secondSite() {
            return Json.text(json.path("standby").path("secondSite"));
        }

        List<JsonNode> shards() {
            return Json.elements(json.path("shards")).toList();
        }

        void perform(String action) {
            client.post("/v1/site", Json.object().put("action", action), ACTION_TIMEOUT);
        }

        void declare(String zone) {
            client.post("/v1/site", Json.object().put("action", "declare").put("zone", zone), ACTION_TIMEOUT);
        }

        Table table() {
            Table table = new Table("SHARD", "PRIMARY", "LAST HEARD", "SUCCESSOR", "LAG>", "PROBLEM");
            shards().forEach(shard -> table.row(
                    Cell.of(Json.text(shard.path("id"))),
                    Cell.of(Json.text(shard.path("primary"))),
                    shard.path("primaryReachable").asBoolean()
                            ? Cell.of("now")
                            : Cell.of(age(shard.path("primaryReportAgeMillis").asLong(-1)), Style.BAD),
                    Cell.of(Json.text(shard.path("successor"))),
                    Cell.of(Units.bytes(shard.path("lagBytes").asLong(-1))),
                    Cell.of(Json.text(shard.path("problem")), Style.WARNING)));
            return table;
        }

        private static String age(long millis) {
            return millis < 0 ? "never" : millis / 1000 + " s ago";
        }
    }

    /** @param zone the site whose readiness the answers describe; null for the standby site */
    final void askLeaders(String zone) {
        String path = "/v1/site" + (zone == null ? "" : "?zone=" + URLEncoder.encode(zone, StandardCharsets.UTF_8));
        List<CoordinatorClient> all = client.perCoordinator();
        leaders = all.stream()
                .gather(Gatherers.mapConcurrent(all.size(), each -> ask(each, path)))
                .flatMap(Optional::stream)
                .filter(view -> view.json.path("leads").asBoolean())
                .toList();
    }

    private static Optional<View> ask(CoordinatorClient coordinator, String path) {
        try {
            return Optional.of(new View(coordinator, coordinator.read(path)));
        } catch (CommandFailure e) {
            if (e instanceof ProblemException problem && problem.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns the leader that makes the decisions. One that has not yet learned of a promotion also thinks so. */
    Optional<View> active() {
        return leaders.stream()
                .filter(View::isActive)
                .max(Comparator.comparingLong(
                        view -> view.json.path("generation").asLong()));
    }

    static CommandFailure noLeader() {
        return CommandFailure.failed(
                "No leader of the coordinators answers. List the coordinators of both sites in --coordinator.");
    }

    static void requireSecondSite(View view) {
        if (view.secondSite().isEmpty()) {
            throw CommandFailure.failed("There is no standby site: no zone has only standbys, and one of each shard.");
        }
    }

    @Command(
            name = "site status",
            description =
                    "Shows whether the standby site could take over now, and each shard's lag. Exits with 1 if it could not.")
    public static final class SiteStatusCommand extends SiteCommand {
        @Override
        void run() {
            askLeaders(null);
            View view = active().or(() -> leaders.stream().findFirst()).orElseThrow(SiteCommand::noLeader);
            requireSecondSite(view);
            print(() -> Json.write(view.json()), json -> {
                for (View leader : leaders) {
                    String site = leader.text("site").isEmpty() ? "the first site" : leader.text("site");
                    terminal.line(
                            "coordinators of " + site + ": " + leader.text("role") + ", led by " + leader.text("id"));
                }
                terminal.block(view.table().render(terminal.ansi()));
                terminal.line(StatusView.standby(json.path("standby")));
            });
            if (!view.json().path("standby").path("ready").asBoolean()) {
                throw CommandFailure.failed("The standby site is not ready.");
            }
        }
    }

    @Command(
            name = "site rejoin",
            description =
                    "Makes a site that has returned the standby of the promoted one, and waits until it could take over again.")
    public static final class SiteRejoinCommand extends SiteCommand {
        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                defaultValue = "10m",
                converter = DurationConverter.class,
                description = "How long to wait for the site's nodes to be in sync. Default: ${DEFAULT-VALUE}.")
        Duration timeout;

        @Override
        void run() {
            long deadline = System.nanoTime() + timeout.toNanos();
            String reported = "";
            while (true) {
                askLeaders(null);
                View active = active().orElseThrow(SiteCommand::noLeader);
                if (active.secondSite().isEmpty()) {
                    throw CommandFailure.failed("There is no second site, so none can rejoin.");
                }
                JsonNode standby = active.json().path("standby");
                Optional<String> obstacle = follow(active);
                String state = obstacle.orElseGet(() -> StatusView.standby(standby));
                if (obstacle.isEmpty() && standby.path("ready").asBoolean()) {
                    print(
                            () -> Json.write(active.json()),
                            _ -> terminal.line(
                                    "The site is the standby now. `slotkeeper lost-writes list` shows the writes that only it had."));
                    return;
                }
                if (System.nanoTime() - deadline > 0) {
                    throw CommandFailure.failed(
                            "Timed out; " + state + ". `slotkeeper status` shows what the nodes wait for.");
                }
                if (!state.equals(reported)) {
                    terminal.message("Waiting; " + state + ".");
                    reported = state;
                }
                sleepBeforePoll("Interrupted. The site continues to rejoin.");
            }
        }

        /** Returns why the other coordinators do not follow the active ones yet. The active ones notice their loss only after seconds. */
        private Optional<String> follow(View active) {
            Optional<View> other = leaders.stream()
                    .filter(view -> !view.text("site").equals(active.text("site")))
                    .findFirst();
            if (other.isEmpty()) {
                return active.json().path("twoGroups").asBoolean()
                        ? Optional.of("no leader of the other site answers at the addresses in --coordinator")
                        : Optional.empty();
            }
            try {
                if (!other.get().text("role").equals("standby")) {
                    other.get().perform("follow");
                }
                return Optional.empty();
            } catch (ProblemException e) {
                if (!e.code().equals("SITE_NOT_READY")) {
                    throw e;
                }
                return Optional.of(e.detail());
            }
        }
    }
}
