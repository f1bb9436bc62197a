package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.slotkeeper.k8s.api.BootstrapSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A running server that is imported. */
record ServerTarget(BootstrapSpec.Server server) implements JobTarget {
    private static final String CA_VOLUME = "source-ca";
    private static final String CA_DIRECTORY = "/etc/slotkeeper/source-ca";

    @Override
    public String location() {
        return server.url();
    }

    @Override
    public List<EnvVar> environment() {
        List<EnvVar> environment = new ArrayList<>();
        if (server.secretName() != null) {
            environment.add(
                    Pods.secretEnv("SLOTKEEPER_SOURCE_PASSWORD", server.secretName(), server.secretKey(), false));
        }
        if (server.caSecretName() != null) {
            environment.add(Pods.env("SLOTKEEPER_SOURCE_CA_FILE", CA_DIRECTORY + "/" + Pods.CA_FILE));
        }
        return environment;
    }

    @Override
    public List<Volume> volumes() {
        return server.caSecretName() == null ? List.of() : List.of(Pods.authority(CA_VOLUME, server.caSecretName()));
    }

    @Override
    public Map<String, String> mounts() {
        return server.caSecretName() == null ? Map.of() : Map.of(CA_VOLUME, CA_DIRECTORY);
    }

    @Override
    public ResourceRequirements resources() {
        return Pods.resources("100m", "512Mi", "1Gi");
    }
}
