package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Map;

/** A path on a PersistentVolumeClaim that the user provides. */
record VolumeTarget(String claim, String path) implements JobTarget {
    private static final String VOLUME = "backups";
    private static final String DIRECTORY = "/backups";

    @Override
    public String location() {
        return DIRECTORY + "/" + path;
    }

    @Override
    public List<Volume> volumes() {
        return List.of(new VolumeBuilder()
                .withName(VOLUME)
                .withNewPersistentVolumeClaim()
                .withClaimName(claim)
                .endPersistentVolumeClaim()
                .build());
    }

    @Override
    public Map<String, String> mounts() {
        return Map.of(VOLUME, DIRECTORY);
    }

    @Override
    public ResourceRequirements resources() {
        return Pods.resources("100m", "256Mi", "512Mi");
    }
}
