package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/**
 * S3-compatible storage for scheduled backups. Every component but the bucket may be null.
 *
 * @param prefix key prefix without a leading or trailing slash
 * @param endpoint URL of the server; null for Amazon S3
 * @param secretName Secret with access keys; the operator only refers to it and never reads it
 * @param serviceAccountName service account of the backup pods, for credentials that the platform injects
 * @param caSecretName Secret with the key {@code ca.crt}
 * @param encryption the server-side encryption to request
 */
@ValidationRule(
        value = "has(self.secretName) || has(self.serviceAccountName)",
        message = S3Spec.NEEDS_CREDENTIALS,
        reason = "FieldValueRequired")
public record S3Spec(
        @JsonPropertyDescription("Name of an existing bucket.")
        @Required
        @Size(min = 3, max = 63)
        @Pattern("^[a-z0-9][a-z0-9._-]*[a-z0-9]$")
        String bucket,

        @JsonPropertyDescription("Key prefix, such as redis/prod. Backups are stored"
                + " under PREFIX/NAMESPACE/CLUSTER. Default: no prefix.")
        @Size(max = 512)
        @Pattern("^[A-Za-z0-9_=-][A-Za-z0-9_.=-]*(/[A-Za-z0-9_=-][A-Za-z0-9_.=-]*)*$")
        String prefix,

        @JsonPropertyDescription("URL of the server, such as https://minio.storage.svc:9000. Default: Amazon S3.")
        @Size(max = 512)
        @Pattern("^https?://[^/@?#$ ]+(/[^@?#$ ]*)?$")
        String endpoint,

        @JsonPropertyDescription("Region of the bucket. Default: the default region of slotkeeper backup.")
        @Size(max = 64)
        @Pattern("^[A-Za-z0-9_-]+$")
        String region,

        @JsonPropertyDescription("Name of a Secret with the keys AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and,"
                + " optionally, AWS_SESSION_TOKEN. Default: the credentials of serviceAccountName are used.")
        @Size(min = 1, max = 253)
        String secretName,

        @JsonPropertyDescription("Service account of the backup pods, for web identity or container credentials."
                + " Default: the service account of the other pods, which has no permissions.")
        @Size(min = 1, max = 253)
        String serviceAccountName,

        @JsonPropertyDescription("Name of a Secret whose key ca.crt holds the CA of"
                + " the endpoint in PEM format. Default: the public CAs.")
        @Size(min = 1, max = 253)
        String caSecretName,

        @JsonPropertyDescription(
                "Server-side encryption to request: AES256, aws:kms or aws:kms:KEY. Default: that of the bucket.")
        @Size(max = 2048)
        @Pattern("^(AES256|aws:kms(:[A-Za-z0-9_:/.-]+)?)$")
        String encryption) {
    /**
     * The validation message for a spec without credentials. The CRD schema and the Kubernetes operator both use it.
     */
    public static final String NEEDS_CREDENTIALS =
            "S3 storage needs credentials: set secretName, or serviceAccountName for a workload identity";
}
