package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFileBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.slotkeeper.k8s.api.PlacementSpec;
import io.slotkeeper.k8s.api.PlacementSpec.Spread;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the parts that all pods share: spreading, credentials, volumes and probes. */
abstract class Pods {
    /**
     * The image pull policy. Tags are never reused, and an image may exist on the Kubernetes node without being in any
     * registry.
     */
    static final String PULL_POLICY = "IfNotPresent";

    /** Puts the last log lines of a failed container into the pod's status, from where the operator reports the cause. */
    static final String LOGS_ON_ERROR = "FallbackToLogsOnError";

    static final String CA_FILE = "ca.crt";

    /** The mount path of the {@link ApiTokens} Secret. */
    static final String API_DIR = "/etc/slotkeeper/api";

    static final String API_VOLUME = "api";

    static final String AUTH_DIR = "/etc/slotkeeper/auth";

    /** The mount path of the TLS Secret. When its files change, the agents make the servers reload them. */
    static final String TLS_DIR = "/etc/slotkeeper/tls";

    static final String API_TOKEN_FILE = API_DIR + "/" + ApiTokens.ADMIN;

    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
    private static final int ANTI_AFFINITY_WEIGHT = 100;

    final RenderRequest request;
    final RedisClusterSpec spec;
    final ResourceNames names;

    Pods(RenderRequest request) {
        this.request = request;
        this.spec = request.spec();
        this.names = request.names();
    }

    /** Returns a StatefulSet whose pods start in parallel. */
    StatefulSet statefulSet(
            ObjectMeta metadata,
            String service,
            int replicas,
            Map<String, String> selector,
            StatefulSetUpdateStrategy strategy,
            PodTemplateSpec template,
            List<PersistentVolumeClaim> claims) {
        return new StatefulSetBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withReplicas(replicas)
                .withServiceName(service)
                .withPodManagementPolicy("Parallel")
                .withUpdateStrategy(strategy)
                // Users scale to 0 to stop a cluster. The operator deletes the claims of nodes that it removes.
                .withNewPersistentVolumeClaimRetentionPolicy(spec.whenDeleted().name(), "Retain")
                .withSelector(matching(selector))
                .withTemplate(template)
                .withVolumeClaimTemplates(claims)
                .endSpec()
                .build();
    }

    /** Returns a container with the security context that all have. */
    ContainerBuilder container(String name, String image) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(image)
                .withSecurityContext(SecurityContexts.ofContainer(spec));
    }

    static PodTemplateSpec template(Map<String, String> labels, PodSpec pod) {
        return new PodTemplateSpec(new ObjectMetaBuilder().withLabels(labels).build(), pod);
    }

    /** Returns the arguments with which agents and Jobs authenticate to the servers and verify their certificates. */
    List<String> credentialArguments() {
        List<String> arguments = new ArrayList<>();
        if (spec.auth() != null) {
            arguments.add("--redis-password-file=" + AUTH_DIR + "/password");
        }
        if (spec.tls() != null) {
            arguments.addAll(List.of(
                    "--redis-tls",
                    "--redis-ca-file=" + TLS_DIR + "/ca.crt",
                    "--redis-cert-file=" + TLS_DIR + "/tls.crt",
                    "--redis-key-file=" + TLS_DIR + "/tls.key"));
        }
        return arguments;
    }

    /** Returns the volumes with the Redis passwords and the TLS certificate. The coordinators need them for their topology port. */
    List<Volume> credentialVolumes() {
        List<Volume> volumes = new ArrayList<>();
        if (spec.auth() != null) {
            volumes.add(secret("auth", spec.auth().secretName()));
        }
        if (spec.tls() != null) {
            volumes.add(secret("tls", spec.tls().secretName()));
        }
        return volumes;
    }

    /**
     * Returns the mounts for the password and the certificate, plus additional mounts, sorted by volume name.
     *
     * @param additional the additional mount paths, keyed by volume name
     */
    List<VolumeMount> mounts(Map<String, String> additional) {
        SortedMap<String, String> all = new TreeMap<>(additional);
        if (spec.auth() != null) {
            all.put("auth", AUTH_DIR);
        }
        if (spec.tls() != null) {
            all.put("tls", TLS_DIR);
        }
        return all.entrySet().stream()
                .map(each -> mount(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the REST base URLs of the first {@code count} coordinators, separated by commas. */
    String coordinatorUrls(int count) {
        ResourceNames owner = request.coordinatorNames();
        String scheme = request.hasApiTls() ? "https://" : "http://";
        return owner.coordinatorIds(count).stream()
                .map(id -> scheme + owner.coordinatorHost(id) + ":" + Ports.HTTP)
                .collect(Collectors.joining(","));
    }

    static LabelSelector matching(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(labels).build();
    }

    /** Returns the common pod spec, without containers. */
    PodSpecBuilder baseSpec() {
        return new PodSpecBuilder()
                .withServiceAccountName(names.account())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withImagePullSecrets(spec.imagePullSecrets())
                .withSecurityContext(SecurityContexts.ofPod(spec))
                .withNodeSelector(spec.placement().nodeSelector())
                .withTolerations(spec.placement().tolerations());
    }

    /** Returns the common pod spec with constraints that spread the selected pods over Kubernetes nodes and zones. */
    PodSpecBuilder spreadSpec(Map<String, String> selector) {
        PlacementSpec placement = spec.placement();
        return baseSpec()
                .withAffinity(antiAffinity(selector, placement.hosts()))
                .withTopologySpreadConstraints(spread(selector, placement.zoneLabel(), placement.zones()))
                .addAllToTopologySpreadConstraints(hostSpread(selector, placement));
    }

    /** Returns the required or preferred anti-affinity that keeps the selected pods on different Kubernetes nodes. */
    private static Affinity antiAffinity(Map<String, String> selector, Spread hosts) {
        PodAffinityTerm sameHost = new PodAffinityTermBuilder()
                .withTopologyKey(HOSTNAME_LABEL)
                .withLabelSelector(matching(selector))
                .build();
        PodAntiAffinity apart = new PodAntiAffinity();
        if (hosts == Spread.Required) {
            apart.setRequiredDuringSchedulingIgnoredDuringExecution(List.of(sameHost));
        } else {
            apart.setPreferredDuringSchedulingIgnoredDuringExecution(
                    List.of(new WeightedPodAffinityTerm(sameHost, ANTI_AFFINITY_WEIGHT)));
        }
        return new AffinityBuilder().withPodAntiAffinity(apart).build();
    }

    /** Adds weight to the preferred anti-affinity, which alone can lose against the scheduler's other preferences. */
    private static List<TopologySpreadConstraint> hostSpread(Map<String, String> selector, PlacementSpec placement) {
        // The API server refuses two constraints with the same key.
        return placement.zoneLabel().equals(HOSTNAME_LABEL)
                ? List.of()
                : List.of(spread(selector, HOSTNAME_LABEL, Spread.Preferred));
    }

    /** Returns a constraint that spreads the selected pods evenly over the values of a node label. */
    private static TopologySpreadConstraint spread(Map<String, String> selector, String label, Spread strictness) {
        return new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(label)
                .withWhenUnsatisfiable(strictness == Spread.Required ? "DoNotSchedule" : "ScheduleAnyway")
                .withLabelSelector(matching(selector))
                .build();
    }

    static ResourceRequirements resources(String cpu, String memory, String memoryLimit) {
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity(cpu))
                .addToRequests("memory", new Quantity(memory))
                .addToLimits("memory", new Quantity(memoryLimit))
                .build();
    }

    /** Shortens the JVM's DNS cache from its default of 30 s, because a recreated pod has a new IP address. */
    static EnvVar javaOptions() {
        return env("SLOTKEEPER_JAVA_OPTS", "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=0");
    }

    static Volume secret(String name, String secret) {
        return new VolumeBuilder()
                .withName(name)
                .withNewSecret()
                .withSecretName(secret)
                .endSecret()
                .build();
    }

    static Volume emptyDir(String name) {
        return new VolumeBuilder()
                .withName(name)
                .withEmptyDir(new EmptyDirVolumeSource())
                .build();
    }

    static PersistentVolumeClaim claim(String name, String size, String storageClass) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storageClass)
                .withNewResources()
                .addToRequests("storage", new Quantity(size))
                .endResources()
                .endSpec()
                .build();
    }

    static Volume configMap(String name, String configMap) {
        return new VolumeBuilder()
                .withName(name)
                .withNewConfigMap()
                .withName(configMap)
                .endConfigMap()
                .build();
    }

    static VolumeMount mount(String name, String path) {
        return new VolumeMountBuilder().withName(name).withMountPath(path).build();
    }

    static ContainerPort port(String name, int port) {
        return new ContainerPortBuilder().withName(name).withContainerPort(port).build();
    }

    static EnvVar env(String name, String value) {
        return new EnvVar(name, value, null);
    }

    /** Returns an environment variable that takes its value from a pod field through the downward API. */
    static EnvVar fieldEnv(String name, String fieldPath) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef(null, fieldPath)
                .endValueFrom()
                .build();
    }

    static EnvVar secretEnv(String name, String secret, String key, boolean optional) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewSecretKeyRef(key, secret, optional)
                .endValueFrom()
                .build();
    }

    /** Returns a volume with only the CA of a Secret. One of cert-manager also holds a private key, which the pod must not see. */
    static Volume authority(String name, String secret) {
        Volume volume = secret(name, secret);
        volume.getSecret().setItems(List.of(new KeyToPath(CA_FILE, null, CA_FILE)));
        return volume;
    }

    static Probe httpProbe(String path, int port, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(port)
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(periodSeconds)
                .withFailureThreshold(failures)
                .build();
    }

    static DownwardAPIVolumeFile annotationFile(String path, String annotation) {
        return new DownwardAPIVolumeFileBuilder()
                .withPath(path)
                .withNewFieldRef(null, "metadata.annotations['" + annotation + "']")
                .build();
    }
}
