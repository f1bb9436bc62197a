package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Ready;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.lab.Login;
import io.slotkeeper.blackbox.lab.Wait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** All clients of one round, each on its own thread. They are slow, so that several installations fit on two cores. */
public final class Workload implements AutoCloseable {
    private static final long WRITE_MILLIS = 25;
    private static final long PROBE_MILLIS = 50;
    private static final long SENTINEL_MILLIS = 200;
    private static final long POLL_MILLIS = 600;
    private static final int TIMEOUT_MILLIS = 1_000;

    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private final MapFollower maps;
    private volatile boolean running = true;

    /** One request of a client. */
    interface Task extends AutoCloseable {
        void run();

        @Override
        default void close() {}
    }

    public Workload(Installation installation, Recorder recorder, int round) {
        maps = new MapFollower(recorder);
        Login login = installation.login();
        List<Host> coordinators = installation.coordinators();
        for (Host coordinator : coordinators) {
            repeat(POLL_MILLIS, () -> maps.poll(coordinator));
            repeat(
                    POLL_MILLIS,
                    () -> recorder.add(new Ready(
                            recorder.now(),
                            coordinator.name(),
                            Rest.get(coordinator, "/health/ready").ok())));
            if (!installation.layout().cluster()) {
                // Each coordinator is the first choice of one client, so a fault of any of them meets a client.
                List<Host> order = new ArrayList<>(coordinators);
                Collections.rotate(order, -coordinators.indexOf(coordinator));
                String name = "r" + round + "-sentinel-" + coordinator.name();
                Discovery sentinels = new Discovery.Sentinels(order, installation.servers(), login);
                repeat(SENTINEL_MILLIS, new DiscoveringWriter(recorder, name, sentinels, TIMEOUT_MILLIS, login));
            }
            Wait.millis(POLL_MILLIS / coordinators.size());
        }
        for (String tag : installation.layout().tags()) {
            repeat(WRITE_MILLIS, new MapWriter(recorder, maps, "r" + round + "-map", tag, login));
            installation
                    .servers()
                    .forEach(server -> repeat(PROBE_MILLIS, new DirectWriter(recorder, tag, server, login)));
        }
    }

    public MapFollower maps() {
        return maps;
    }

    private void repeat(long pauseMillis, Task task) {
        Runnable loop = () -> {
            try (task) {
                while (running) {
                    task.run();
                    Wait.millis(pauseMillis);
                }
            }
        };
        clients.add(CompletableFuture.runAsync(loop, job -> new Thread(job, "client").start()));
    }

    /** Waits for the last requests, and throws if a client has crashed. */
    @Override
    public void close() {
        running = false;
        clients.forEach(CompletableFuture::join);
    }
}
