package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.slotkeeper.k8s.api.BackupSpec;
import io.slotkeeper.k8s.api.BootstrapSpec;
import io.slotkeeper.k8s.api.S3Spec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders the Jobs, whose pod runs one {@code slotkeeper} command against the cluster. */
final class JobPods extends Pods {
    /** A backup that cannot start within this time is skipped until the next scheduled time. */
    private static final long STARTING_DEADLINE_SECONDS = 3600;
    /** The deadline of a Job. Without it, a pod that cannot start would block all later backups. */
    private static final long ACTIVE_DEADLINE_SECONDS = 86_400;

    private static final int RETRIES = 2;
    private static final String BACKUPS = "backups";

    /**
     * Where a Job reads or writes the data.
     *
     * @param location the path or URL for the command line
     * @param volume the claim with the backups, or the CA of a server
     * @param s3 null unless the data is in S3
     */
    private record Target(String location, List<EnvVar> environment, Optional<Volume> volume, S3Spec s3) {}

    JobPods(RenderRequest request) {
        super(request);
    }

    /** Renders the CronJob that runs {@code slotkeeper backup}. The spec must have a {@code backup} section. */
    CronJob backup() {
        BackupSpec backup = spec.backup();
        // In S3, the path has the namespace: clusters with the same name may share a bucket, and would prune each
        // other's backups.
        Target target = backup.s3() == null
                ? onVolume(backup.volumeClaim(), names.prefix())
                : inS3(backup.s3(), names.namespace() + "/" + names.prefix());
        // These settings are variables, because a restore that reuses the arguments would refuse them as flags.
        addIfSet(target.environment(), "SLOTKEEPER_KEEP_DAILY", backup.keepDaily());
        addIfSet(target.environment(), "SLOTKEEPER_KEEP_WEEKLY", backup.keepWeekly());
        addIfSet(target.environment(), "SLOTKEEPER_MAX_DROP", backup.maxDropPercent());
        // The restore recipe in docs/kubernetes/backups.md replaces these four arguments by position.
        List<String> command = List.of(
                "backup", "--to=" + target.location(), "--keep=" + backup.keep(), "--throttle=" + backup.throttle());
        PodTemplateSpec template = template(ResourceNames.BACKUP, command, target);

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
                .withTemplate(new PodTemplates(request, "backup").merge(template, backup.podTemplate()))
                .endSpec()
                .endJobTemplate()
                .endSpec()
                .build();
    }

    /**
     * Renders the Job that runs {@code slotkeeper restore} or {@code slotkeeper import}. Both refuse a cluster that has other
     * keys than those of their own interrupted run. The spec must have a {@code bootstrap} section.
     */
    Job bootstrap() {
        BootstrapSpec bootstrap = spec.bootstrap();
        BootstrapSpec.Restore restore = bootstrap.restore();
        Target source = restore == null
                ? onServer(bootstrap.server())
                : restore.s3() == null
                        ? onVolume(restore.volumeClaim(), restore.path())
                        : inS3(restore.s3(), restore.path());

        boolean imports = bootstrap.server() != null;
        List<String> command = new ArrayList<>(List.of(imports ? "import" : "restore", source.location()));
        if (imports && bootstrap.server().cutOver()) {
            command.add("--cut-over");
        }
        if (imports && !bootstrap.args().contains("--resume")) {
            command.add("--resume");
        }
        command.addAll(bootstrap.args());
        PodTemplateSpec template = template(ResourceNames.BOOTSTRAP, command, source);
        if (imports) {
            // The user confirms the cutover with kubectl attach.
            template.getSpec().getContainers().get(0).setStdin(true);
        }

        return new JobBuilder()
                .withMetadata(names.metadata(names.bootstrap(), ResourceNames.BOOTSTRAP))
                .withNewSpec()
                // A failure needs the operator, but a pod that is evicted or preempted is replaced.
                .withBackoffLimit(0)
                .withNewPodFailurePolicy()
                .addNewRule()
                .withAction("Ignore")
                .addNewOnPodCondition("True", "DisruptionTarget")
                .endRule()
                .endPodFailurePolicy()
                .withTemplate(new PodTemplates(request, "bootstrap").merge(template, bootstrap.podTemplate()))
                .endSpec()
                .build();
    }

    /**
     * Returns the template, whose container has the component's name.
     *
     * @param command the first arguments; those that reach the coordinators and the servers follow
     */
    private PodTemplateSpec template(String component, List<String> command, Target target) {
        Map<String, String> mounts = new HashMap<>(Map.of("tmp", "/tmp", API_VOLUME, API_DIR));
        target.volume().map(Volume::getName).ifPresent(name -> mounts.put(name, directory(name)));
        Container container = container(component, request.coordinatorImage())
                .withImagePullPolicy(PULL_POLICY)
                .withCommand("slotkeeper")
                .withArgs(command)
                .addToArgs(
                        "--coordinator=" + coordinatorUrls(request.coordinatorPods()),
                        "--api-token-file=" + API_TOKEN_FILE)
                .addAllToArgs(request.hasOwnCoordinators() ? List.of() : List.of("--group=" + names.cluster()))
                .addAllToArgs(credentialArguments())
                .withEnv(javaOptions())
                .addAllToEnv(target.environment())
                // Releases without S3 support treat the URL as a relative path, and must fail in the read-only root
                // directory.
                .withWorkingDir(target.s3() == null ? null : "/")
                // The parts of an upload are buffered in memory, about 128 MiB in total.
                .withResources(
                        mounts.containsKey(BACKUPS)
                                ? resources("100m", "256Mi", "512Mi")
                                : resources("100m", "512Mi", "1Gi"))
                .withTerminationMessagePolicy(LOGS_ON_ERROR)
                .withVolumeMounts(mounts(mounts))
                .build();
        PodSpec pod = baseSpec()
                .withRestartPolicy("Never")
                .withContainers(container)
                .withVolumes(target.volume().stream().toList())
                .addToVolumes(emptyDir("tmp"), secret(API_VOLUME, names.api()))
                .addAllToVolumes(credentialVolumes())
                .build();
        Optional.ofNullable(target.s3()).map(S3Spec::serviceAccountName).ifPresent(pod::setServiceAccountName);
        if (request.hasApiTls()) {
            Encryption.trustApi(pod, request.coordinatorNames().coordinatorCertificate());
        }
        return template(names.labels(component), pod);
    }

    private static Target onVolume(String claim, String path) {
        Volume volume = new VolumeBuilder()
                .withName(BACKUPS)
                .withNewPersistentVolumeClaim(claim, null)
                .build();
        return new Target(directory(BACKUPS) + "/" + path, new ArrayList<>(), Optional.of(volume), null);
    }

    /** The command is configured through the standard AWS environment variables. */
    private static Target inS3(S3Spec s3, String path) {
        List<EnvVar> environment = new ArrayList<>();
        addIfSet(environment, "AWS_ENDPOINT_URL", s3.endpoint());
        addIfSet(environment, "AWS_REGION", s3.region());
        addIfSet(environment, "SLOTKEEPER_S3_ENCRYPTION", s3.encryption());
        Optional<Volume> authority = trust("s3-ca", s3.caSecretName(), environment, "AWS_CA_BUNDLE");
        if (s3.secretName() != null) {
            for (String key : List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN")) {
                environment.add(secretEnv(key, s3.secretName(), key, key.equals("AWS_SESSION_TOKEN")));
            }
        }
        String location = "s3://" + s3.bucket() + "/" + (s3.prefix() == null ? "" : s3.prefix() + "/") + path;
        return new Target(location, environment, authority, s3);
    }

    private static Target onServer(BootstrapSpec.Server server) {
        List<EnvVar> environment = new ArrayList<>();
        if (server.secretName() != null) {
            environment.add(secretEnv("SLOTKEEPER_SOURCE_PASSWORD", server.secretName(), server.secretKey(), false));
        }
        Optional<Volume> authority =
                trust("source-ca", server.caSecretName(), environment, "SLOTKEEPER_SOURCE_CA_FILE");
        return new Target(server.url(), environment, authority, null);
    }

    /** Returns the volume with the CA in a Secret, and names its file in a variable. The Secret may be null. */
    private static Optional<Volume> trust(String volume, String secret, List<EnvVar> environment, String variable) {
        addIfSet(environment, variable, secret == null ? null : directory(volume) + "/" + CA_FILE);
        return Optional.ofNullable(secret).map(name -> authority(volume, name));
    }

    private static String directory(String volume) {
        return (volume.equals(BACKUPS) ? "/" : "/etc/slotkeeper/") + volume;
    }

    private static void addIfSet(List<EnvVar> environment, String name, Object value) {
        if (value != null) {
            environment.add(env(name, value.toString()));
        }
    }
}
