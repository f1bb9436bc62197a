package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The options of an import.
 *
 * @param address the address of the source
 * @param access how to connect and log in to the source
 * @param databases the databases to import
 * @param sentinelName the group's name, if the address is a Sentinel that monitors several groups
 * @param managed the operator's assurances about a managed service that refuses {@code CONFIG}
 * @param directory the directory for buffer files
 * @param listener receives progress messages, on any thread
 */
public record ImportOptions(
        SourceAddress address,
        NodeAccess access,
        Databases databases,
        Optional<String> sentinelName,
        Managed managed,
        Path directory,
        Consumer<String> listener) {
    /**
     * Facts about a managed service that the import cannot check itself.
     *
     * @param notifies whether {@code notify-keyspace-events} is {@code KA}
     * @param writersStopped whether all clients have stopped writing to the source
     */
    public record Managed(boolean notifies, boolean writersStopped) {}
}
