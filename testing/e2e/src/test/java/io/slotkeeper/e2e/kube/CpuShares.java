package io.slotkeeper.e2e.kube;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who gets how much of a busy processor, as a kubelet arranges it by control groups: each container in proportion to the CPU it
 * requests. Clients, operator and API server run on this machine too, but would not in earnest: they come after the pods. Where the
 * machine lets nobody make control groups (version 1, by root), every process counts the same. Thread-safe.
 */
final class CpuShares implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CpuShares.class);
    private static final Path CONTROLLER = Path.of("/sys/fs/cgroup/cpu");
    private static final int OF_A_CORE = 1024;
    private static final long OF_ALL_PODS = 16L * OF_A_CORE;
    /** The least that the kernel knows; for containers that request nothing. */
    private static final long LEAST = 2;

    private final Path pods =
            CONTROLLER.resolve("slotkeeper-" + ProcessHandle.current().pid());
    private final boolean arranged;

    CpuShares() {
        arranged = Files.isWritable(CONTROLLER.resolve("cpu.shares"));
        if (arranged) {
            make(pods, OF_ALL_PODS);
        } else {
            LOG.info("{} cannot be written: requests of CPU have no effect", CONTROLLER);
        }
    }

    /** Gives a container's new process, and all that it will start, its share. */
    void give(Process process, Pod pod, Container container) {
        if (!arranged) {
            return;
        }
        Path group = pods.resolve(pod.getMetadata().getUid() + "." + container.getName());
        make(group, Math.max(LEAST, shares(container)));
        try {
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
        } catch (IOException e) {
            LOG.debug("Process {} has ended already: {}", process.pid(), e.getMessage());
        }
    }

    private static long shares(Container container) {
        Quantity cpu =
                container.getResources() == null || container.getResources().getRequests() == null
                        ? null
                        : container.getResources().getRequests().get("cpu");
        return cpu == null
                ? 0
                : cpu.getNumericalAmount()
                        .multiply(BigDecimal.valueOf(OF_A_CORE))
                        .longValue();
    }

    private static void make(Path group, long shares) {
        try {
            Files.createDirectories(group);
            Files.writeString(group.resolve("cpu.shares"), Long.toString(shares));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the groups when their processes, which were told to end, have done so. */
    @Override
    public void close() {
        if (!arranged) {
            return;
        }
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(pods, Files::isDirectory)) {
            for (Path group : groups) {
                Awaitility.await("the processes of " + group + " have ended")
                        .until(() ->
                                Files.readString(group.resolve("cgroup.procs")).isEmpty());
                Files.delete(group);
            }
            Files.delete(pods);
        } catch (IOException e) {
            LOG.warn("Control groups are left at {}: {}", pods, e.getMessage());
        }
    }
}
