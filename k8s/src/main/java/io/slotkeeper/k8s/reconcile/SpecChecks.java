package io.slotkeeper.k8s.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.k8s.api.BackupSpec;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.api.RedisSpec;
import io.slotkeeper.k8s.api.ReservedDirectives;
import io.slotkeeper.k8s.api.S3Spec;
import io.slotkeeper.k8s.api.UnsafeValues;
import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates the parts of a spec that the CRD schema cannot check, or could check only at too high a cost. Performs no
 * I/O.
 */
final class SpecChecks {
    private static final Pattern NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern DIRECTIVE = Pattern.compile("[a-z][a-z0-9-]*");

    private SpecChecks() {}

    /** Returns the first problem with its reason and remedy, or empty if the spec is valid. */
    static Optional<String> problem(RedisResource cluster) {
        String name = cluster.getMetadata().getName();
        boolean standalone = cluster.masterName().isPresent();
        int maxLength = ResourceNames.maxNameLength(standalone);
        if (!NAME.matcher(name).matches() || name.length() > maxLength) {
            return Optional.of("the name " + name + " cannot be used in the names of Services and pods: use at most "
                    + maxLength
                    + " lower-case letters, digits and dashes, beginning with a letter");
        }
        if (standalone && cluster.clusterSpec().coordinators().bridgePort() == Ports.TOPOLOGY) {
            return Optional.of(
                    "coordinators.bridgePort: " + Ports.TOPOLOGY + " is the Sentinel port; choose another one");
        }
        Optional<String> backup =
                Optional.ofNullable(cluster.clusterSpec().backup()).flatMap(SpecChecks::problem);
        if (backup.isPresent()) {
            return backup;
        }
        return cluster.clusterSpec().redis().config().entrySet().stream()
                .flatMap(entry -> problem(entry.getKey(), entry.getValue(), standalone).stream())
                .findFirst()
                .map(text -> "redis.config: " + text);
    }

    /**
     * Validates the backup spec. The schema has the same rules about the target, but an outdated CRD or API server does
     * not enforce them.
     */
    private static Optional<String> problem(BackupSpec backup) {
        S3Spec s3 = backup.s3();
        if ((backup.volumeClaim() == null) == (s3 == null)) {
            return Optional.of("backup: " + BackupSpec.NEEDS_ONE_TARGET);
        }
        if (s3 != null && s3.secretName() == null && s3.serviceAccountName() == null) {
            return Optional.of("backup.s3: " + S3Spec.NEEDS_CREDENTIALS);
        }
        return CronSchedule.problem(backup.schedule()).map(text -> "backup.schedule: " + text);
    }

    /** Validates one directive. The schema already rejects most of the {@link ReservedDirectives}. */
    private static Optional<String> problem(String directive, JsonNode value, boolean standalone) {
        if (!DIRECTIVE.matcher(directive).matches()) {
            return Optional.of("'" + directive + "' is not a redis.conf directive: write the name in"
                    + " lower case, and put its arguments after the colon");
        }
        if (ReservedDirectives.contains(directive)) {
            return Optional.of("'" + directive + "' is set by Slotkeeper: remove it");
        }
        Optional<String> argument = RedisSpec.argument(value).filter(text -> !text.contains("\n"));
        return argument.isEmpty()
                ? Optional.of("'" + directive + "' must be a single-line string, a number, yes or no")
                : (standalone
                                ? UnsafeValues.reasonInGroup(directive, argument.get())
                                : UnsafeValues.reason(directive, argument.get()))
                        .map(reason -> "'" + directive + "' must not be '" + argument.get() + "': " + reason);
    }
}
