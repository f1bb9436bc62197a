package io.slotkeeper.cli.command;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper functions remove}. */
@Command(name = "functions remove", description = "Deletes a function library from all shards.")
public final class FunctionsRemoveCommand extends DeclareCommand {
    @Parameters(paramLabel = "NAME", description = "Library name.")
    String name;

    @Override
    Map<String, Object> request() {
        return Map.of("function", name, "remove", true);
    }
}
