package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.transfer.node.DataScope;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --group} flag of the commands that copy data. */
final class DataSetOption {
    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Group of servers without cluster mode. Optional if there is only one.")
    String group;

    Optional<String> name() {
        return Optional.ofNullable(group);
    }

    /** Returns the cluster, the named group, or the only group. */
    DataScope select(CoordinatorClient client) {
        return DataScope.select(client, name());
    }
}
