package io.slotkeeper.system;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.importer.Databases;
import io.slotkeeper.transfer.importer.Import;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.importer.ImportPlan;
import io.slotkeeper.transfer.importer.SourceAddress;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** An import on a thread of the test's JVM, which is much cheaper than a process. */
final class RunningImport implements AutoCloseable {
    private static final NodeAccess OPEN = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Import running;
    private final Thread thread;

    /** Returns when the initial copy is complete. */
    RunningImport(SystemCluster cluster, String source, ImportPlan plan, Path buffer) throws IOException {
        running = new Import(
                new ImportOptions(
                        SourceAddress.parse(source),
                        OPEN,
                        Databases.parse(List.of()),
                        Optional.empty(),
                        new ImportOptions.Managed(false, false),
                        buffer,
                        messages::add),
                new RestoreTarget(
                        DataScope.select(
                                new CoordinatorClient(
                                        List.of(URI.create(cluster.rest().base()))),
                                Optional.empty()),
                        cluster.nodeAccess()));
        thread = new Thread(() -> {
            try {
                messages.add("Succeeded: " + running.run(plan));
            } catch (CommandFailure e) {
                messages.add("Failed: " + e.getMessage());
            }
        });
        thread.start();
        Await.until(SystemCluster.SOON, this::output, () -> output().contains(ImportIT.INITIAL_COPY_DONE));
    }

    String output() {
        return String.join("\n", messages);
    }

    /** Returns all output once the import has ended. */
    String cutOver() {
        running.cutOver();
        return awaitEnd();
    }

    String awaitEnd() {
        Await.until(SystemCluster.SOON, this::output, () -> !thread.isAlive());
        return output();
    }

    @Override
    public void close() {
        thread.interrupt();
        awaitEnd();
    }
}
