package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.RestPaths;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code slotkeeper slots}. */
@Command(name = "slots", description = "Shows the slot map, or the owner of one slot or key.")
public final class SlotsCommand extends ClientCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "SLOT",
            converter = SlotConverter.class,
            description = "Slot, 0 to 16383. Default: the whole slot map.")
    Integer slot;

    @Option(names = "--key", paramLabel = "KEY", description = "Shows the slot, shard and primary of this key.")
    String key;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        if (slot != null && key != null) {
            throw new ParameterException(
                    spec.commandLine(), "SLOT " + slot + " and --key cannot be combined. Use only one of them.");
        }
        if (slot != null) {
            output.print(terminal, () -> client.get("/v1/slots/" + slot), SlotsView::printOne);
        } else if (key != null) {
            output.print(terminal, () -> client.get("/v1/keys/" + RestPaths.segment(key)), SlotsView::printOne);
        } else {
            output.print(terminal, () -> slotMap(client), SlotsView::printMap);
        }
    }

    /** Clients read groups from the slot map too, so only the request for one slot returns the refusal. */
    private static String slotMap(CoordinatorClient client) {
        String map = client.get("/v1/slots");
        return StatusView.hasGroups(Json.parse(map)) ? client.get("/v1/slots/0") : map;
    }

    /** Parses a slot number. */
    static final class SlotConverter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            if (!value.matches("\\d{1,5}") || Integer.parseInt(value) > 16_383) {
                throw new TypeConversionException("'" + value + "' is not a slot: slots are 0 to 16383");
            }
            return Integer.valueOf(value);
        }
    }
}
