package io.slotkeeper.cli.command;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper users remove}. */
@Command(
        name = "users remove",
        description = "Deletes an ACL user from all nodes, including those that are currently down.")
public final class UsersRemoveCommand extends DeclareCommand {
    @Parameters(paramLabel = "NAME", description = "User name.")
    String name;

    @Override
    Map<String, Object> request() {
        return Map.of("user", name, "remove", true);
    }
}
