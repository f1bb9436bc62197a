package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/** What the Raft leaders of both sites answer to {@code GET /v1/site}. Coordinators that do not answer are left out. */
record SiteViews(List<View> leaders) {
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(20);
    private static final int UNAUTHORIZED = 401;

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
            client.post("/v1/site", Json.write(Map.of("action", action)), ACTION_TIMEOUT);
        }

        void declare(String zone) {
            client.post("/v1/site", Json.write(Map.of("action", "declare", "zone", zone)), ACTION_TIMEOUT);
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

    /** @param zone the site whose readiness the answers describe; empty for the standby site */
    static SiteViews read(CoordinatorClient client, Optional<String> zone) {
        String path = "/v1/site"
                + zone.map(name -> "?zone=" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                        .orElse("");
        List<CoordinatorClient> all = client.perCoordinator();
        return new SiteViews(all.stream()
                .gather(Gatherers.mapConcurrent(all.size(), each -> ask(each, path)))
                .flatMap(Optional::stream)
                .filter(view -> view.json.path("leads").asBoolean())
                .toList());
    }

    private static Optional<View> ask(CoordinatorClient coordinator, String path) {
        try {
            return Optional.of(new View(coordinator, Json.parse(coordinator.get(path))));
        } catch (CommandFailure e) {
            if (e instanceof ProblemException problem && problem.status() == UNAUTHORIZED) {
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

    /** Returns the leader of the coordinators in the site that a zone belongs to. */
    Optional<View> inSiteOf(String zone) {
        return leaders.stream()
                .filter(view -> view.text("site").isEmpty()
                        ? !view.secondSite().equals(zone)
                        : view.text("site").equals(zone))
                .findFirst();
    }

    static CommandFailure noLeader() {
        return new CommandFailure(
                ExitCode.FAILED,
                "No leader of the coordinators answers. List the coordinators of both sites in --coordinator.");
    }

    /** Describes the field {@code standby} of an answer in one line. */
    static String summary(JsonNode standby) {
        List<String> problems =
                Json.elements(standby.path("problems")).map(JsonNode::asText).toList();
        return standby.path("ready").asBoolean()
                ? "standby site: ready, at most "
                        + Units.bytes(standby.path("maxLagBytes").asLong()) + " behind"
                : "standby site: not ready: " + String.join("; ", problems);
    }
}
