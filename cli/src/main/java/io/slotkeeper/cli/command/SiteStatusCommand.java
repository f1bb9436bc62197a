package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.command.SiteViews.View;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code slotkeeper site status}. */
@Command(
        name = "site status",
        description =
                "Shows whether the standby site could take over now, and each shard's lag. Exits with 1 if it could not.")
public final class SiteStatusCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        SiteViews views = SiteViews.read(client, Optional.empty());
        View view =
                views.active().or(() -> views.leaders().stream().findFirst()).orElseThrow(SiteViews::noLeader);
        if (view.secondSite().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "There is no standby site: no zone has only standbys, and one of each shard.");
        }
        output.print(terminal, () -> Json.write(view.json()), (out, json) -> {
            views.leaders()
                    .forEach(leader -> out.line("coordinators of "
                            + (leader.text("site").isEmpty() ? "the first site" : leader.text("site")) + ": "
                            + leader.text("role") + ", led by " + leader.text("id")));
            out.block(view.table().render(out.ansi()));
            out.line(SiteViews.summary(json.path("standby")));
        });
        if (!view.json().path("standby").path("ready").asBoolean()) {
            throw new CommandFailure(ExitCode.FAILED, "The standby site is not ready.");
        }
    }
}
