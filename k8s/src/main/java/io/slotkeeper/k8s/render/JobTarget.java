package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.slotkeeper.k8s.api.BackupSpec;
import io.slotkeeper.k8s.api.BootstrapSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of a Job's pod that depend on where it reads or writes the data. */
sealed interface JobTarget permits S3Target, ServerTarget, VolumeTarget {
    /** In S3, the path has the namespace: clusters with the same name may share a bucket, and would prune each other's backups. */
    static JobTarget of(BackupSpec backup, ResourceNames names) {
        return backup.s3() == null
                ? new VolumeTarget(backup.volumeClaim(), names.prefix())
                : new S3Target(backup.s3(), names.namespace() + "/" + names.prefix());
    }

    static JobTarget of(BootstrapSpec bootstrap) {
        BootstrapSpec.Restore restore = bootstrap.restore();
        if (restore == null) {
            return new ServerTarget(bootstrap.server());
        }
        return restore.s3() == null
                ? new VolumeTarget(restore.volumeClaim(), restore.path())
                : new S3Target(restore.s3(), restore.path());
    }

    /** Returns the path or URL for the command line. */
    String location();

    List<Volume> volumes();

    /** Returns the mount paths, keyed by volume name. */
    Map<String, String> mounts();

    ResourceRequirements resources();

    default List<EnvVar> environment() {
        return List.of();
    }

    /** Returns the service account, or empty to use that of the cluster's other pods. */
    default Optional<String> serviceAccount() {
        return Optional.empty();
    }

    /** Returns the working directory, or empty to use that of the image. */
    default Optional<String> workingDirectory() {
        return Optional.empty();
    }
}
