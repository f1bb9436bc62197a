package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper history}. */
@Command(
        name = "history",
        description = "Lists recent events, newest last, with their reason, phase durations and lost writes.")
public final class HistoryCommand extends ClientCommand {
    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "20",
            converter = CountConverter.Entries.class,
            description = "Number of events, 1 to 1000. Default: ${DEFAULT-VALUE}.")
    int limit;

    @Mixin
    GroupOption group;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(group.path("/v1/history?limit=" + limit)), HistoryView::print);
    }
}
