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
 * The user-configurable {@code redis.conf} directives of a cluster, with their arguments. Immutable.
 *
 * @param written the directives in the file that a starting pod reads
 * @param hashed the directives that go into the pod template hash; they lack the changes that were applied at runtime,
 *     so that those changes restart no pod
 * @param pending the names of directives that changed before the cluster was formed or were removed, and that running servers may
 *     not have yet
 */
public record Directives(
        SortedMap<String, String> written, SortedMap<String, String> hashed, SortedSet<String> pending) {
    /** The annotation that stores the hashed directives. */
    private static final String HASHED_ANNOTATION = "slotkeeper.io/counted-directives";
    /** The annotation that stores the names of the pending directives. It is omitted if there are none. */
    private static final String PENDING_ANNOTATION = "slotkeeper.io/undeclared-directives";

    public Directives {
        written = Collections.unmodifiableSortedMap(new TreeMap<>(written));
        hashed = Collections.unmodifiableSortedMap(new TreeMap<>(hashed));
        pending = Collections.unmodifiableSortedSet(new TreeSet<>(pending));
    }

    /** Returns the directives for pods that start with exactly what the spec says. */
    public static Directives of(RedisClusterSpec spec) {
        SortedMap<String, String> desired = desired(spec);
        return new Directives(desired, desired, Collections.emptySortedSet());
    }

    /** Returns the directives of the spec, with defaults for {@code appendonly} and {@code save}. */
    public static SortedMap<String, String> desired(RedisClusterSpec spec) {
        SortedMap<String, String> lines = new TreeMap<>();
        lines.put("appendonly", spec.storage() == null ? "no" : "yes");
        lines.put("save", "\"\"");
        lines.putAll(spec.redis().directives());
        return lines;
    }

    /**
     * Returns all directives in the {@code redis.conf} of a ConfigMap, including those that the Kubernetes operator
     * sets.
     */
    public static SortedMap<String, String> writtenIn(ConfigMap file) {
        return parse(file.getData().getOrDefault("redis.conf", ""));
    }

    /** Returns the hashed directives that a resource records, or empty if the first release rendered the resource. */
    public static Optional<SortedMap<String, String>> hashedIn(HasMetadata resource) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations().get(HASHED_ANNOTATION))
                .map(Directives::parse);
    }

    /** Returns the names of the pending directives that a resource records. */
    public static List<String> pendingIn(HasMetadata resource) {
        return resource.getMetadata()
                .getAnnotations()
                .getOrDefault(PENDING_ANNOTATION, "")
                .lines()
                .toList();
    }

    /**
     * Returns a hash of the written directives while some are pending, because pods may then have started with values
     * that nothing corrects yet. Returns empty otherwise.
     */
    Optional<String> pendingConfigHash() {
        return pending.isEmpty() ? Optional.empty() : Optional.of(Digest.of(written));
    }

    /** Records the hashed and the pending directives in the annotations of a resource. */
    void annotate(HasMetadata resource) {
        resource.getMetadata().getAnnotations().put(HASHED_ANNOTATION, text(hashed));
        if (!pending.isEmpty()) {
            resource.getMetadata().getAnnotations().put(PENDING_ANNOTATION, String.join("\n", pending));
        }
    }

    /** Formats directives as lines of {@code redis.conf}. */
    public static String text(Map<String, String> lines) {
        return lines.entrySet().stream()
                .map(line -> line.getKey() + " " + line.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Parses lines of {@code redis.conf}. */
    public static SortedMap<String, String> parse(String text) {
        return text.lines()
                .map(line -> (line + " ").split(" ", 2))
                .collect(Collectors.toMap(
                        words -> words[0], words -> words[1].strip(), (first, last) -> last, TreeMap::new));
    }
}
