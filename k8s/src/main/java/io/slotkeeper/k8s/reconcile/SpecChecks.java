package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.k8s.api.BackupSpec;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.api.DirectiveRules;
import io.slotkeeper.k8s.api.EncryptionSpec;
import io.slotkeeper.k8s.api.FailoverSpec;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.api.RedisSpec;
import io.slotkeeper.k8s.api.S3Spec;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.render.Rendering.InvalidSpecException;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Month;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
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
        RedisClusterSpec spec = cluster.clusterSpec();
        return nameProblem(cluster)
                .or(() -> imageProblem(spec))
                .or(() -> sharingProblem(cluster))
                .or(
                        () -> when(
                                cluster instanceof RedisCoordinatorSet
                                        && spec.encryption().isDisabled(),
                                "encryption.enabled: shared coordinators need certificates, which keep each agent to its group"))
                .or(() -> when(
                        !(cluster instanceof RedisCluster)
                                && spec.coordinators().bridgePort() == Ports.TOPOLOGY,
                        "coordinators.bridgePort: " + Ports.TOPOLOGY + " is the Sentinel port; choose another one"))
                .or(() -> Optional.ofNullable(spec.backup()).flatMap(SpecChecks::problem))
                .or(() -> when(
                        spec.network().outside() != null && spec.network().podServices() != null,
                        "network: set either outside or podServices"))
                .or(() -> problem(spec.redis(), cluster.masterName().isPresent()))
                .or(() -> renderingProblem(cluster));
    }

    private static Optional<String> when(boolean invalid, String problem) {
        return invalid ? Optional.of(problem) : Optional.empty();
    }

    private static Optional<String> nameProblem(RedisResource cluster) {
        String name = name(cluster);
        int maxLength = ResourceNames.of(cluster).kind().maxNameLength();
        return when(
                !NAME.matcher(name).matches() || name.length() > maxLength,
                "the name " + name + " cannot be used in the names of Services and pods: use at most " + maxLength
                        + " lower-case letters, digits and dashes, beginning with a letter");
    }

    private static Optional<String> problem(RedisSpec redis, boolean standalone) {
        return redis.config().entrySet().stream()
                .flatMap(entry -> problem(entry.getKey(), entry.getValue(), standalone).stream())
                .findFirst()
                .map(text -> "redis.config: " + text)
                .or(() -> redis.modules().stream()
                        .filter(module -> !module.equals(RedisSpec.BUNDLED_MODULES) && !module.matches("/.+"))
                        .findFirst()
                        .map(module -> "redis.modules: '" + module + "' must be an absolute path with its arguments on"
                                + " one line, or the word " + RedisSpec.BUNDLED_MODULES));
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
        return when(
                !defaults,
                "the RedisCoordinatorSet " + shared
                        + " has the settings of its coordinators: remove failover, encryption, backup.maxAgeHours and the other fields of coordinators");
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

    /** Validates one directive. The schema already rejects most reserved ones. */
    private static Optional<String> problem(String directive, JsonNode value, boolean standalone) {
        if (!DIRECTIVE.matcher(directive).matches()) {
            return Optional.of("'" + directive + "' is not a redis.conf directive: write the name in"
                    + " lower case, and put its arguments after the colon");
        }
        if (directive.equals("loadmodule")) {
            return Optional.of("list modules in redis.modules instead");
        }
        if (DirectiveRules.isReserved(directive)) {
            return Optional.of("'" + directive + "' is set by Slotkeeper: remove it");
        }
        Optional<String> argument = RedisSpec.argument(value).filter(text -> !text.contains("\n"));
        return argument.isEmpty()
                ? Optional.of("'" + directive + "' must be a single-line string, a number, yes or no")
                : DirectiveRules.unsafeReason(directive, argument.get(), standalone)
                        .map(reason -> "'" + directive + "' must not be '" + argument.get() + "': " + reason);
    }

    /** Validates cron schedules in the syntax that Kubernetes accepts: five fields, or a macro such as {@code @daily}. */
    static final class CronSchedule {
        private static final String EXAMPLE = ", for example 15 2 * * * for every night at 02:15 UTC";
        private static final List<String> MACROS =
                List.of("@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly");
        private static final Pattern PART = Pattern.compile("(?:([*?])|(\\w+)(?:-(\\w+))?)(?:/(\\d{1,3}))?");

        private enum Field {
            MINUTE("minute", 0, 59, List.of()),
            HOUR("hour", 0, 23, List.of()),
            DAY("day of the month", 1, 31, List.of()),
            MONTH(
                    "month",
                    1,
                    12,
                    List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")),
            WEEKDAY("weekday", 0, 6, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat"));

            private final String label;
            private final int first;
            private final int last;
            private final List<String> names;

            Field(String label, int first, int last, List<String> names) {
                this.label = label;
                this.first = first;
                this.last = last;
                this.names = names;
            }

            private IllegalArgumentException invalid(String text) {
                return new IllegalArgumentException("'" + text + "' is not a valid " + label + ": use " + first + " to "
                        + last + (names.isEmpty() ? "" : " or " + names.get(0) + " to " + names.get(names.size() - 1)));
            }

            private int number(String text) {
                int named = names.indexOf(text.toLowerCase(Locale.ROOT));
                if (named >= 0) {
                    return named + first;
                }
                if (!text.matches("\\d{1,2}") || Integer.parseInt(text) < first || Integer.parseInt(text) > last) {
                    throw invalid(text);
                }
                return Integer.parseInt(text);
            }

            /** Returns the values that a field matches. */
            private BitSet parse(String field) {
                BitSet all = new BitSet();
                for (String text : field.split(",", -1)) {
                    Matcher part = PART.matcher(text);
                    if (!part.matches()) {
                        throw invalid(text);
                    }
                    int step = part.group(4) == null ? 1 : Integer.parseInt(part.group(4));
                    int from = part.group(1) == null ? number(part.group(2)) : first;
                    boolean open = part.group(1) != null || (part.group(3) == null && part.group(4) != null);
                    int to = open ? last : part.group(3) == null ? from : number(part.group(3));
                    if (from > to || step == 0) {
                        throw new IllegalArgumentException("'" + text + "' matches no " + label
                                + (step == 0
                                        ? ": the step must be at least 1"
                                        : ": put the lower bound of the range first"));
                    }
                    for (int i = from; i <= to; i += step) {
                        all.set(i);
                    }
                }
                return all;
            }
        }

        private CronSchedule() {}

        /**
         * Returns the problem and its remedy if a schedule is invalid or never fires. Returns empty for a usable schedule.
         */
        static Optional<String> problem(String schedule) {
            if (MACROS.contains(schedule)) {
                return Optional.empty();
            }
            String[] fields = schedule.strip().split("\\s+", -1);
            if (fields.length != Field.values().length || schedule.contains("@") || schedule.contains("=")) {
                return Optional.of("'" + schedule
                        + "' is not a valid cron schedule: give minute, hour, day of month, month and day of week"
                        + EXAMPLE);
            }
            try {
                Map<Field, BitSet> times = new EnumMap<>(Field.class);
                Iterator<String> texts = List.of(fields).iterator();
                for (Field field : Field.values()) {
                    times.put(field, field.parse(texts.next()));
                }
                int earliest = times.get(Field.DAY).nextSetBit(0);
                // If the schedule restricts the weekday, it fires on that weekday whatever the day of the month is.
                boolean anyWeekday = schedule.strip().matches(".*[ \\t][*?](/1)?");
                boolean dateExists = times.get(Field.MONTH).stream()
                        .anyMatch(month -> earliest <= Month.of(month).maxLength());
                return dateExists || !anyWeekday
                        ? Optional.empty()
                        : Optional.of("'" + schedule + "' never fires: none of its months has a day " + earliest);
            } catch (IllegalArgumentException e) {
                return Optional.of(e.getMessage() + EXAMPLE);
            }
        }
    }
}
