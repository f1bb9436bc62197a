package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategyBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategyBuilder;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.api.FailoverSpec;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The StatefulSet of the coordinators. They know each other by the names of their pods, since addresses change. A new group
 * forms only once all are there, so they start together; changes are rolled out one pod after the other.
 */
final class CoordinatorPods {
    private static final String DATA_DIR = "/data";
    private static final String CONFIG_DIR = "/etc/slotkeeper/coordinator";
    /** The leader hands over, the log is closed. */
    private static final long GRACE_SECONDS = 30;

    private final Request request;
    private final RedisClusterSpec spec;
    private final CoordinatorsSpec coordinators;
    private final ResourceNames names;
    private final TopologyAccess topology;

    CoordinatorPods(Request request) {
        this.request = request;
        this.spec = request.spec();
        this.coordinators = spec.coordinators();
        this.names = request.names();
        this.topology = new TopologyAccess(spec);
    }

    StatefulSet render() {
        PodTemplateSpec template = template();
        String digest = Digest.of(template);
        Map<String, String> annotations = new TreeMap<>(Map.of(ResourceNames.RENDERED, digest));
        // Not in the digest: no maintenance window is waited for.
        request.firstSize().ifPresent(size -> annotations.put(ResourceNames.FIRST_SIZE, size));
        template.getMetadata().setAnnotations(annotations);
        return new StatefulSetBuilder()
                .withMetadata(names.metadata(names.coordinators(), names.labels(ResourceNames.COORDINATOR)))
                .withNewSpec()
                .withReplicas(coordinators.count())
                .withServiceName(names.coordinators())
                .withPodManagementPolicy("Parallel")
                .withUpdateStrategy(strategy(digest))
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted(spec.whenDeleted().name())
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withNewSelector()
                .withMatchLabels(names.selector(ResourceNames.COORDINATOR))
                .endSelector()
                .withTemplate(template)
                .withVolumeClaimTemplates(
                        Pods.claim("data", coordinators.storageSize(), coordinators.storageClassName()))
                .endSpec()
                .build();
    }

    /**
     * Outside the maintenance windows the pods that run stay what they were, also when they come back. Those of higher ordinals
     * cannot start: they follow the template. While one is away the StatefulSet restarts none, and what comes back is new: a
     * partition would do the first, but keep that pod what it was.
     */
    private StatefulSetUpdateStrategy strategy(String digest) {
        int partition = request.windowOpen() ? 0 : firstThatFollows(digest);
        if (partition == 0 && request.coordinatorAway()) {
            return new StatefulSetUpdateStrategyBuilder().withType("OnDelete").build();
        }
        StatefulSetUpdateStrategy strategy =
                new StatefulSetUpdateStrategyBuilder().withType("RollingUpdate").build();
        if (!request.windowOpen()) {
            strategy.setRollingUpdate(new RollingUpdateStatefulSetStrategyBuilder()
                    .withPartition(partition)
                    .build());
        }
        return strategy;
    }

    private int firstThatFollows(String digest) {
        return request.runningCoordinators().entrySet().stream()
                .filter(pod -> !pod.getValue().equals(digest))
                .mapToInt(pod -> pod.getKey() + 1)
                .max()
                .orElse(0);
    }

    private PodTemplateSpec template() {
        Map<String, String> selector = names.selector(ResourceNames.COORDINATOR);
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(names.labels(ResourceNames.COORDINATOR))
                .endMetadata()
                .withNewSpecLike(Pods.spread(request, selector))
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withContainers(container())
                .withVolumes(
                        Pods.configMap("config", names.coordinators()), Pods.emptyDir("tmp"), Pods.apiTokens(names))
                .addAllToVolumes(topology.volumes())
                .endSpec()
                .build();
    }

    private Container container() {
        return new ContainerBuilder()
                .withName("coordinator")
                .withImage(Objects.requireNonNullElse(
                        coordinators.image(), request.images().coordinator()))
                .withImagePullPolicy(Pods.PULL)
                .withArgs(arguments())
                .withEnv(
                        Pods.fact("POD_IP", "status.podIP"),
                        Pods.fact("POD_NAME", "metadata.name"),
                        // No argument: the first release would not start with one that it does not know.
                        Pods.env("SLOTKEEPER_GROUPING", "names"),
                        Pods.javaOptions(),
                        Pods.apiToken())
                .addAllToEnv(topology.environment())
                .withPorts(
                        Pods.port("http", Ports.HTTP),
                        Pods.port("cluster", Ports.CLUSTER),
                        Pods.port("raft", Ports.RAFT),
                        Pods.port("topology", Ports.TOPOLOGY))
                .withResources(Objects.requireNonNullElseGet(
                        coordinators.resources(), () -> Pods.resources("250m", "512Mi", "1280Mi")))
                .withSecurityContext(Pods.containerSecurity())
                // Those of the first release answer once their group is there, and may wait for others that cannot
                // start: for an hour.
                .withStartupProbe(Pods.http("/health/live", Ports.HTTP, 2, 1800))
                // The next one is restarted when this one serves, not when its process works.
                .withReadinessProbe(Pods.http("/health/live?serving", Ports.HTTP, 5, 2))
                .withLivenessProbe(Pods.http("/health/live", Ports.HTTP, 10, 6))
                .withVolumeMounts(
                        Pods.mount("config", CONFIG_DIR),
                        Pods.mount("data", DATA_DIR),
                        Pods.mount("tmp", "/tmp"),
                        Pods.mount(Pods.API_VOLUME, Pods.API_DIR))
                .addAllToVolumeMounts(topology.mounts(Map.of()))
                .build();
    }

    private List<String> arguments() {
        FailoverSpec failover = spec.failover();
        List<String> arguments = new ArrayList<>(List.of(
                "--config=" + CONFIG_DIR + "/coordinator.yaml",
                "--id=$(POD_NAME)",
                "--host=$(POD_IP)",
                "--http-port=" + Ports.HTTP,
                "--cluster-port=" + Ports.CLUSTER,
                "--raft-port=" + Ports.RAFT,
                "--bridge-port=" + coordinators.bridgePort(),
                "--data-dir=" + DATA_DIR + "/log",
                "--api-tokens-file=" + Pods.API_DIR + "/" + ApiTokens.FILE,
                "--seeds=" + addresses(request, Ports.CLUSTER),
                "--failover-min-interval=" + failover.minIntervalMillis() + "ms",
                "--lease=" + failover.leaseMillis() + "ms",
                "--promote-partitioned=" + failover.promotePartitioned(),
                "--write-safety=" + failover.writeSafety().name().toLowerCase(Locale.ROOT)));
        if (coordinators.count() > 1) {
            // A claim is bound to its volume for good: what comes back empty was lost.
            arguments.add("--replace-when-empty");
        }
        arguments.add("--peers="
                + names.coordinatorIds(coordinators.count()).stream()
                        .map(id -> id + "=" + names.coordinatorHost(id) + ":" + Ports.RAFT)
                        .collect(Collectors.joining(",")));
        return arguments;
    }

    /**
     * The configuration file: what counts only until the cluster is formed. For so long {@link ResourceNames#FIRST_SIZE} restarts
     * the pods when it changes.
     */
    ConfigMap configuration() {
        return new ConfigMapBuilder()
                .withMetadata(names.metadata(names.coordinators(), names.labels(ResourceNames.COORDINATOR)))
                .addToData(
                        "coordinator.yaml",
                        "shards: " + spec.shards() + "\nreplicas: " + spec.replicasPerShard() + "\n")
                .build();
    }

    /** {@code host:port} of every coordinator, with commas. */
    static String addresses(Request request, int port) {
        ResourceNames names = request.names();
        return names.coordinatorIds(request.spec().coordinators().count()).stream()
                .map(id -> names.coordinatorHost(id) + ":" + port)
                .collect(Collectors.joining(","));
    }

    /** Base addresses of their REST interfaces, with commas. */
    static String urls(Request request) {
        ResourceNames names = request.names();
        return names.coordinatorIds(request.spec().coordinators().count()).stream()
                .map(id -> "http://" + names.coordinatorHost(id) + ":" + Ports.HTTP)
                .collect(Collectors.joining(","));
    }
}
