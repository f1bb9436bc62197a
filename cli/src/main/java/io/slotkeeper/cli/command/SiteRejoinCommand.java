package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.cli.command.SiteViews.View;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper site rejoin}. */
@Command(
        name = "site rejoin",
        description =
                "Makes a site that has returned the standby of the promoted one, and waits until it could take over again.")
public final class SiteRejoinCommand extends ClientCommand {
    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "How long to wait for the site's nodes to be in sync. Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        long deadline = System.nanoTime() + timeout.toNanos();
        String reported = "";
        while (true) {
            SiteViews views = SiteViews.read(client, Optional.empty());
            View active = views.active().orElseThrow(SiteViews::noLeader);
            if (active.secondSite().isEmpty()) {
                throw new CommandFailure(ExitCode.FAILED, "There is no second site, so none can rejoin.");
            }
            JsonNode standby = active.json().path("standby");
            Optional<String> obstacle = follow(views, active);
            String state = obstacle.orElseGet(() -> SiteViews.summary(standby));
            if (obstacle.isEmpty() && standby.path("ready").asBoolean()) {
                output.print(
                        terminal,
                        () -> Json.write(active.json()),
                        (out, _) -> out.line(
                                "The site is the standby now. `slotkeeper lost-writes list` shows the writes that only it had."));
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(
                        ExitCode.FAILED,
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
    private static Optional<String> follow(SiteViews views, View active) {
        Optional<View> other = views.leaders().stream()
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
