package io.slotkeeper.k8s.render;

import static io.slotkeeper.k8s.render.Pods.env;
import static io.slotkeeper.k8s.render.Pods.fact;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.StorageSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A StatefulSet of Redis pods for each shard. Its pods are replaced by the operator only ({@code OnDelete}).
 *
 * <p>A pod has two containers that share their processes: {@code redis}, and the {@code agent} as a sidecar that starts
 * before it and ends after it. Both have a hook that runs before a pod ends: the agent hands the shard over, and redis waits
 * for that.
 */
final class RedisPods {
    private static final String CONF_DIR = "/etc/slotkeeper/redis";
    static final String AUTH_DIR = "/etc/slotkeeper/auth";
    /** Its files change with the Secret; agents have the servers read them again. */
    static final String TLS_DIR = "/etc/slotkeeper/tls";

    /** How agents and backups log in to servers, and trust them. */
    static final String PASSWORD_ARGUMENT = "--redis-password-file=" + AUTH_DIR + "/password";

    static final List<String> TLS_ARGUMENTS = List.of(
            "--redis-tls",
            "--redis-ca-file=" + TLS_DIR + "/ca.crt",
            "--redis-cert-file=" + TLS_DIR + "/tls.crt",
            "--redis-key-file=" + TLS_DIR + "/tls.key");

    private static final String POD_DIR = "/etc/slotkeeper/pod";
    private static final String RUN_DIR = "/run/slotkeeper";
    private static final String DATA_DIR = "/data";
    private static final String TMP_DIR = "/tmp";
    private static final String DATA = "data";
    /** How long a pod that ends may take to hand over. */
    private static final int LEAVE_SECONDS = 25;
    /** Handing over, then what Redis needs to write its data. */
    private static final long GRACE_SECONDS = 120;

    private final Request request;
    private final RedisClusterSpec spec;
    private final ResourceNames names;
    private final TopologyAccess access;

    RedisPods(Request request) {
        this.request = request;
        this.spec = request.spec();
        this.names = request.names();
        this.access = new TopologyAccess(spec);
    }

    StatefulSet render(int shard, int pods) {
        Map<String, String> labels = new TreeMap<>(names.labels(ResourceNames.REDIS));
        labels.put(ResourceNames.SHARD_SET, Integer.toString(shard));
        StatefulSet set = new StatefulSetBuilder()
                .withMetadata(names.metadata(names.shardSet(shard), labels))
                .withNewSpec()
                .withReplicas(pods)
                .withServiceName(names.nodes())
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted(spec.whenDeleted().name())
                // Users scale to 0 to stop a cluster. The operator deletes the claims of nodes that it removes.
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withNewSelector()
                .withMatchLabels(names.selector(shard))
                .endSelector()
                .withTemplate(template(shard, labels))
                .withVolumeClaimTemplates(claims())
                .endSpec()
                .build();
        // Also here, should somebody delete the ConfigMap.
        request.directives().noteIn(set);
        return set;
    }

    private PodTemplateSpec template(int shard, Map<String, String> labels) {
        Map<String, String> selector = names.selector(shard);
        PodTemplateSpec template = new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withNewSpecLike(Pods.spread(request, selector))
                .withShareProcessNamespace(true)
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withInitContainers(agent())
                .withContainers(redis())
                .withVolumes(volumes())
                .endSpec()
                .build();
        Map<String, String> annotations = new TreeMap<>(Map.of(ResourceNames.RENDERED, digest(template)));
        request.directives().correction().ifPresent(file -> annotations.put(ResourceNames.CORRECTED, file));
        template.getMetadata().setAnnotations(annotations);
        // Not in the digest: a pod without it has no need to be replaced.
        template.getMetadata().getLabels().put(ResourceNames.JOINING, "true");
        return template;
    }

    /** Of all that a pod is made of, the files and the password included: they are read at its start only. What servers take while they run stays as it was. */
    private String digest(PodTemplateSpec template) {
        return Digest.of(
                List.of(template, RedisConfig.data(request, request.directives().counted()), request.secretDigest()));
    }

    private Container redis() {
        return new ContainerBuilder()
                .withName("redis")
                .withImage(spec.redis().image())
                .withCommand("sh", CONF_DIR + "/start.sh")
                .withEnv(redisEnvironment())
                .withPorts(Pods.port("redis", Ports.REDIS), Pods.port("bus", Ports.REDIS_BUS))
                .withResources(Objects.requireNonNullElseGet(spec.redis().resources(), RedisPods::leastOfRedis))
                .withSecurityContext(Pods.containerSecurity())
                // No liveness probe: the agent tells a hung server from a busy one, and kills it when that is right.
                .withNewReadinessProbe()
                .withNewExec()
                .withCommand("sh", CONF_DIR + "/ready.sh")
                .endExec()
                .withPeriodSeconds(5)
                .withTimeoutSeconds(5)
                .withFailureThreshold(3)
                .endReadinessProbe()
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand("sh", CONF_DIR + "/leave.sh")
                .endExec()
                .endPreStop()
                .endLifecycle()
                .withVolumeMounts(access.mounts(Map.of(DATA, DATA_DIR, "conf", CONF_DIR, "run", RUN_DIR)))
                .build();
    }

    private List<EnvVar> redisEnvironment() {
        List<EnvVar> environment = new ArrayList<>(List.of(
                fact("POD_IP", "status.podIP"),
                fact("POD_NAME", "metadata.name"),
                env("CLUSTER", names.namespace() + "/" + names.cluster()),
                env("BOOT_GUARD", supportsBootGuard() ? "yes" : "no"),
                env("CONF_DIR", CONF_DIR),
                env("DATA_DIR", DATA_DIR),
                env("RUN_DIR", RUN_DIR),
                env("LEAVE_SECONDS", Integer.toString(LEAVE_SECONDS))));
        if (spec.auth() != null) {
            environment.add(env("AUTH_DIR", AUTH_DIR));
        }
        if (spec.tls() != null) {
            environment.add(env("TLS_DIR", TLS_DIR));
        }
        return environment;
    }

    /** Coordinators before 0.3 do not form a shard from fenced nodes. A spec may still pin their image. */
    private boolean supportsBootGuard() {
        return !Objects.requireNonNullElse(
                        spec.coordinators().image(), request.images().coordinator())
                .matches(".*:v?0\\.[12]\\.[0-9][^/]*");
    }

    private Container agent() {
        return new ContainerBuilder()
                .withName("agent")
                .withImage(Objects.requireNonNullElse(
                        spec.agent().image(), request.images().agent()))
                .withImagePullPolicy(Pods.PULL)
                .withRestartPolicy("Always")
                .withArgs(agentArguments())
                // The name also for the hook below, whose words are not expanded.
                .withEnv(agentEnvironment())
                .withPorts(Pods.port("agent-http", Ports.AGENT_HTTP))
                .withResources(Objects.requireNonNullElseGet(spec.agent().resources(), RedisPods::usualResources))
                .withSecurityContext(Pods.containerSecurity())
                // An agent answers once it has found a coordinator, and may wait for one: five minutes.
                .withLivenessProbe(Pods.http("/health/live", Ports.AGENT_HTTP, 10, 30))
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand(leaveCommand())
                .endExec()
                .endPreStop()
                .endLifecycle()
                .withVolumeMounts(access.mounts(
                        Map.of("pod", POD_DIR, "run", RUN_DIR, "tmp", TMP_DIR, Pods.API_VOLUME, Pods.API_DIR)))
                .build();
    }

    private List<EnvVar> agentEnvironment() {
        List<EnvVar> environment = new ArrayList<>(
                List.of(fact("POD_IP", "status.podIP"), fact("SLOTKEEPER_NAME", "metadata.name"), Pods.javaOptions()));
        if (spec.network().outside() != null) {
            // No argument: an agent of the first release would not start with one that it does not know.
            environment.addAll(List.of(
                    fact("POD_NAME", "metadata.name"),
                    fact("HOST_IP", "status.hostIP"),
                    env("SLOTKEEPER_OUTSIDE", spec.network().outside())));
        }
        return environment;
    }

    /** Without a request a server would get no processor time beside containers that have one. */
    private static ResourceRequirements leastOfRedis() {
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity("250m"))
                .build();
    }

    /** The hook is a second JVM in the same container, when it counts most. */
    private static ResourceRequirements usualResources() {
        return Pods.resources("100m", "128Mi", "384Mi");
    }

    private List<String> agentArguments() {
        List<String> arguments = new ArrayList<>(List.of(
                "--host=$(POD_IP)",
                "--redis=$(POD_IP):" + Ports.REDIS,
                "--announce=$(POD_IP):" + Ports.REDIS + "@" + Ports.REDIS_BUS,
                "--zone-file=" + POD_DIR + "/zone",
                "--cluster-port=" + Ports.AGENT_CLUSTER,
                "--http-port=" + Ports.AGENT_HTTP,
                "--seeds=" + CoordinatorPods.addresses(request, Ports.CLUSTER)));
        if (spec.auth() != null) {
            arguments.add(PASSWORD_ARGUMENT);
        }
        if (spec.tls() != null) {
            arguments.addAll(TLS_ARGUMENTS);
        }
        return arguments;
    }

    private List<String> leaveCommand() {
        return List.of(
                "slotkeeper",
                "leave",
                "--coordinator=" + CoordinatorPods.urls(request),
                "--api-token-file=" + Pods.API_DIR + "/" + ApiTokens.ADMIN,
                "--timeout=" + (LEAVE_SECONDS - 5) + "s",
                "--then-create=" + RUN_DIR + "/left");
    }

    private List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>(List.of(
                Pods.configMap("conf", names.nodes()),
                new VolumeBuilder()
                        .withName("run")
                        .withNewEmptyDir()
                        .withMedium("Memory")
                        .withSizeLimit(new Quantity("1Mi"))
                        .endEmptyDir()
                        .build(),
                new VolumeBuilder()
                        .withName("pod")
                        .withNewDownwardAPI()
                        .addNewItem()
                        .withPath("zone")
                        .withNewFieldRef()
                        .withFieldPath("metadata.annotations['" + ResourceNames.ZONE + "']")
                        .endFieldRef()
                        .endItem()
                        .endDownwardAPI()
                        .build(),
                Pods.emptyDir("tmp"),
                Pods.apiTokens(names)));
        if (spec.storage() == null) {
            volumes.add(Pods.emptyDir(DATA));
        }
        volumes.addAll(access.volumes());
        return volumes;
    }

    private List<PersistentVolumeClaim> claims() {
        StorageSpec storage = spec.storage();
        return storage == null ? List.of() : List.of(Pods.claim(DATA, request.claimSize(), storage.storageClassName()));
    }
}
