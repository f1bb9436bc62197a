package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Discovery;
import io.slotkeeper.blackbox.lab.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What manages the servers of a {@link Site}. Its constructor starts all processes, and waits until they have formed. */
interface Manager {
    Discovery discovery();

    /** Asks for a planned promotion of the replica, and returns the reply. */
    String switchOver(Host replica) throws IOException;

    /** Migrates the slot of a hash tag between two primaries. */
    void moveSlot(String tag, Host from, Host to) throws IOException;

    /** The sentences in which the manager has told the operator of a failover's loss, the oldest first. */
    default List<String> lossReports() {
        return List.of();
    }

    default void saveStatus(Path directory) throws IOException {}
}
