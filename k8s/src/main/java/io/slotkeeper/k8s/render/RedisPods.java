package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.api.MonitoringSpec;
import io.slotkeeper.k8s.render.RenderRequest.Inherited;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Renders one StatefulSet of Redis pods for each shard. Its update strategy is {@code OnDelete}, so only the Kubernetes
 * operator replaces pods for an update.
 *
 * <p>A pod has two containers that share a process namespace: {@code redis}, and the {@code agent} sidecar, which
 * starts before Redis and stops after it. Both have a preStop hook. The agent's hook switches the shard over, and the
 * Redis hook waits for that.
 */
final class RedisPods extends Pods {
    static final String EXPORTER_PORT_NAME = "redis-metrics";

    private static final String CONF_DIR = "/etc/slotkeeper/redis";

    private static final String POD_DIR = "/etc/slotkeeper/pod";
    private static final String RUN_DIR = "/run/slotkeeper";
    private static final String DATA_DIR = "/data";
    private static final String TMP_DIR = "/tmp";
    private static final List<String> SCRIPTS = List.of("start.sh", "ready.sh", "leave.sh");

    /** The time that a terminating pod has for the switchover. */
    private static final int LEAVE_SECONDS = 25;

    /** The image tags of the agents that can bring a parked server into service: release 0.5 and later. */
    private static final Pattern UNPARKS = Pattern.compile(":v?(?!0\\.[0-4]\\b)[0-9]+\\.[0-9]");
    /** The termination grace period: time for the switchover, plus time for Redis to persist its data. */
    private static final long GRACE_SECONDS = 120;

    RedisPods(RenderRequest request) {
        super(request);
    }

    StatefulSet render(int shard, int pods) {
        Map<String, String> labels = new TreeMap<>(names.labels(ResourceNames.REDIS));
        labels.put(ResourceNames.SHARD_SET, Integer.toString(shard));
        Optional.ofNullable(spec.coordinators().shared()).ifPresent(set -> labels.put(ResourceNames.MEMBER_OF, set));
        StatefulSet set = statefulSet(
                names.metadata(names.shardSet(shard), labels),
                names.nodes(),
                pods,
                names.selector(shard),
                new StatefulSetUpdateStrategy(null, "OnDelete"),
                template(shard, labels),
                spec.storage() == null
                        ? List.of()
                        : List.of(claim(
                                names.dataVolume(),
                                request.claimSize(),
                                spec.storage().storageClassName())));
        // The StatefulSet also records the directives, in case the ConfigMap is deleted.
        request.directives().annotate(set);
        return set;
    }

    private PodTemplateSpec template(int shard, Map<String, String> labels) {
        PodSpec pod = spreadSpec(names.selector(shard))
                .withShareProcessNamespace(true)
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withInitContainers(agent())
                .withContainers(redis())
                .addAllToContainers(spec.monitoring().exporter() == null ? List.of() : List.of(exporter()))
                .withVolumes(volumes())
                .build();
        Encryption encryption = request.inherited().encryption();
        encryption.addTo(pod, pod.getInitContainers().getFirst(), names.agentCertificate());
        PodTemplateSpec template = new PodTemplates(request, "redis")
                .merge(template(labels, pod), spec.redis().podTemplate());
        Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
        annotations.put(ResourceNames.RENDERED, digest(template));
        encryption.annotate(annotations);
        request.directives().pendingConfigHash().ifPresent(file -> annotations.put(ResourceNames.CORRECTED, file));
        template.getMetadata().setAnnotations(annotations);
        // The label is not part of the hash, because a pod that lacks it does not need to be replaced.
        template.getMetadata().getLabels().put(ResourceNames.JOINING, "true");
        return template;
    }

    /**
     * Returns the hash of everything that defines a pod. It includes {@code redis.conf} and the password, because a pod reads them
     * only at startup. Directives that were changed at runtime do not affect it, nor do the scripts, which a release may change.
     */
    private String digest(PodTemplateSpec template) {
        return Digest.of(List.of(template, redisConf(request.directives().hashed()), request.secretDigest()));
    }

    private Container redis() {
        return container("redis", spec.redis().image())
                .withCommand("sh", CONF_DIR + "/start.sh")
                .withEnv(redisEnvironment())
                .withTerminationMessagePolicy(LOGS_ON_ERROR)
                .withPorts(redisPorts())
                // Without a CPU request, the server would be starved by containers that have one.
                .withResources(Objects.requireNonNullElseGet(
                        spec.redis().resources(),
                        () -> new ResourceRequirementsBuilder()
                                .addToRequests("cpu", new Quantity("250m"))
                                .build()))
                // No liveness probe: the agent can distinguish a hung server from a busy one, and kills the server when
                // appropriate.
                .withNewReadinessProbe()
                .withExec(new ExecAction(List.of("sh", CONF_DIR + "/ready.sh")))
                .withPeriodSeconds(5)
                .withTimeoutSeconds(5)
                .withFailureThreshold(3)
                .endReadinessProbe()
                .withLifecycle(preStop(List.of("sh", CONF_DIR + "/leave.sh")))
                .withVolumeMounts(mounts(Map.of(names.dataVolume(), DATA_DIR, "conf", CONF_DIR, "run", RUN_DIR)))
                .build();
    }

    private List<ContainerPort> redisPorts() {
        ContainerPort clients = port("redis", Ports.REDIS);
        return names.standalone() ? List.of(clients) : List.of(clients, port("bus", Ports.REDIS_BUS));
    }

    private List<EnvVar> redisEnvironment() {
        List<EnvVar> environment = new ArrayList<>(List.of(
                fieldEnv("POD_IP", "status.podIP"),
                fieldEnv("POD_NAME", "metadata.name"),
                env("CLUSTER", names.namespace() + "/" + names.cluster()),
                env("BOOT_GUARD", "yes"),
                env("CONF_DIR", CONF_DIR),
                env("DATA_DIR", DATA_DIR),
                env("RUN_DIR", RUN_DIR),
                env("LEAVE_SECONDS", Integer.toString(LEAVE_SECONDS))));
        String agentImage = spec.agent().image();
        if (names.standalone()
                && (agentImage == null || UNPARKS.matcher(agentImage).find())) {
            environment.add(env("BOOT_PARKED", "yes"));
        }
        if (spec.auth() != null) {
            environment.add(env("AUTH_DIR", AUTH_DIR));
        }
        if (spec.tls() != null) {
            environment.add(env("TLS_DIR", TLS_DIR));
        }
        request.inherited().nodeDomain().ifPresent(domain -> environment.add(env(Inherited.NODE_DOMAIN, domain)));
        if (!spec.redis().modules().isEmpty()) {
            environment.add(env("MODULES", String.join("\n", spec.redis().modules())));
        }
        return environment;
    }

    private Container agent() {
        return container(
                        "agent",
                        Objects.requireNonNullElse(
                                spec.agent().image(), request.images().agent()))
                .withImagePullPolicy(PULL_POLICY)
                .withRestartPolicy("Always")
                .withArgs(agentArguments())
                // The name is passed in the environment so that the preStop hook gets it too. Kubernetes does not
                // expand variables in hook commands.
                .withEnv(agentEnvironment())
                .withPorts(port("agent-http", Ports.AGENT_HTTP))
                // The defaults leave room for the preStop hook, which runs a second JVM here at a critical moment.
                .withResources(Objects.requireNonNullElseGet(
                        spec.agent().resources(), () -> resources("100m", "128Mi", "384Mi")))
                // Allow five minutes: an agent responds only after it has found a coordinator, and may have to wait for
                // one.
                .withLivenessProbe(httpProbe("/health/live", Ports.AGENT_HTTP, 10, 30))
                .withLifecycle(preStop(leaveCommand()))
                // The agent saves lost writes in the server's directory.
                .withVolumeMounts(mounts(Map.of(
                        names.dataVolume(),
                        DATA_DIR,
                        "pod",
                        POD_DIR,
                        "run",
                        RUN_DIR,
                        "tmp",
                        TMP_DIR,
                        API_VOLUME,
                        API_DIR)))
                .build();
    }

    private List<EnvVar> agentEnvironment() {
        List<EnvVar> environment = new ArrayList<>(List.of(
                fieldEnv("POD_IP", "status.podIP"), fieldEnv("SLOTKEEPER_NAME", "metadata.name"), javaOptions()));
        if (spec.network().podServices() != null) {
            environment.add(env("SLOTKEEPER_OUTSIDE_FILE", POD_DIR + "/outside"));
        }
        Optional<String> outside = Optional.ofNullable(spec.network().outside())
                .or(() -> request.inherited().nodeDomain().map(domain -> "$(POD_NAME)." + domain + ":" + Ports.REDIS));
        if (outside.isPresent()) {
            // A flag in its place would change the template, and so restart the pods.
            environment.addAll(List.of(
                    fieldEnv("POD_NAME", "metadata.name"),
                    fieldEnv("HOST_IP", "status.hostIP"),
                    env("SLOTKEEPER_OUTSIDE", outside.get())));
        }
        return environment;
    }

    private List<String> agentArguments() {
        List<String> arguments = new ArrayList<>(List.of("--host=$(POD_IP)"));
        arguments.addAll(serverArguments());
        arguments.addAll(List.of(
                "--zone-file=" + POD_DIR + "/zone",
                "--cluster-port=" + Ports.AGENT_CLUSTER,
                "--http-port=" + Ports.AGENT_HTTP,
                "--seeds=" + CoordinatorPods.seeds(request.coordinatorNames())));
        arguments.addAll(credentialArguments());
        return arguments;
    }

    /**
     * The agent of a group connects through the loopback address, so that it keeps its connections when the Kubernetes
     * operator closes those to the pod's address.
     */
    private List<String> serverArguments() {
        String address = "$(POD_IP):" + Ports.REDIS;
        return request.cluster()
                .masterName()
                .map(name -> List.of("--redis=127.0.0.1:" + Ports.REDIS, "--announce=" + address, "--group=" + name))
                .orElseGet(() -> List.of("--redis=" + address, "--announce=" + address + "@" + Ports.REDIS_BUS));
    }

    private List<String> leaveCommand() {
        List<String> command = new ArrayList<>(List.of(
                "slotkeeper",
                "leave",
                // The command skips the names that do not resolve.
                "--coordinator=" + coordinatorUrls(CoordinatorsSpec.MAX_COUNT),
                "--api-token-file=" + API_TOKEN_FILE,
                "--timeout=" + (LEAVE_SECONDS - 5) + "s",
                "--then-create=" + RUN_DIR + "/left"));
        if (request.hasApiTls()) {
            command.add("--api-ca-file=" + Encryption.CA_FILE);
        }
        return command;
    }

    private List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>(List.of(
                configMap("conf", names.nodes()),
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
                        .withItems(annotationFile("zone", ResourceNames.ZONE))
                        .addAllToItems(
                                spec.network().podServices() == null
                                        ? List.of()
                                        : List.of(annotationFile("outside", ResourceNames.OUTSIDE)))
                        .endDownwardAPI()
                        .build(),
                emptyDir("tmp"),
                secret(API_VOLUME, names.api())));
        if (spec.storage() == null) {
            volumes.add(emptyDir(names.dataVolume()));
        }
        volumes.addAll(credentialVolumes());
        return volumes;
    }

    private static Lifecycle preStop(List<String> command) {
        return new LifecycleBuilder()
                .withNewPreStop()
                .withExec(new ExecAction(command))
                .endPreStop()
                .build();
    }

    /** Returns the {@code redis_exporter} sidecar. It has no probes, so that a slow scrape cannot make its pod unready. */
    private Container exporter() {
        List<EnvVar> environment = new ArrayList<>();
        environment.add(env("REDIS_ADDR", (spec.tls() == null ? "redis" : "rediss") + "://127.0.0.1:" + Ports.REDIS));
        // Through /scrape, anyone could read keys, or have the password sent to a server of their choice.
        environment.add(env("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true"));
        if (spec.auth() != null) {
            environment.add(secretEnv("REDIS_PASSWORD", spec.auth().secretName(), "password", false));
        }
        if (spec.tls() != null) {
            // The connection does not leave the pod, and the certificate does not name the loopback address.
            environment.add(env("REDIS_EXPORTER_SKIP_TLS_VERIFICATION", "true"));
        }
        MonitoringSpec.ExporterSpec exporter = spec.monitoring().exporter();
        return container("exporter", exporter.image())
                .withImagePullPolicy(PULL_POLICY)
                .withEnv(environment)
                .withPorts(port(EXPORTER_PORT_NAME, Ports.EXPORTER))
                .withResources(
                        Objects.requireNonNullElseGet(exporter.resources(), () -> resources("10m", "32Mi", "128Mi")))
                .withTerminationMessagePolicy(LOGS_ON_ERROR)
                .build();
    }

    /** Renders the ConfigMap that every Redis pod mounts. It holds {@code redis.conf} and the scripts of the Redis container. */
    ConfigMap configuration() {

        Map<String, String> data = new TreeMap<>();
        data.put("redis.conf", redisConf(request.directives().written()));
        SCRIPTS.forEach(script -> data.put(script, Rendering.resource(script)));
        ConfigMap files = new ConfigMapBuilder()
                .withMetadata(names.metadata(names.nodes(), ResourceNames.REDIS))
                .withData(data)
                .build();
        request.directives().annotate(files);
        return files;
    }

    /** Renders {@code redis.conf}. Slotkeeper's directives come after the user's, because the last line wins. */
    private String redisConf(SortedMap<String, String> directives) {
        boolean clustered = !names.standalone();
        Map<String, String> lines = new LinkedHashMap<>();
        // These two must stay first: a different order would change the template hash and restart all pods.
        List.of("appendonly", "save").forEach(name -> lines.put(name, directives.get(name)));
        lines.putAll(directives);
        lines.put("port", spec.tls() == null ? Integer.toString(Ports.REDIS) : "0");
        if (spec.tls() != null) {
            lines.put("tls-port", Integer.toString(Ports.REDIS));
            lines.put("tls-auth-clients", "optional");
            lines.put("tls-replication", "yes");
            if (clustered) {
                lines.put("tls-cluster", "yes");
            }
        }
        lines.put("protected-mode", "no");
        lines.put("daemonize", "no");
        lines.put("cluster-enabled", clustered ? "yes" : "no");
        if (clustered) {
            lines.put("cluster-config-file", "nodes.conf");
            lines.put("cluster-replica-no-failover", "yes");
            lines.put("cluster-allow-replica-migration", "no");
            lines.put("cluster-require-full-coverage", "no");
        }
        lines.put("repl-diskless-sync", "yes");
        lines.put("repl-diskless-sync-delay", "999999999");
        return Directives.text(lines);
    }
}
