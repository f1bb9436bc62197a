package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Objects;

/**
 * The data that a new resource starts with. Exactly one of {@code restore} and {@code server} is set.
 *
 * @param args further flags of {@code slotkeeper restore} or {@code slotkeeper import}
 * @param podTemplate additions to the Job's pod; null for none
 */
@ValidationRule(
        value = "has(self.restore) != has(self.server)",
        message = "set either restore or server",
        reason = "FieldValueInvalid")
public record BootstrapSpec(
        @JsonPropertyDescription("Backup to restore. Set either restore or server. Default: none.")
        Restore restore,

        @JsonPropertyDescription("Running server to import from. Set either restore or server. Default: none.")
        Server server,

        @JsonPropertyDescription(
                "Further flags of slotkeeper restore or slotkeeper import, such as --verify. Default: none.")
        @Size(max = 32)
        List<String> args,

        @JsonPropertyDescription(
                "Pod template that is merged into the bootstrap Job's pod, such as labels, a priority class or more containers."
                        + " It cannot replace what Slotkeeper depends on. Default: none.")
        @PreserveUnknownFields
        JsonNode podTemplate) {

    public BootstrapSpec {
        args = args == null ? List.of() : List.copyOf(args);
    }

    /** A backup in one of the two kinds of storage. */
    @ValidationRule(
            value = "has(self.volumeClaim) != has(self.s3)",
            message = "set either volumeClaim or s3",
            reason = "FieldValueInvalid")
    public record Restore(
            @JsonPropertyDescription(
                    "Path of a backup, a series of backups or an RDB file, below the root of the volume"
                            + " or below the S3 prefix.")
            @Required
            @Size(min = 1, max = 512)
            String path,

            @JsonPropertyDescription(
                    "PersistentVolumeClaim with the backup. Set either volumeClaim or s3. Default: none.")
            @Size(min = 1, max = 253)
            String volumeClaim,

            @JsonPropertyDescription(
                    "S3-compatible storage with the backup. Set either volumeClaim or s3. Default: none.")
            S3Spec s3) {}

    /** A running server, Sentinel or cluster node. */
    public record Server(
            @JsonPropertyDescription(
                    "redis://HOST:PORT, or rediss:// for TLS, of a server, a Sentinel or any cluster node.")
            @Required
            @Size(max = 300)
            @Pattern("^rediss?://[^/@ ]+$")
            String url,

            @JsonPropertyDescription("Name of a Secret with the source's password. Default: no password.")
            @Size(min = 1, max = 253)
            String secretName,

            @JsonPropertyDescription("Key of the password in that Secret.")
            @Default("password")
            @Size(min = 1, max = 253)
            String secretKey,

            @JsonPropertyDescription(
                    "Name of a Secret whose key ca.crt holds the source's CA. Default: the public CAs.")
            @Size(min = 1, max = 253)
            String caSecretName,

            @JsonPropertyDescription(
                    "If true, the source rejects writes as soon as the copy is in sync. If false, the import"
                            + " follows the source until you confirm that with kubectl attach.")
            @Default("false")
            Boolean cutOver) {

        public Server {
            secretKey = Objects.requireNonNullElse(secretKey, "password");
            cutOver = Objects.requireNonNullElse(cutOver, false);
        }
    }
}
