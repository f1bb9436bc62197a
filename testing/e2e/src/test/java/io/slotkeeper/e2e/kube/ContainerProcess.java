package io.slotkeeper.e2e.kube;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One container: a process that is started again when it ends, and commands beside it. There is none while its image cannot be
 * pulled. For one thread, but for signals.
 */
final class ContainerProcess {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([A-Za-z_][A-Za-z0-9_]*)\\)");

    private final Pod pod;
    private final Container container;
    private final PodFiles files;
    private final CpuShares shares;
    private final Registry registry;
    private final Path log;
    private final Map<String, String> environment;
    private volatile Process process;
    private Optional<String> refusal = Optional.empty();
    private boolean tried;
    private long startedAt;

    /**
     * Nothing runs yet.
     *
     * @param pod with its address
     */
    ContainerProcess(Pod pod, Container container, PodFiles files, Machine machine) {
        this.pod = pod;
        this.container = container;
        this.files = files;
        this.shares = machine.shares();
        this.registry = machine.registry();
        this.log = machine.logs().resolve(pod.getMetadata().getName() + "." + container.getName() + ".log");
        this.environment = new TreeMap<>(Program.environment());
        environment.putAll(machine.variables());
        for (EnvVar variable : container.getEnv()) {
            environment.put(variable.getName(), files.outside(container, value(pod, variable)));
        }
    }

    private static String value(Pod pod, EnvVar variable) {
        if (variable.getValueFrom() == null) {
            return variable.getValue();
        }
        String field = variable.getValueFrom().getFieldRef().getFieldPath();
        return switch (field) {
            case "status.podIP" -> pod.getStatus().getPodIP();
            case "metadata.name" -> pod.getMetadata().getName();
            default -> throw new IllegalArgumentException("field " + field);
        };
    }

    Container container() {
        return container;
    }

    /** Pulls its image and starts it, for the first time or again. */
    void start() {
        tried = true;
        startedAt = System.nanoTime();
        refusal = process == null ? registry.refusal(pod, container.getImage()) : Optional.empty();
        if (refusal.isPresent()) {
            return;
        }
        List<String> command = new ArrayList<>(
                container.getCommand().isEmpty() ? Program.entryPoint(container.getImage()) : container.getCommand());
        command.addAll(container.getArgs());
        process = exec(command);
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Whether it has ended with exit code 0. */
    boolean hasSucceeded() {
        return process != null && !process.isAlive() && process.exitValue() == 0;
    }

    /** What a kubelet says of it. */
    ContainerStatus status() {
        ContainerStatusBuilder status = new ContainerStatusBuilder().withName(container.getName());
        if (isAlive()) {
            return status.withNewState()
                    .withNewRunning()
                    .endRunning()
                    .endState()
                    .build();
        }
        boolean pulled = process != null;
        return status.withNewState()
                .withNewWaiting(
                        pulled ? "the container has ended" : refusal.orElse(""),
                        pulled ? "CrashLoopBackOff" : refusal.isPresent() ? "ImagePullBackOff" : "ContainerCreating")
                .endState()
                .build();
    }

    /** Whether it does not run, and its last start, if there was one, was that long ago. */
    boolean isDue(long nanos) {
        return !isAlive() && (!tried || System.nanoTime() - startedAt >= nanos);
    }

    /** SIGTERM. */
    void terminate() {
        if (process != null) {
            process.destroy();
        }
    }

    /** SIGKILL. */
    void kill() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** Waits for its end; whether it came in time. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return process == null || process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts a command in it: its own, a probe or a hook. */
    Process exec(List<String> command) {
        List<String> words = command.stream()
                .map(word -> files.outside(container, expanded(word)))
                .toList();
        ProcessBuilder builder = new ProcessBuilder(Program.resolved(words))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            Process started = ProcessReaper.start(builder);
            shares.give(started, pod, container);
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String expanded(String word) {
        Matcher references = REFERENCE.matcher(word);
        return references.replaceAll(
                found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group())));
    }
}
