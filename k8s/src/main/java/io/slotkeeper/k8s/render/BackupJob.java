package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.slotkeeper.k8s.api.BackupSpec;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Renders the CronJob that runs {@code slotkeeper backup}. */
final class BackupJob {
    /** A backup that cannot start within this time is skipped until the next scheduled time. */
    private static final long STARTING_DEADLINE_SECONDS = 3600;
    /** The deadline of a Job. Without it, a pod that cannot start would block all later backups. */
    private static final long ACTIVE_DEADLINE_SECONDS = 86_400;

    private static final int RETRIES = 2;

    private final RenderRequest request;
    private final RedisClusterSpec spec;
    private final BackupSpec backup;
    private final ResourceNames names;
    private final TopologyAccess access;
    private final BackupTarget target;

    /** Creates the renderer. The spec must have a {@code backup} section. */
    BackupJob(RenderRequest request) {
        this.request = request;
        this.spec = request.spec();
        this.backup = spec.backup();
        this.names = request.names();
        this.access = new TopologyAccess(spec);
        this.target = BackupTarget.of(backup, names);
    }

    CronJob render() {
        Map<String, String> labels = names.labels(ResourceNames.BACKUP);
        return new CronJobBuilder()
                .withMetadata(names.metadata(names.backup(), labels))
                .withNewSpec()
                .withSchedule(backup.schedule())
                .withTimeZone("Etc/UTC")
                .withConcurrencyPolicy("Forbid")
                .withStartingDeadlineSeconds(STARTING_DEADLINE_SECONDS)
                .withSuccessfulJobsHistoryLimit(1)
                .withFailedJobsHistoryLimit(1)
                .withNewJobTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(RETRIES)
                .withActiveDeadlineSeconds(ACTIVE_DEADLINE_SECONDS)
                .withTemplate(template(labels))
                .endSpec()
                .endJobTemplate()
                .endSpec()
                .build();
    }

    private PodTemplateSpec template(Map<String, String> labels) {
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withNewSpecLike(Pods.baseSpec(request))
                .withServiceAccountName(target.serviceAccount().orElse(names.account()))
                .withRestartPolicy("Never")
                .withContainers(container())
                .withVolumes(volumes())
                .endSpec()
                .build();
    }

    private Container container() {
        Map<String, String> mounts = new HashMap<>(Map.of("tmp", "/tmp", Pods.API_VOLUME, Pods.API_DIR));
        mounts.putAll(target.mounts());
        return new ContainerBuilder()
                .withName("backup")
                .withImage(Objects.requireNonNullElse(
                        spec.coordinators().image(), request.images().coordinator()))
                .withImagePullPolicy(Pods.PULL_POLICY)
                .withCommand("slotkeeper")
                .withArgs(arguments())
                .withEnv(Pods.javaOptions())
                .addAllToEnv(target.environment())
                .withWorkingDir(target.workingDirectory().orElse(null))
                .withResources(target.resources())
                .withSecurityContext(SecurityContexts.ofContainer(spec))
                .withTerminationMessagePolicy(Pods.LOGS_ON_ERROR)
                .withVolumeMounts(access.mounts(mounts))
                .build();
    }

    /**
     * Returns the container arguments. The first four are specific to backups: the restore recipe in docs/kubernetes.md
     * replaces them by position.
     */
    private List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of(
                "backup",
                "--to=" + target.location(),
                "--keep=" + backup.keep(),
                "--throttle=" + backup.throttle(),
                "--coordinator=" + CoordinatorPods.urls(names, request.coordinatorPods()),
                "--api-token-file=" + Pods.API_DIR + "/" + ApiTokens.ADMIN));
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
