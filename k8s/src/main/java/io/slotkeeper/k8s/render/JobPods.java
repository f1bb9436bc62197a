package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Renders the pod of a Job that runs one {@code slotkeeper} command against the cluster. */
final class JobPods {
    private final RenderRequest request;
    private final RedisClusterSpec spec;
    private final ResourceNames names;
    private final TopologyAccess access;
    private final JobTarget target;

    JobPods(RenderRequest request, JobTarget target) {
        this.request = request;
        this.spec = request.spec();
        this.names = request.names();
        this.access = new TopologyAccess(request);
        this.target = target;
    }

    /**
     * Returns the template, whose container has the component's name.
     *
     * @param command the first arguments; those that reach the coordinators and the servers follow
     */
    PodTemplateSpec template(String component, List<String> command, List<EnvVar> environment) {
        PodTemplateSpec template = new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(names.labels(component))
                .endMetadata()
                .withNewSpecLike(Pods.baseSpec(request))
                .withServiceAccountName(target.serviceAccount().orElse(names.account()))
                .withRestartPolicy("Never")
                .withContainers(container(component, command, environment))
                .withVolumes(volumes())
                .endSpec()
                .build();
        if (request.hasApiTls()) {
            Encryption.trustApi(template.getSpec(), request.coordinatorNames().coordinatorCertificate());
        }
        return template;
    }

    private Container container(String name, List<String> command, List<EnvVar> environment) {
        Map<String, String> mounts = new HashMap<>(Map.of("tmp", "/tmp", Pods.API_VOLUME, Pods.API_DIR));
        mounts.putAll(target.mounts());
        return new ContainerBuilder()
                .withName(name)
                .withImage(request.coordinatorImage())
                .withImagePullPolicy(Pods.PULL_POLICY)
                .withCommand("slotkeeper")
                .withArgs(command)
                .addAllToArgs(connectionArguments())
                .withEnv(Pods.javaOptions())
                .addAllToEnv(target.environment())
                .addAllToEnv(environment)
                .withWorkingDir(target.workingDirectory().orElse(null))
                .withResources(target.resources())
                .withSecurityContext(SecurityContexts.ofContainer(spec))
                .withTerminationMessagePolicy(Pods.LOGS_ON_ERROR)
                .withVolumeMounts(access.mounts(mounts))
                .build();
    }

    private List<String> connectionArguments() {
        List<String> arguments = new ArrayList<>(List.of(
                "--coordinator=" + CoordinatorPods.urls(request, request.coordinatorPods()),
                "--api-token-file=" + Pods.API_DIR + "/" + ApiTokens.ADMIN));
        if (!request.hasOwnCoordinators()) {
            arguments.add("--group=" + names.cluster());
        }
        if (spec.auth() != null) {
            arguments.add(RedisPods.PASSWORD_ARGUMENT);
        }
        if (spec.tls() != null) {
            arguments.addAll(RedisPods.TLS_ARGUMENTS);
        }
        return arguments;
    }

    private List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>(target.volumes());
        volumes.add(Pods.emptyDir("tmp"));
        volumes.add(Pods.apiTokens(names));
        volumes.addAll(access.volumes());
        return volumes;
    }
}
