package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;

/**
 * Scheduled backups.
 *
 * @param schedule a cron expression, in UTC
 * @param keep the number of backups to keep, 1 to 10000
 * @param volumeClaim a PersistentVolumeClaim that the user has created in the same namespace; null if backups go to S3
 * @param s3 the S3 target; null if backups go to a volume
 * @param throttle the rate limit in bytes per second, with an optional suffix K, M or G; 0 for no limit
 */
@ValidationRule(
        value = "has(self.volumeClaim) != has(self.s3)",
        message = BackupSpec.NEEDS_ONE_TARGET,
        reason = "FieldValueInvalid")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupSpec(
        @JsonPropertyDescription(
                "Cron expression in UTC (minute, hour, day of month, month, day of week), for example 15 2 * * *.")
        @Required
        @Size(min = 1, max = 100)
        @ValidationRule(
                value = "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')",
                message = "the schedule must be a cron expression with five fields (minute, hour,"
                        + " day of month, month, day of week), for example 15 2 * * * for every night",
                reason = "FieldValueInvalid")
        String schedule,

        @JsonPropertyDescription("Number of backups to keep. Older backups are deleted.")
        @Min(1)
        @Max(10_000)
        @Default("7")
        Integer keep,

        @JsonPropertyDescription("Name of an existing PersistentVolumeClaim in the same namespace. Backups"
                + " are written to a directory named after the cluster. The claim is not"
                + " deleted with the cluster. Set either volumeClaim or s3. Default: none.")
        @Size(min = 1, max = 253)
        String volumeClaim,

        @JsonPropertyDescription("S3-compatible storage for the backups. Set either volumeClaim or s3. Default: none.")
        S3Spec s3,

        @JsonPropertyDescription(
                "Rate limit in bytes per second across all servers, for example 50M. 0 means no limit.")
        @Size(max = 10)
        @Pattern("^[0-9]{1,9}[KMG]?$")
        @Default("0")
        String throttle) {
    /**
     * The validation message for a spec with no target or with two. The CRD schema and the Kubernetes operator both use
     * it.
     */
    public static final String NEEDS_ONE_TARGET = "backups need exactly one target: set either volumeClaim or s3";

    /** Replaces omitted fields with the defaults of the CRD schema. */
    public BackupSpec {
        keep = Objects.requireNonNullElse(keep, 7);
        throttle = Objects.requireNonNullElse(throttle, "0");
    }
}
