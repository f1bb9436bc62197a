package io.slotkeeper.k8s.cli;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.k8s.OperatorProcess;
import io.slotkeeper.k8s.OperatorProcess.OperatorOptions;
import io.slotkeeper.k8s.render.Images;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Implements {@code slotkeeper operator}, which runs the Kubernetes operator. */
@Command(
        name = "operator",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs the Kubernetes operator, which creates and reconciles the pods of"
                + " each RedisCluster, RedisGroup and RedisCoordinatorSet. Connects to the API server as kubectl does:"
                + " with the service account inside a pod, otherwise with the kubeconfig.")
final class OperatorCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Option(
            names = "--namespaces",
            paramLabel = "NAMESPACE",
            split = ",",
            description = "Namespaces to watch. Repeat the flag or give a"
                    + " comma-separated list. Default: all namespaces.")
    List<String> namespaces = List.of();

    @Option(
            names = "--coordinator-image",
            paramLabel = "IMAGE",
            description = "Coordinator image for clusters whose spec names none. Default: the image of this release.")
    String coordinatorImage;

    @Option(
            names = "--agent-image",
            paramLabel = "IMAGE",
            description = "Agent image for clusters whose spec names none. Default: the image of this release.")
    String agentImage;

    @Option(
            names = "--lease-namespace",
            paramLabel = "NAMESPACE",
            description = "Namespace of the Lease slotkeeper-operator, which elects one leader among"
                    + " several instances. Default: no leader election, so only one instance may run.")
    String leaseNamespace;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "0",
            description =
                    "Port of the metrics and the health endpoints, on all interfaces. 0 disables them. Default: ${DEFAULT-VALUE}.")
    int httpPort;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "YAML settings file. Its keys are the flag names without the"
                    + " leading dashes. Can also be set with SLOTKEEPER_CONFIG.")
    Path config;

    @Override
    public Integer call() {
        if (httpPort < 0 || httpPort > 65_535) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--http-port: " + httpPort
                            + " is not a port: use 1 to 65535, or 0 to disable the health endpoints.");
        }
        Terminal terminal = Terminal.of(spec);
        StopSignal signal = StopSignal.listen();
        Config server = Config.autoConfigure(null);
        KubernetesClient client =
                new KubernetesClientBuilder().withConfig(server).build();
        try (OperatorProcess operator = new OperatorProcess(client, options())) {
            start(operator, server);
            terminal.message("operator is running against the API server " + server.getMasterUrl()
                    + "; press Ctrl-C to stop it");
            CompletableFuture.anyOf(signal.received(), operator.leadershipLost(), operator.kindInstalled())
                    .join();
            if (!signal.isStopped()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "This instance of the Kubernetes operator "
                                + (operator.leadershipLost().isDone()
                                        ? "has lost the leadership and exits."
                                        : "exits, because a missing CRD has been installed.")
                                + " Its supervisor should restart it.");
            }
            terminal.message("operator is stopping");
        }
        return signal.await().code();
    }

    private static void start(OperatorProcess operator, Config server) {
        try {
            operator.start();
        } catch (RuntimeException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The Kubernetes operator cannot start with the API server " + server.getMasterUrl() + ": "
                            + rootCauseMessage(e)
                            + ". Install the CRD and the RBAC rules from deploy/kubernetes first; see docs/kubernetes.md.",
                    e);
        }
    }

    private OperatorOptions options() {
        Images defaults = Images.ofRelease(Images.VERSION);
        return new OperatorOptions(
                Set.copyOf(namespaces),
                new Images(
                        Objects.requireNonNullElse(coordinatorImage, defaults.coordinator()),
                        Objects.requireNonNullElse(agentImage, defaults.agent())),
                Optional.ofNullable(leaseNamespace),
                httpPort);
    }

    /** Returns the message of the root cause of a failure. */
    private static String rootCauseMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }
}
