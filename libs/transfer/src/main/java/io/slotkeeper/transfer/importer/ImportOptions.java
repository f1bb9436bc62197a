package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.node.NodeAccess;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How an import goes.
 *
 * @param address where the source is
 * @param access how to log in there
 * @param databases which of its databases are wanted
 * @param sentinelName the group's name, when the address is that of a Sentinel with several
 * @param managed what people say about a service that lets nobody look
 * @param directory for what has to wait
 * @param listener hears how it goes, on any thread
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
     * Facts about a managed service.
     *
     * @param notifies {@code notify-keyspace-events} is {@code KA}
     * @param writersStopped nobody writes to it any more
     */
    public record Managed(boolean notifies, boolean writersStopped) {}
}
