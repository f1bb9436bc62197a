package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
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
import java.util.stream.Stream;

/**
 * A server takes a higher {@code maxmemory} at once, and its container a higher limit only with a new pod. In between a primary and its
 * replicas would outgrow their limit, and be killed, together. Pure.
 *
 * @param sets of the Redis pods, as they are
 * @param pods the same
 */
record MemoryLimits(RedisSpec spec, List<StatefulSet> sets, List<Pod> pods) {
    private static final String MAXMEMORY = "maxmemory";
    private static final Pattern SIZE = Pattern.compile("(\\d+)([kmg]?)(b?)");
    private static final double NO_LIMIT = Double.POSITIVE_INFINITY;

    /** Up to this share of the old limit nothing waits: a shard that is full needs room before its pods can be replaced. */
    private static final double SHARE_OF_DATA = 0.95;

    /** Whether the change of a directive has to wait for new pods. An argument is null for a line that is not there. */
    boolean holdBack(String directive, String before, String after) {
        return directive.equals(MAXMEMORY)
                && bytes(after) > bytes(before)
                && bytes(after) > SHARE_OF_DATA * lowestToBeRaised();
    }

    /** Whether new pods would get less memory than the present ones have, while a change of this directive is still pending. */
    boolean endangerNewPods(String directive) {
        return directive.equals(MAXMEMORY)
                && pods.stream()
                        .flatMap(pod -> pod.getSpec().getContainers().stream())
                        .filter(container -> container.getName().equals("redis"))
                        .anyMatch(container -> limit(container.getResources()) > limit(spec.resources()));
    }

    /** A pod that is up to date does not count: what a LimitRange or a webhook has given it, the next one would get as well. */
    private double lowestToBeRaised() {
        List<PodTemplateSpec> templates =
                sets.stream().map(set -> set.getSpec().getTemplate()).toList();
        List<String> current = templates.stream()
                .map(template -> LivePods.digest(template.getMetadata()))
                .toList();
        Stream<Pod> outdated = pods.stream().filter(pod -> !current.contains(LivePods.digest(pod.getMetadata())));
        return Stream.concat(templates.stream().map(PodTemplateSpec::getSpec), outdated.map(Pod::getSpec))
                .flatMap(pod -> pod.getContainers().stream())
                .filter(container -> container.getName().equals("redis"))
                .mapToDouble(container -> limit(container.getResources()))
                .filter(limit -> limit < limit(spec.resources()))
                .min()
                .orElse(NO_LIMIT);
    }

    private static double limit(ResourceRequirements resources) {
        return Optional.ofNullable(resources)
                .map(all -> all.getLimits().get("memory"))
                .map(limit -> limit.getNumericalAmount().doubleValue())
                .orElse(NO_LIMIT);
    }

    /** Not a number for what a server would refuse: that is neither more nor less than anything. */
    private static double bytes(String argument) {
        Matcher size = SIZE.matcher(RuntimeDirectives.value(MAXMEMORY, Optional.ofNullable(argument))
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
