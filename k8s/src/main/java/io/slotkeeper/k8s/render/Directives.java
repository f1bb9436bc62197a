package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Directives of {@code redis.conf} that are not the operator's own, with their arguments. Immutable.
 *
 * @param written what a pod that starts now reads
 * @param counted what the fingerprint of pods is made of. It differs from the above in what was changed while servers ran
 * @param undeclared names of those that were changed before the cluster was formed, and that servers may run without
 */
public record Directives(
        SortedMap<String, String> written, SortedMap<String, String> counted, SortedSet<String> undeclared) {
    /** Annotation with what is counted. */
    private static final String COUNTED = "slotkeeper.io/counted-directives";
    /** Annotation with what is undeclared; not there when nothing is. */
    private static final String UNDECLARED = "slotkeeper.io/undeclared-directives";

    public Directives {
        written = Collections.unmodifiableSortedMap(new TreeMap<>(written));
        counted = Collections.unmodifiableSortedMap(new TreeMap<>(counted));
        undeclared = Collections.unmodifiableSortedSet(new TreeSet<>(undeclared));
    }

    /** Those of pods that start with everything that the user asks for. */
    public static Directives of(RedisClusterSpec spec) {
        SortedMap<String, String> wanted = wanted(spec);
        return new Directives(wanted, wanted, Collections.emptySortedSet());
    }

    /** What users ask for, and what holds where they say nothing. */
    public static SortedMap<String, String> wanted(RedisClusterSpec spec) {
        SortedMap<String, String> lines = new TreeMap<>();
        lines.put("appendonly", spec.storage() == null ? "no" : "yes");
        lines.put("save", "\"\"");
        lines.putAll(spec.redis().directives());
        return lines;
    }

    /** What stands in the file that pods read, with the operator's own. */
    public static SortedMap<String, String> writtenIn(ConfigMap file) {
        return parse(file.getData().getOrDefault("redis.conf", ""));
    }

    /** What was counted when a resource was rendered; absent for those of the first release. */
    public static Optional<SortedMap<String, String>> countedFor(HasMetadata resource) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations().get(COUNTED))
                .map(Directives::parse);
    }

    /** What was undeclared when a resource was rendered. */
    public static List<String> undeclaredFor(HasMetadata resource) {
        return resource.getMetadata()
                .getAnnotations()
                .getOrDefault(UNDECLARED, "")
                .lines()
                .toList();
    }

    /** Fingerprint of what is written, for as long as pods may have started with something else that nobody corrects. */
    Optional<String> correction() {
        return undeclared.isEmpty() ? Optional.empty() : Optional.of(Digest.of(written));
    }

    /** Has a resource remember what is counted and what is undeclared. */
    void noteIn(HasMetadata resource) {
        resource.getMetadata().getAnnotations().put(COUNTED, text(counted));
        if (!undeclared.isEmpty()) {
            resource.getMetadata().getAnnotations().put(UNDECLARED, String.join("\n", undeclared));
        }
    }

    /** As lines of {@code redis.conf}. */
    static String text(Map<String, String> lines) {
        return lines.entrySet().stream()
                .map(line -> line.getKey() + " " + line.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static SortedMap<String, String> parse(String text) {
        return text.lines()
                .map(line -> (line + " ").split(" ", 2))
                .collect(Collectors.toMap(
                        words -> words[0], words -> words[1].strip(), (first, last) -> last, TreeMap::new));
    }
}
