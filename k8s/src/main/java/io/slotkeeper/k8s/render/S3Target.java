package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.slotkeeper.k8s.api.S3Spec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A path below the prefix of an S3 bucket. The command is configured through the standard AWS environment variables. */
record S3Target(S3Spec s3, String path) implements JobTarget {
    private static final String CA_VOLUME = "s3-ca";
    private static final String CA_DIRECTORY = "/etc/slotkeeper/s3-ca";

    @Override
    public String location() {
        return "s3://" + s3.bucket() + "/" + (s3.prefix() == null ? "" : s3.prefix() + "/") + path;
    }

    @Override
    public List<EnvVar> environment() {
        List<EnvVar> environment = new ArrayList<>();
        if (s3.endpoint() != null) {
            environment.add(Pods.env("AWS_ENDPOINT_URL", s3.endpoint()));
        }
        if (s3.region() != null) {
            environment.add(Pods.env("AWS_REGION", s3.region()));
        }
        if (s3.encryption() != null) {
            environment.add(Pods.env("SLOTKEEPER_S3_ENCRYPTION", s3.encryption()));
        }
        if (s3.caSecretName() != null) {
            environment.add(Pods.env("AWS_CA_BUNDLE", CA_DIRECTORY + "/" + Pods.CA_FILE));
        }
        if (s3.secretName() != null) {
            environment.add(fromSecret("AWS_ACCESS_KEY_ID", false));
            environment.add(fromSecret("AWS_SECRET_ACCESS_KEY", false));
            environment.add(fromSecret("AWS_SESSION_TOKEN", true));
        }
        return environment;
    }

    private EnvVar fromSecret(String key, boolean optional) {
        return Pods.secretEnv(key, s3.secretName(), key, optional);
    }

    @Override
    public List<Volume> volumes() {
        return s3.caSecretName() == null ? List.of() : List.of(Pods.authority(CA_VOLUME, s3.caSecretName()));
    }

    @Override
    public Map<String, String> mounts() {
        return s3.caSecretName() == null ? Map.of() : Map.of(CA_VOLUME, CA_DIRECTORY);
    }

    /** The parts of an upload are buffered in memory, about 128 MiB in total. */
    @Override
    public ResourceRequirements resources() {
        return Pods.resources("100m", "512Mi", "1Gi");
    }

    @Override
    public Optional<String> serviceAccount() {
        return Optional.ofNullable(s3.serviceAccountName());
    }

    /**
     * Returns the read-only root directory. Releases without S3 support treat the URL as a relative path, and must fail
     * there instead of reporting success.
     */
    @Override
    public Optional<String> workingDirectory() {
        return Optional.of("/");
    }
}
