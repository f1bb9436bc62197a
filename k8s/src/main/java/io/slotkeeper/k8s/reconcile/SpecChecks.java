package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.k8s.api.BackupSpec;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.api.EncryptionSpec;
import io.slotkeeper.k8s.api.FailoverSpec;
import io.slotkeeper.k8s.api.NetworkSpec;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.api.RedisSpec;
import io.slotkeeper.k8s.api.ReservedDirectives;
import io.slotkeeper.k8s.api.S3Spec;
import io.slotkeeper.k8s.api.UnsafeValues;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.render.Rendering.InvalidSpecException;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the parts of a spec that the CRD schema cannot check, or could check only at too high a cost. Performs no
 * I/O.
 */
final class SpecChecks {
    private static final Pattern NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern DIRECTIVE = Pattern.compile("[a-z][a-z0-9-]*");

    private static final Pattern UNSUPPORTED_IMAGE = Pattern.compile(".*:v?0\\.[123]\\.[0-9][^/]*");

    private SpecChecks() {}

    /** Returns the first problem with its reason and remedy, or empty if the spec is valid. */
    static Optional<String> problem(RedisResource cluster) {
        String name = name(cluster);
        boolean standalone = cluster.masterName().isPresent();
        int maxLength = ResourceNames.of(cluster).kind().maxNameLength();
        if (!NAME.matcher(name).matches() || name.length() > maxLength) {
            return Optional.of("the name " + name + " cannot be used in the names of Services and pods: use at most "
                    + maxLength
                    + " lower-case letters, digits and dashes, beginning with a letter");
        }
        Optional<String> coordinators = imageProblem(cluster.clusterSpec())
                .or(() -> sharingProblem(cluster))
                .or(() -> encryptionProblem(cluster));
        if (coordinators.isPresent()) {
            return coordinators;
        }
        if (!(cluster instanceof RedisCluster)
                && cluster.clusterSpec().coordinators().bridgePort() == Ports.TOPOLOGY) {
            return Optional.of(
                    "coordinators.bridgePort: " + Ports.TOPOLOGY + " is the Sentinel port; choose another one");
        }
        Optional<String> backup =
                Optional.ofNullable(cluster.clusterSpec().backup()).flatMap(SpecChecks::problem);
        if (backup.isPresent()) {
            return backup;
        }
        NetworkSpec network = cluster.clusterSpec().network();
        if (network.outside() != null && network.podServices() != null) {
            return Optional.of("network: set either outside or podServices");
        }
        RedisSpec redis = cluster.clusterSpec().redis();
        return redis.config().entrySet().stream()
                .flatMap(entry -> problem(entry.getKey(), entry.getValue(), standalone).stream())
                .findFirst()
                .map(text -> "redis.config: " + text)
                .or(() -> redis.modules().stream()
                        .filter(module -> !module.equals(RedisSpec.BUNDLED_MODULES) && !module.matches("/.+"))
                        .findFirst()
                        .map(module -> "redis.modules: '" + module + "' must be an absolute path with its arguments on"
                                + " one line, or the word " + RedisSpec.BUNDLED_MODULES))
                .or(() -> renderingProblem(cluster));
    }

    /** A field that would have no effect is refused. */
    private static Optional<String> sharingProblem(RedisResource cluster) {
        RedisClusterSpec spec = cluster.clusterSpec();
        String shared = spec.coordinators().shared();
        if (shared == null) {
            return Optional.empty();
        }
        if (!(cluster instanceof RedisGroup group)) {
            return Optional.of("coordinators.shared: only a RedisGroup can share its coordinators");
        }
        if (!List.of(GroupReport.DEFAULT_NAME, name(group))
                .contains(group.getSpec().masterName())) {
            return Optional.of(
                    "masterName: with shared coordinators, the master name is the name of the resource; remove it");
        }
        boolean defaults =
                spec.coordinators().equals(new CoordinatorsSpec(null, null, null, null, null, null, null, shared))
                        && spec.failover().equals(new FailoverSpec(null, null, null, null, null, null, null, null))
                        && spec.encryption().equals(new EncryptionSpec(null, null, null))
                        && (spec.backup() == null || spec.backup().maxAgeHours() == null);
        return defaults
                ? Optional.empty()
                : Optional.of(
                        "the RedisCoordinatorSet " + shared
                                + " has the settings of its coordinators: remove failover, encryption, backup.maxAgeHours and the other fields of coordinators");
    }

    private static Optional<String> encryptionProblem(RedisResource cluster) {
        if (cluster instanceof RedisCoordinatorSet
                && cluster.clusterSpec().encryption().isDisabled()) {
            return Optional.of(
                    "encryption.enabled: shared coordinators need certificates, which keep each agent to its group");
        }
        return Optional.empty();
    }

    /** Refuses an image whose tag is a release that cannot run together with this one. */
    private static Optional<String> imageProblem(RedisClusterSpec spec) {
        return Stream.of(spec.agent().image(), spec.coordinators().image())
                .filter(image ->
                        image != null && UNSUPPORTED_IMAGE.matcher(image).matches())
                .findFirst()
                .map(image -> "the image " + image
                        + " is too old: upgrade it to release 0.4 with the Kubernetes operator of that release first");
    }

    /** Renders the spec once, so that a refused template stops the reconciliation before it has changed anything. */
    private static Optional<String> renderingProblem(RedisResource cluster) {
        try {
            Rendering.of(RenderRequest.ofSpec(cluster, Images.ofRelease(Images.VERSION), ""));
            return Optional.empty();
        } catch (InvalidSpecException e) {
            return Optional.of(e.getMessage());
        }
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
        if (directive.equals("loadmodule")) {
            return Optional.of("list modules in redis.modules instead");
        }
        if (ReservedDirectives.contains(directive)) {
            return Optional.of("'" + directive + "' is set by Slotkeeper: remove it");
        }
        Optional<String> argument = RedisSpec.argument(value).filter(text -> !text.contains("\n"));
        return argument.isEmpty()
                ? Optional.of("'" + directive + "' must be a single-line string, a number, yes or no")
                : UnsafeValues.reason(directive, argument.get(), standalone)
                        .map(reason -> "'" + directive + "' must not be '" + argument.get() + "': " + reason);
    }
}
