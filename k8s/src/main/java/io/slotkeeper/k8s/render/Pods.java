package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFileBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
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
import io.slotkeeper.k8s.api.PlacementSpec;
import io.slotkeeper.k8s.api.PlacementSpec.Spread;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.List;
import java.util.Map;

/**
 * Builds the parts that all pods share: spreading, volumes and probes.
 */
final class Pods {
    /**
     * The image pull policy. Tags are never reused, and an image may exist on the Kubernetes node without being in any
     * registry.
     */
    static final String PULL_POLICY = "IfNotPresent";

    /** Puts the last log lines of a failed container into the pod's status, from where the operator reports the cause. */
    static final String LOGS_ON_ERROR = "FallbackToLogsOnError";

    static final String CA_FILE = "ca.crt";

    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
    private static final int ANTI_AFFINITY_WEIGHT = 100;

    private Pods() {}

    /** Returns the common pod spec, without containers. */
    static PodSpec baseSpec(RenderRequest request) {
        RedisClusterSpec spec = request.spec();
        return new PodSpecBuilder()
                .withServiceAccountName(request.names().account())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withImagePullSecrets(spec.imagePullSecrets())
                .withSecurityContext(SecurityContexts.ofPod(spec))
                .withNodeSelector(spec.placement().nodeSelector())
                .withTolerations(spec.placement().tolerations())
                .build();
    }

    /** Returns the common pod spec with constraints that spread the selected pods over Kubernetes nodes and zones. */
    static PodSpec spreadSpec(RenderRequest request, Map<String, String> selector) {
        PlacementSpec placement = request.spec().placement();
        return new PodSpecBuilder(baseSpec(request))
                .withAffinity(antiAffinity(selector, placement.hosts()))
                .withTopologySpreadConstraints(spread(selector, placement.zoneLabel(), placement.zones()))
                .addAllToTopologySpreadConstraints(hostSpread(selector, placement))
                .build();
    }

    /** Returns the required or preferred anti-affinity that keeps the selected pods on different Kubernetes nodes. */
    private static Affinity antiAffinity(Map<String, String> selector, Spread hosts) {
        PodAffinityTerm sameHost = new PodAffinityTermBuilder()
                .withTopologyKey(HOSTNAME_LABEL)
                .withNewLabelSelector()
                .withMatchLabels(selector)
                .endLabelSelector()
                .build();
        return hosts == Spread.Required
                ? new AffinityBuilder()
                        .withNewPodAntiAffinity()
                        .withRequiredDuringSchedulingIgnoredDuringExecution(sameHost)
                        .endPodAntiAffinity()
                        .build()
                : new AffinityBuilder()
                        .withNewPodAntiAffinity()
                        .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                        .withWeight(ANTI_AFFINITY_WEIGHT)
                        .withPodAffinityTerm(sameHost)
                        .endPreferredDuringSchedulingIgnoredDuringExecution()
                        .endPodAntiAffinity()
                        .build();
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
                .withNewLabelSelector()
                .withMatchLabels(selector)
                .endLabelSelector()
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

    /** The mount path of the {@link ApiTokens} Secret. */
    static final String API_DIR = "/etc/slotkeeper/api";

    static final String API_VOLUME = "api";

    /** Points {@code slotkeeper} commands that users run in the container to the admin token. */
    static EnvVar apiToken() {
        return env("SLOTKEEPER_API_TOKEN_FILE", API_DIR + "/" + ApiTokens.ADMIN);
    }

    static Volume apiTokens(ResourceNames names) {
        return secret(API_VOLUME, names.api());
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
                .withNewEmptyDir()
                .endEmptyDir()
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
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    /** Returns an environment variable that takes its value from a pod field through the downward API. */
    static EnvVar fieldEnv(String name, String fieldPath) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef()
                .withFieldPath(fieldPath)
                .endFieldRef()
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
        volume.getSecret()
                .setItems(List.of(new KeyToPathBuilder()
                        .withKey(CA_FILE)
                        .withPath(CA_FILE)
                        .build()));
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
                .withNewFieldRef()
                .withFieldPath("metadata.annotations['" + annotation + "']")
                .endFieldRef()
                .build();
    }
}
