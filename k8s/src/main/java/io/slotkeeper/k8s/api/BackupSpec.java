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
 * Backups that are made by themselves.
 *
 * @param schedule as a line of a crontab begins, in UTC
 * @param keep how many stay, 1 to 10000
 * @param volumeClaim a claim of the same namespace, which is the user's; null if backups go to S3
 * @param s3 null if backups go to a volume
 * @param throttle bytes in a second, with K, M or G; 0: no limit
 */
@ValidationRule(
        value = "has(self.volumeClaim) != has(self.s3)",
        message = BackupSpec.NEEDS_ONE_TARGET,
        reason = "FieldValueInvalid")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupSpec(
        @JsonPropertyDescription(
                "When, in UTC: minute, hour, day, month and weekday as in a crontab, for example 15 2 * * *.")
        @Required
        @Size(min = 1, max = 100)
        @ValidationRule(
                value = "self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')",
                message =
                        "a schedule has five fields as in a crontab: minute, hour, day, month and weekday, for example"
                                + " 15 2 * * * for every night",
                reason = "FieldValueInvalid")
        String schedule,

        @JsonPropertyDescription("How many backups stay; older ones are deleted.") @Min(1) @Max(10_000) @Default("7")
        Integer keep,

        @JsonPropertyDescription(
                "PersistentVolumeClaim of the same namespace that they are written to, into a directory with the name of"
                        + " the cluster. It is yours: it stays when the cluster goes. Without it: s3 is required.")
        @Size(min = 1, max = 253)
        String volumeClaim,

        @JsonPropertyDescription("S3-compatible storage for the backups. Without it: volumeClaim is required.")
        S3Spec s3,

        @JsonPropertyDescription("Bytes in a second from all servers together, for example 50M; 0: no limit.")
        @Size(max = 10)
        @Pattern("^[0-9]{1,9}[KMG]?$")
        @Default("0")
        String throttle) {
    /** The message of the schema and of the operator when there is no target, or there are two. */
    public static final String NEEDS_ONE_TARGET = "backups need exactly one target: set either volumeClaim or s3";

    /** Puts the defaults of the schema in the place of what is left out. */
    public BackupSpec {
        keep = Objects.requireNonNullElse(keep, 7);
        throttle = Objects.requireNonNullElse(throttle, "0");
    }
}
