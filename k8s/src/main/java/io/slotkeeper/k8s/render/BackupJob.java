package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.slotkeeper.k8s.api.BackupSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders the CronJob that runs {@code slotkeeper backup}. */
final class BackupJob {
    /** A backup that cannot start within this time is skipped until the next scheduled time. */
    private static final long STARTING_DEADLINE_SECONDS = 3600;
    /** The deadline of a Job. Without it, a pod that cannot start would block all later backups. */
    private static final long ACTIVE_DEADLINE_SECONDS = 86_400;

    private static final int RETRIES = 2;

    private final RenderRequest request;
    private final BackupSpec backup;
    private final ResourceNames names;

    /** Creates the renderer. The spec must have a {@code backup} section. */
    BackupJob(RenderRequest request) {
        this.request = request;
        this.backup = request.spec().backup();
        this.names = request.names();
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
                .withTemplate(template())
                .endSpec()
                .endJobTemplate()
                .endSpec()
                .build();
    }

    /** The restore recipe in docs/kubernetes/backups.md replaces these four arguments by position. */
    private PodTemplateSpec template() {
        JobTarget target = JobTarget.of(backup, names);
        List<String> command = List.of(
                "backup", "--to=" + target.location(), "--keep=" + backup.keep(), "--throttle=" + backup.throttle());
        return new PodTemplates(request, "backup")
                .merge(
                        new JobPods(request, target).template(ResourceNames.BACKUP, command, retention()),
                        backup.podTemplate());
    }

    /** These settings are variables, because a restore that reuses the arguments would refuse them as flags. */
    private List<EnvVar> retention() {
        return Stream.of(
                        setting("SLOTKEEPER_KEEP_DAILY", backup.keepDaily()),
                        setting("SLOTKEEPER_KEEP_WEEKLY", backup.keepWeekly()),
                        setting("SLOTKEEPER_MAX_DROP", backup.maxDropPercent()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<EnvVar> setting(String name, Integer value) {
        return Optional.ofNullable(value).map(number -> Pods.env(name, number.toString()));
    }
}
