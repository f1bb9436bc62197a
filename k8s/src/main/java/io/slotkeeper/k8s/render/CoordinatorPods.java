package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategyBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategyBuilder;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.api.FailoverSpec;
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
final class CoordinatorPods extends Pods {
    private static final String DATA_DIR = "/data";
    private static final String CONFIG_DIR = "/etc/slotkeeper/coordinator";
    /** The time for a terminating coordinator to transfer the leadership and close its log. */
    private static final long GRACE_SECONDS = 30;

    private final CoordinatorsSpec coordinators;

    CoordinatorPods(RenderRequest request) {
        super(request);
        this.coordinators = spec.coordinators();
    }

    StatefulSet render() {
        PodTemplateSpec template =
                new PodTemplates(request, "coordinators").merge(template(), coordinators.podTemplate());
        String digest = Digest.of(template);
        Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
        annotations.put(ResourceNames.RENDERED, digest);
        // This annotation is not part of the hash, so a change of it does not wait for a maintenance window.
        request.initialSize().ifPresent(size -> annotations.put(ResourceNames.FIRST_SIZE, size));
        request.inherited().encryption().annotate(annotations);
        template.getMetadata().setAnnotations(annotations);
        return statefulSet(
                names.metadata(names.coordinators(), ResourceNames.COORDINATOR),
                names.coordinators(),
                request.coordinatorPods(),
                names.selector(ResourceNames.COORDINATOR),
                strategy(digest),
                template,
                List.of(claim(names.dataVolume(), coordinators.storageSize(), coordinators.storageClassName())));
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
        PodSpec pod = spreadSpec(names.selector(ResourceNames.COORDINATOR))
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withContainers(coordinator())
                .withVolumes(
                        configMap("config", names.coordinators()), emptyDir("tmp"), secret(API_VOLUME, names.api()))
                .addAllToVolumes(credentialVolumes())
                .build();
        Container container = pod.getContainers().getFirst();
        request.inherited().encryption().addTo(pod, container, names.coordinatorCertificate());
        if (request.hasApiTls()) {
            Encryption.secureApi(container, names);
        }
        return template(names.labels(ResourceNames.COORDINATOR), pod);
    }

    private Container coordinator() {
        return container("coordinator", request.coordinatorImage())
                .withImagePullPolicy(PULL_POLICY)
                .withArgs(arguments())
                .withTerminationMessagePolicy(LOGS_ON_ERROR)
                .withEnv(
                        fieldEnv("POD_IP", "status.podIP"),
                        fieldEnv("POD_NAME", "metadata.name"),
                        // A flag in its place would change the template, and so restart the pods.
                        env("SLOTKEEPER_GROUPING", "names"),
                        javaOptions(),

                        // Commands that users run in the container get the admin token.
                        env("SLOTKEEPER_API_TOKEN_FILE", API_TOKEN_FILE))
                .addAllToEnv(topologyEnvironment())
                .withPorts(
                        port("http", Ports.HTTP),
                        port("cluster", Ports.CLUSTER),
                        port("raft", Ports.RAFT),
                        port("topology", Ports.TOPOLOGY))
                .withResources(Objects.requireNonNullElseGet(
                        coordinators.resources(), () -> resources("250m", "512Mi", "1280Mi")))
                // Allow an hour: coordinators of the first release respond only when their group has formed, and may be
                // waiting for others that cannot start.
                .withStartupProbe(httpProbe("/health/live", Ports.HTTP, 2, 1800))
                // A rolling update must restart the next coordinator only when this one is serving, not as soon as its
                // process runs.
                .withReadinessProbe(httpProbe("/health/live?serving", Ports.HTTP, 5, 2))
                .withLivenessProbe(httpProbe("/health/live", Ports.HTTP, 10, 6))
                .withVolumeMounts(
                        mount("config", CONFIG_DIR),
                        mount(names.dataVolume(), DATA_DIR),
                        mount("tmp", "/tmp"),
                        mount(API_VOLUME, API_DIR))
                .addAllToVolumeMounts(mounts(Map.of()))
                .build();
    }

    /** Returns the settings of the topology port, which serves Redis clients with the same credentials as the nodes. */
    private List<EnvVar> topologyEnvironment() {
        List<EnvVar> environment = new ArrayList<>();
        environment.add(env("SLOTKEEPER_TOPOLOGY_PASSWORDS", spec.auth() == null ? "none" : AUTH_DIR));
        if (spec.tls() != null) {
            environment.add(env("SLOTKEEPER_TOPOLOGY_CERT_FILE", TLS_DIR + "/tls.crt"));
            environment.add(env("SLOTKEEPER_TOPOLOGY_KEY_FILE", TLS_DIR + "/tls.key"));
        }
        if (request.hasOutsidePort()) {
            environment.add(env("SLOTKEEPER_TOPOLOGY_OUTSIDE_PORT", Integer.toString(Ports.TOPOLOGY_OUTSIDE)));
        }
        return environment;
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
                "--api-tokens-file=" + API_DIR + "/" + ApiTokens.FILE,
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
                .withMetadata(names.metadata(names.coordinators(), ResourceNames.COORDINATOR))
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
}
