package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.slotkeeper.k8s.api.ExporterSpec;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Renders the {@code redis_exporter} sidecar. It has no probes, so that a slow scrape cannot make its pod unready. */
final class Exporter {
    static final String PORT_NAME = "redis-metrics";

    private Exporter() {}

    /** Returns the container, or nothing if the spec has no exporter. */
    static List<Container> containers(RedisClusterSpec spec) {
        ExporterSpec exporter = spec.monitoring().exporter();
        if (exporter == null) {
            return List.of();
        }
        return List.of(new ContainerBuilder()
                .withName("exporter")
                .withImage(exporter.image())
                .withImagePullPolicy(Pods.PULL_POLICY)
                .withEnv(environment(spec))
                .withPorts(Pods.port(PORT_NAME, Ports.EXPORTER))
                .withResources(Objects.requireNonNullElseGet(
                        exporter.resources(), () -> Pods.resources("10m", "32Mi", "128Mi")))
                .withSecurityContext(SecurityContexts.ofContainer(spec))
                .withTerminationMessagePolicy(Pods.LOGS_ON_ERROR)
                .build());
    }

    private static List<EnvVar> environment(RedisClusterSpec spec) {
        List<EnvVar> environment = new ArrayList<>();
        environment.add(
                Pods.env("REDIS_ADDR", (spec.tls() == null ? "redis" : "rediss") + "://127.0.0.1:" + Ports.REDIS));
        // Through /scrape, anyone could read keys, or have the password sent to a server of their choice.
        environment.add(Pods.env("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true"));
        if (spec.auth() != null) {
            environment.add(Pods.secretEnv("REDIS_PASSWORD", spec.auth().secretName(), "password", false));
        }
        if (spec.tls() != null) {
            // The connection does not leave the pod, and the certificate does not name the loopback address.
            environment.add(Pods.env("REDIS_EXPORTER_SKIP_TLS_VERIFICATION", "true"));
        }
        return environment;
    }
}
