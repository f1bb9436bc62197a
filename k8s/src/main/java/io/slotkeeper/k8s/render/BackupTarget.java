package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.slotkeeper.k8s.api.BackupSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of a backup pod that depend on where the backups are stored. */
sealed interface BackupTarget permits S3Target, VolumeTarget {
    static BackupTarget of(BackupSpec backup, ResourceNames names) {
        return backup.s3() == null ? new VolumeTarget(backup.volumeClaim(), names) : new S3Target(backup.s3(), names);
    }

    /** Returns the value for {@code backup --to}. */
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
