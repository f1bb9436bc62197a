package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs and upgrades the Kubernetes operator with the commands of docs/kubernetes.md. */
final class Chart {
    private static final String NAMESPACE = "slotkeeper-system";
    private static final String CURRENT =
            Environment.DEPLOY.resolve("helm/slotkeeper").toString();
    private static final Pattern CRD_COMMAND = Pattern.compile("kubectl apply[^`\\n]*crd\\.yaml");

    private static boolean isCurrent;

    private Chart() {}

    /** Installs this version, or upgrades to it. */
    static synchronized void installCurrent() {
        String images = Environment.images();
        if (!isCurrent) {
            Commands.run(crdCommand());
            install(CURRENT, images, "--reuse-values");
            isCurrent = true;
        }
    }

    /** Replaces the installation with the previous release. This deletes every {@code RedisCluster}. */
    static synchronized void installPrevious() {
        String chart = Environment.previousChart();
        String images = Environment.previousImages();
        isCurrent = false;
        Commands.run("helm uninstall slotkeeper --ignore-not-found --wait --namespace " + NAMESPACE);
        Commands.run(
                "kubectl delete crd redisclusters.slotkeeper.io rediscoordinatorsets.slotkeeper.io --ignore-not-found");
        install(chart, images, "--reset-values");
    }

    /** Installs this version with Roles in one namespace, and no other rights. */
    static synchronized void installFor(Namespace watched) {
        installCurrent();
        isCurrent = false;
        install(CURRENT, Environment.images(), "--set=watchNamespaces={" + watched.name() + "}");
    }

    /** Undoes {@link #installFor}. */
    static synchronized void watchAllNamespaces() {
        install(CURRENT, Environment.images(), "--reset-values");
    }

    /** Returns the metrics of each of the operator's pods. */
    static List<String> metrics() {
        Namespace namespace = new Namespace(NAMESPACE);
        return namespace.list("pods").keySet().stream()
                .map(pod -> namespace.metrics(pod, 8080))
                .toList();
    }

    private static void install(String chart, String images, String valuesOption) {
        Namespace.create(NAMESPACE);
        String values = Stream.of("operator", "coordinator", "agent")
                .map(part -> "images." + part + "=" + images.replace("%s", part))
                .collect(Collectors.joining(","));
        Commands.run(List.of(
                "helm",
                "upgrade",
                "--install",
                "slotkeeper",
                chart,
                "--namespace",
                NAMESPACE,
                valuesOption,
                "--set",
                values,
                "--wait",
                "--timeout=5m"));
    }

    /** Kills the operator's pods. Their Deployment starts new ones. */
    static void killOperator() {
        Commands.run("kubectl delete pods --all --grace-period=1 --namespace " + NAMESPACE);
    }

    private static String crdCommand() {
        try {
            Matcher command = CRD_COMMAND.matcher(Files.readString(Path.of("../../docs/kubernetes.md")));
            assertThat(command.find())
                    .as("docs/kubernetes.md has the command that applies the CRD")
                    .isTrue();
            return command.group().replace("deploy/kubernetes", Environment.DEPLOY.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
