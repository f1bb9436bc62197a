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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Renders the StatefulSet and the ConfigMap of the coordinators.
 *
 * <p>The coordinators address each other by the DNS names of their pods, because IP addresses change. The pods start in
 * parallel, because a new Raft group forms only when all its members are up. Updates restart one pod at a time.
 *
 * <p>No pod template depends on the number of coordinators, so changing that number restarts nothing.
 */
final class CoordinatorPods {
    private static final String DATA_DIR = "/data";
    private static final String CONFIG_DIR = "/etc/slotkeeper/coordinator";
    /** The time for a terminating coordinator to transfer the leadership and close its log. */
    private static final long GRACE_SECONDS = 30;

    private final RenderRequest request;
    private final RedisClusterSpec spec;
    private final CoordinatorsSpec coordinators;
    private final ResourceNames names;
    private final TopologyAccess topology;

    CoordinatorPods(RenderRequest request) {
        this.request = request;
        this.spec = request.spec();
        this.coordinators = spec.coordinators();
        this.names = request.names();
        this.topology = new TopologyAccess(request);
    }

    StatefulSet render() {
        PodTemplateSpec template =
                new PodTemplates(request, "coordinators").merge(encrypted(template()), coordinators.podTemplate());
        String digest = Digest.of(template);
        Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
        annotations.put(ResourceNames.RENDERED, digest);
        // This annotation is not part of the hash, so a change of it does not wait for a maintenance window.
        request.initialSize().ifPresent(size -> annotations.put(ResourceNames.FIRST_SIZE, size));
        request.inherited().encryption().annotate(annotations);
        template.getMetadata().setAnnotations(annotations);
        return new StatefulSetBuilder()
                .withMetadata(names.metadata(names.coordinators(), names.labels(ResourceNames.COORDINATOR)))
                .withNewSpec()
                .withReplicas(request.coordinatorPods())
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
                        Pods.claim(names.dataVolume(), coordinators.storageSize(), coordinators.storageClassName()))
                .endSpec()
                .build();
    }

    /**
     * Returns the update strategy.
     *
     * <p>Outside the maintenance windows, a partition keeps the running pods on their old template, even if they are
     * recreated. The outdated pods above the partition cannot start, so they get the new template.
     *
     * <p>While a coordinator is unavailable, {@code OnDelete} stops all restarts, and a recreated pod gets the new
     * template. A partition would also stop the restarts, but would keep that pod on the old template.
     */
    private StatefulSetUpdateStrategy strategy(String digest) {
        int partition = request.windowOpen() ? 0 : firstOrdinalToUpdate(digest);
        if (partition == 0 && request.coordinatorUnavailable()) {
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

    private int firstOrdinalToUpdate(String digest) {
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
                .withNewSpecLike(Pods.spreadSpec(request, selector))
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withContainers(container())
                .withVolumes(
                        Pods.configMap("config", names.coordinators()), Pods.emptyDir("tmp"), Pods.apiTokens(names))
                .addAllToVolumes(topology.volumes())
                .endSpec()
                .build();
    }

    private PodTemplateSpec encrypted(PodTemplateSpec template) {
        Container container = template.getSpec().getContainers().get(0);
        request.inherited().encryption().addTo(template.getSpec(), container, names.coordinatorCertificate());
        if (request.hasApiTls()) {
            Encryption.secureApi(container, names);
        }
        return template;
    }

    private Container container() {
        return new ContainerBuilder()
                .withName("coordinator")
                .withImage(request.coordinatorImage())
                .withImagePullPolicy(Pods.PULL_POLICY)
                .withArgs(arguments())
                .withTerminationMessagePolicy(Pods.LOGS_ON_ERROR)
                .withEnv(
                        Pods.fieldEnv("POD_IP", "status.podIP"),
                        Pods.fieldEnv("POD_NAME", "metadata.name"),
                        // An environment variable instead of a flag, because the first release does not start with an
                        // unknown flag.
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
                .withSecurityContext(SecurityContexts.ofContainer(spec))
                // Allow an hour: coordinators of the first release respond only when their group has formed, and may be
                // waiting for others that cannot start.
                .withStartupProbe(Pods.httpProbe("/health/live", Ports.HTTP, 2, 1800))
                // A rolling update must restart the next coordinator only when this one is serving, not as soon as its
                // process runs.
                .withReadinessProbe(Pods.httpProbe("/health/live?serving", Ports.HTTP, 5, 2))
                .withLivenessProbe(Pods.httpProbe("/health/live", Ports.HTTP, 10, 6))
                .withVolumeMounts(
                        Pods.mount("config", CONFIG_DIR),
                        Pods.mount(names.dataVolume(), DATA_DIR),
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
                "--failover-min-interval=" + failover.minIntervalMillis() + "ms",
                "--lease=" + failover.leaseMillis() + "ms",
                "--promote-partitioned=" + failover.promotePartitioned(),
                "--write-safety=" + failover.writeSafety().name().toLowerCase(Locale.ROOT)));
        // These flags are omitted by default, because a new flag in the template would restart the pods.
        if (Boolean.TRUE.equals(failover.uncleanRecovery())) {
            arguments.add("--unclean-recovery=true");
        }
        if (Boolean.TRUE.equals(failover.allowDataLoss())) {
            arguments.add("--allow-data-loss=all");
        }
        if (spec.backup() != null && spec.backup().maxAgeHours() != null) {
            arguments.add("--backup-max-age=" + spec.backup().maxAgeHours() + "h");
        }
        if (failover.preferredZone() != null) {
            arguments.add("--preferred-zone=" + failover.preferredZone());
        }
        if (failover.failbackAfterSeconds() != null) {
            arguments.add("--failback-after=" + failover.failbackAfterSeconds() + "s");
        }
        return arguments;
    }

    /**
     * Renders the configuration file, which a coordinator reads when it starts. It has the settings that a running group
     * does not need: the members of the group, and the initial cluster size. Until the cluster is formed, the
     * {@link ResourceNames#FIRST_SIZE} annotation restarts the pods when these change.
     */
    ConfigMap configuration() {
        // A group passes through an even size when it grows or shrinks, but a coordinator accepts only 1, 3 or 5 peers.
        List<String> ids = names.coordinatorIds(request.coordinatorPods() | 1);
        String text = "shards: " + Math.max(1, spec.shards()) + "\nreplicas: " + spec.replicasPerShard() + "\n"
                + yamlList("seeds", ids, id -> names.coordinatorHost(id) + ":" + Ports.CLUSTER)
                + yamlList("peers", ids, id -> id + "=" + names.coordinatorHost(id) + ":" + Ports.RAFT)
                // A claim stays bound to its volume, so an empty data directory means that the data was lost.
                + (ids.size() > 1 ? "replace-when-empty: true\n" : "")
                + "cluster-name: \"" + names.prefix() + "\"\n";
        return new ConfigMapBuilder()
                .withMetadata(names.metadata(names.coordinators(), names.labels(ResourceNames.COORDINATOR)))
                .addToData("coordinator.yaml", text)
                .build();
    }

    private static String yamlList(String key, List<String> ids, UnaryOperator<String> item) {
        return ids.stream().map(item).collect(Collectors.joining("\", \"", key + ": [\"", "\"]\n"));
    }

    /**
     * Returns the seeds of the agents. The headless Service resolves to all coordinators. The first pod, which always
     * exists, is named too, because removing it from the template would restart all Redis pods.
     */
    static String seeds(ResourceNames names) {
        return names.coordinatorHost(names.coordinatorId(0)) + ":" + Ports.CLUSTER + "," + names.coordinatorsHost()
                + ":" + Ports.CLUSTER;
    }

    /** Returns the REST base URLs of the first {@code count} coordinators, separated by commas. */
    static String urls(RenderRequest request, int count) {
        ResourceNames names = request.coordinatorNames();
        return names.coordinatorIds(count).stream()
                .map(id ->
                        (request.hasApiTls() ? "https://" : "http://") + names.coordinatorHost(id) + ":" + Ports.HTTP)
                .collect(Collectors.joining(","));
    }
}
