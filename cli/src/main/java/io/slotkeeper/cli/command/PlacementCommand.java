package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code slotkeeper placement}. */
@Command(name = "placement", description = "Shows how the loss of each zone and each host would affect the shards.")
public final class PlacementCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get("/v1/placement"), PlacementCommand::print);
    }

    private static void print(Terminal terminal, JsonNode answer) {
        Table table = new Table("IF LOST", "SHARD", "THEN", "NODES LEFT", "DOWN ALREADY");
        for (JsonNode loss : answer.path("losses")) {
            String lost = Json.text(loss.path("domain")) + " " + Json.text(loss.path("name"));
            for (JsonNode shard : loss.path("shards")) {
                String effect = Json.text(shard.path("effect"));
                if (!effect.equals("untouched")) {
                    table.row(
                            Cell.of(lost),
                            Cell.of(Json.text(shard.path("shard"))),
                            Cell.of(effect, effect.equals("lost") ? Style.BAD : Style.PLAIN),
                            Cell.of(addresses(shard.path("left"))),
                            Cell.of(addresses(shard.path("down")), Style.WARNING));
                }
            }
        }
        terminal.block(table.isEmpty() ? "There are no shards yet.\n" : table.render(terminal.ansi()));
    }

    private static String addresses(JsonNode nodes) {
        return Json.elements(nodes).map(Json::text).collect(Collectors.joining(", "));
    }
}
