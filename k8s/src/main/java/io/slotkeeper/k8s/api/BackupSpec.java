package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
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
 * @param keepDaily the number of days whose last backup is kept too; null for none
 * @param keepWeekly the number of weeks whose last backup is kept too; null for none
 * @param maxDropPercent the largest drop in keys or size that is normal; null for the command's default
 * @param maxAgeHours the age at which the newest good backup is overdue; null for never
 * @param volumeClaim a PersistentVolumeClaim that the user has created in the same namespace; null if backups go to S3
 * @param s3 the S3 target; null if backups go to a volume
 * @param throttle the rate limit in bytes per second, with an optional suffix K, M or G; 0 for no limit
 * @param podTemplate additions to the pods; null for none
 */
@ValidationRule(
        value = "has(self.volumeClaim) != has(self.s3)",
        message = BackupSpec.NEEDS_ONE_TARGET,
        reason = "FieldValueInvalid")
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

        @JsonPropertyDescription("Number of days whose last backup is kept in addition. Default: none.")
        @Min(1)
        @Max(10_000)
        Integer keepDaily,

        @JsonPropertyDescription("Number of weeks whose last backup is kept in addition. Default: none.")
        @Min(1)
        @Max(10_000)
        Integer keepWeekly,

        @JsonPropertyDescription(
                "If the keys or the size fall by more than this percentage, the previous backup is kept until it is"
                        + " released. 100 turns that off. Default: 30.")
        @Min(1)
        @Max(100)
        Integer maxDropPercent,

        @JsonPropertyDescription(
                "Age in hours at which the coordinators report the newest good backup as overdue. Default: none.")
        @Min(1)
        @Max(8784)
        Integer maxAgeHours,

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
        String throttle,

        @JsonPropertyDescription(
                "Pod template that is merged into the backup pods, such as labels, a priority class or more containers."
                        + " It cannot replace what Slotkeeper depends on. Default: none.")
        @PreserveUnknownFields
        JsonNode podTemplate) {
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
