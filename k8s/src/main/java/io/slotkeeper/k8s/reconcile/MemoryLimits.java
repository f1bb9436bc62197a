package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisSpec;
import io.slotkeeper.k8s.api.RuntimeDirectives;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Orders changes of {@code maxmemory} and of the container memory limit. Performs no I/O.
 *
 * <p>A server applies a higher {@code maxmemory} immediately, but its container gets a higher limit only when the pod
 * is replaced. In between, a primary and its replicas could exceed the old limit and be OOM-killed together.
 *
 * @param sets the live Redis StatefulSets
 * @param pods the live Redis pods
 */
record MemoryLimits(RedisSpec spec, List<StatefulSet> sets, List<Pod> pods) {
    private static final String MAXMEMORY = "maxmemory";
    private static final Pattern SIZE = Pattern.compile("(\\d+)([kmg]?)(b?)");
    private static final double NO_LIMIT = Double.POSITIVE_INFINITY;

    /**
     * An increase up to this fraction of the old memory limit is applied immediately, because a full shard needs free
     * memory before its pods can be replaced.
     */
    private static final double SAFE_FRACTION_OF_LIMIT = 0.95;

    /**
     * Returns whether the change of a directive must wait until the pods are replaced. A null argument means that the
     * directive is not set.
     */
    boolean mustDefer(String directive, String before, String after) {
        return directive.equals(MAXMEMORY)
                && bytes(after) > bytes(before)
                && bytes(after) > SAFE_FRACTION_OF_LIMIT * lowestLimitToBeRaised();
    }

    /**
     * Returns whether new pods would get a lower memory limit than the current ones while a change of this directive is
     * still pending.
     */
    boolean endangersNewPods(String directive) {
        return directive.equals(MAXMEMORY)
                && limits(pods.stream().map(Pod::getSpec)).anyMatch(limit -> limit > limit(spec.resources()));
    }

    /**
     * Returns the lowest current memory limit that the spec raises. Pods that are up to date do not count: if a
     * LimitRange or a webhook set their limit, their replacements would get the same one.
     */
    private double lowestLimitToBeRaised() {
        List<PodTemplateSpec> templates =
                sets.stream().map(set -> set.getSpec().getTemplate()).toList();
        List<String> current = templates.stream()
                .map(template -> LivePods.digest(template.getMetadata()))
                .toList();
        Stream<Pod> outdated = pods.stream().filter(pod -> !current.contains(LivePods.digest(pod.getMetadata())));
        return limits(Stream.concat(templates.stream().map(PodTemplateSpec::getSpec), outdated.map(Pod::getSpec)))
                .filter(limit -> limit < limit(spec.resources()))
                .min()
                .orElse(NO_LIMIT);
    }

    /** Returns the lowest memory limit of the Redis containers, now or after the update. Infinite if there is none. */
    double lowestLimit() {
        return limits(pods.stream().map(Pod::getSpec)).reduce(limit(spec.resources()), Math::min);
    }

    private static DoubleStream limits(Stream<PodSpec> pods) {
        return pods.flatMap(pod -> pod.getContainers().stream())
                .filter(container -> container.getName().equals("redis"))
                .mapToDouble(container -> limit(container.getResources()));
    }

    private static double limit(ResourceRequirements resources) {
        return Optional.ofNullable(resources)
                .map(all -> all.getLimits().get("memory"))
                .map(limit -> limit.getNumericalAmount().doubleValue())
                .orElse(NO_LIMIT);
    }

    /**
     * Parses a {@code maxmemory} value. Returns NaN for a value that a server would reject, so that every comparison
     * with it is false.
     */
    private static double bytes(String argument) {
        Matcher size = SIZE.matcher(RuntimeDirectives.configSetValue(MAXMEMORY, Optional.ofNullable(argument))
                .orElse("")
                .toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return Double.NaN;
        }
        double unit = Math.pow(
                size.group(3).isEmpty() ? 1000 : 1024,
                List.of("", "k", "m", "g").indexOf(size.group(2)));
        double bytes = Double.parseDouble(size.group(1)) * unit;
        return bytes == 0 ? NO_LIMIT : bytes;
    }
}
