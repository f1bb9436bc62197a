package io.slotkeeper.e2e.kube;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The processes of a pod, as a kubelet treats them:
 *
 * <pre>
 * 1 sidecars (init containers that restart always) start, then, when all of them run, the containers
 * 2 what ends is started again
 * 3 at the end all preStop hooks run side by side; then the containers get SIGTERM, when they have ended the sidecars
 * 4 after the grace period everything left gets SIGKILL
 * </pre>
 *
 * <p>A pod that never restarts has no sidecars here: its containers run once, and their exit codes are its phase.
 *
 * It has a thread of its own; methods may be called from any.
 */
final class RunningPod {
    private static final long LOOK_NANOS = 50_000_000;
    /** A kubelet waits ten times as long. */
    private static final long BACK_OFF_NANOS = 1_000_000_000;

    private final Pod pod;
    private final PodFiles files;
    private final List<ContainerProcess> sidecars;
    private final List<ContainerProcess> containers;
    private final Consumer<PodStatus> listener;
    private final Thread thread;
    /** All sidecars have run; for the pod's thread. */
    private boolean begun;

    private volatile boolean ending;
    private volatile boolean lost;

    /**
     * Starts it.
     *
     * @param pod with its address
     * @param listener is told its readiness and how its containers are, whenever that changes, on the pod's thread
     */
    RunningPod(Pod pod, PodFiles files, Machine machine, Consumer<PodStatus> listener) {
        this.pod = pod;
        this.files = files;
        this.sidecars = processes(pod.getSpec().getInitContainers(), machine);
        this.containers = processes(pod.getSpec().getContainers(), machine);
        this.listener = listener;
        this.thread = new Thread(this::live, "pod-" + pod.getMetadata().getName());
        thread.setDaemon(true);
        thread.start();
    }

    private List<ContainerProcess> processes(List<Container> all, Machine machine) {
        return all.stream()
                .map(container -> new ContainerProcess(pod, container, files, machine))
                .toList();
    }

    String uid() {
        return pod.getMetadata().getUid();
    }

    String name() {
        return pod.getMetadata().getName();
    }

    /** Ends it as a kubelet does. Returns at once. */
    void end() {
        ending = true;
    }

    boolean hasEnded() {
        return !thread.isAlive();
    }

    /** Kills everything, as when the machine loses its power; returns when it is gone. */
    void lose() {
        lost = true;
        all().forEach(ContainerProcess::kill);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        all().forEach(ContainerProcess::kill);
    }

    void follow(Pod now) {
        files.follow(now);
    }

    private List<ContainerProcess> all() {
        List<ContainerProcess> all = new ArrayList<>(containers);
        all.addAll(sidecars);
        return all;
    }

    private void live() {
        try {
            List<Readiness> probes = containers.stream()
                    .map(each -> new Readiness(each, pod.getStatus().getPodIP()))
                    .toList();
            if (runsOnce()) {
                runOnce();
                return;
            }
            PodStatus told = null;
            while (!ending && !lost) {
                startWhatDoesNotRun();
                PodStatus now = status(areReady(probes));
                if (!now.equals(told)) {
                    told = now;
                    listener.accept(now);
                }
                LockSupport.parkNanos(LOOK_NANOS);
            }
            if (!lost) {
                endInOrder();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            all().forEach(ContainerProcess::kill);
        }
    }

    private boolean runsOnce() {
        return "Never".equals(pod.getSpec().getRestartPolicy());
    }

    private void runOnce() throws InterruptedException {
        containers.forEach(ContainerProcess::start);
        listener.accept(status(false));
        while (!ending && !lost && containers.stream().anyMatch(ContainerProcess::isAlive)) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        if (ending) {
            endInOrder();
        } else if (!lost) {
            boolean good = containers.stream().allMatch(ContainerProcess::hasSucceeded);
            listener.accept(status(false)
                    .edit()
                    .withPhase(good ? "Succeeded" : "Failed")
                    .build());
        }
    }

    private static boolean areReady(List<Readiness> probes) throws InterruptedException {
        for (Readiness probe : probes) {
            if (!probe.isReady()) {
                return false;
            }
        }
        return true;
    }

    private PodStatus status(boolean ready) {
        return new PodStatusBuilder()
                .withPhase("Running")
                .withPodIP(pod.getStatus().getPodIP())
                .withConditions(new PodConditionBuilder()
                        .withType("Ready")
                        .withStatus(ready ? "True" : "False")
                        .build())
                .withInitContainerStatuses(
                        sidecars.stream().map(ContainerProcess::status).toList())
                .withContainerStatuses(
                        containers.stream().map(ContainerProcess::status).toList())
                .build();
    }

    private void startWhatDoesNotRun() {
        sidecars.forEach(this::startIfDue);
        if (begun || sidecars.stream().allMatch(ContainerProcess::isAlive)) {
            begun = true;
            containers.forEach(this::startIfDue);
        }
    }

    private void startIfDue(ContainerProcess process) {
        if (!lost && process.isDue(BACK_OFF_NANOS)) {
            process.start();
        }
    }

    private void endInOrder() throws InterruptedException {
        long end = System.nanoTime()
                + Duration.ofSeconds(pod.getSpec().getTerminationGracePeriodSeconds())
                        .toNanos();
        List<Process> hooks = all().stream()
                .filter(process -> process.container().getLifecycle() != null && process.isAlive())
                .map(process -> process.exec(process.container()
                        .getLifecycle()
                        .getPreStop()
                        .getExec()
                        .getCommand()))
                .toList();
        for (Process hook : hooks) {
            while (hook.isAlive() && !lost && left(end).toMillis() > 0) {
                LockSupport.parkNanos(LOOK_NANOS);
            }
            hook.destroyForcibly();
        }
        terminate(containers, end);
        terminate(sidecars, end);
    }

    private static void terminate(List<ContainerProcess> processes, long end) throws InterruptedException {
        processes.forEach(ContainerProcess::terminate);
        for (ContainerProcess process : processes) {
            if (!process.awaitEnd(left(end))) {
                process.kill();
            }
        }
    }

    private static Duration left(long end) {
        return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
    }
}
