package io.slotkeeper.bench.soak;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Processes that only consume CPU time. They never outlive this JVM. Thread-safe. */
final class Burners implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();

    private Burners() {}

    /** Starts this many processes. */
    static Burners start(int count) {
        Burners burners = new Burners();
        try {
            for (int i = 0; i < count; i++) {
                burners.add(ProcessReaper.start(new ProcessBuilder("sh", "-c", "while :; do :; done")));
            }
            return burners;
        } catch (IOException e) {
            burners.close();
            throw new BenchFailure("Cannot start a shell to load the CPUs: " + e.getMessage(), e);
        }
    }

    private synchronized void add(Process process) {
        processes.add(process);
    }

    /** Fails if a process has exited, because the machine was then less busy than intended. */
    synchronized void requireAlive() {
        if (!processes.stream().allMatch(Process::isAlive)) {
            throw new BenchFailure("A process that should keep a core busy was killed from outside.");
        }
    }

    @Override
    public synchronized void close() {
        processes.forEach(Process::destroyForcibly);
    }
}
