package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.Waits;
import java.time.Duration;
import java.util.concurrent.Future;

/** Until it is closed, prints which servers a transfer is waiting for. */
final class WaitReports implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Waits waits = new Waits();
    private final Future<?> reports;

    WaitReports(Terminal terminal) {
        reports = waits.reportEvery(INTERVAL, terminal::message);
    }

    /** Returns the settings for connections whose waits are reported. */
    NodeAccess watch(NodeAccess access) {
        return access.with(waits);
    }

    @Override
    public void close() {
        reports.cancel(false);
    }
}
