package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RuntimeDirectives;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.render.Digest;
import io.slotkeeper.k8s.render.Directives;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Applies changes of {@code redis.config}. The {@code redis.conf} in the pods' ConfigMap records what has been applied,
 * so each reconciliation continues from there.
 *
 * <pre>
 * case                                    action
 * the directive can change at runtime     set on all nodes as a managed setting, then written to the
 *                                         file; no pod is replaced
 * the directive needs a restart           written to the file and included in the template hash,
 *                                         so the pods are replaced
 * the coordinators refuse or are down     nothing changes, neither for running pods nor for new ones
 * the pods need a higher memory limit     nothing changes until the pods have been replaced
 * the cluster is not formed yet           written to the file, and set on all nodes once the cluster
 *                                         is formed; stuck pods are replaced in the meantime
 * </pre>
 */
final class Settings {
    /**
     * The reason code from coordinators that do not support managed settings. {@code WRONG_STATE} means that another
     * coordinator or an agent does not support them.
     */
    private static final String UNKNOWN = "UNKNOWN_PATH";

    private static final String NOT_KEPT = "WRONG_STATE";

    private final RedisClusterSpec spec;
    private final boolean formed;
    private final Optional<CoordinatorApi> coordinators;
    private final SortedMap<String, String> written;
    private final SortedMap<String, String> counted;
    private final SortedSet<String> undeclared;
    private final List<String> changes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private boolean waitsForMemory;
    private boolean blocksRoll;

    private enum Outcome {
        DECLARED,
        NEEDS_START,
        TOO_EARLY,
        WAITS
    }

    /**
     * Creates an instance for one reconciliation.
     *
     * @param formed whether the cluster has ever had a slot map
     * @param coordinators the client; empty if no coordinator answers
     * @param file the ConfigMap that pods read at startup, as the last reconciliation left it; empty if it has been
     *     deleted
     * @param sets the Redis StatefulSets, whose annotations also record the hashed and the pending directives
     */
    Settings(
            RedisClusterSpec spec,
            boolean formed,
            Optional<CoordinatorApi> coordinators,
            Optional<ConfigMap> file,
            List<StatefulSet> sets) {
        this.spec = spec;
        this.formed = formed;
        this.coordinators = coordinators;
        List<HasMetadata> notes =
                Stream.<HasMetadata>concat(file.stream(), sets.stream()).toList();
        this.written = new TreeMap<>(file.map(Directives::writtenIn).orElseGet(() -> Directives.wanted(spec)));
        this.counted = new TreeMap<>(notes.stream()
                .flatMap(resource -> Directives.countedFor(resource).stream())
                .findFirst()
                .orElse(written));
        this.undeclared = new TreeSet<>(
                notes.stream().findFirst().map(Directives::undeclaredFor).orElse(List.of()));
    }

    /**
     * Applies the changes that are possible now, and returns the directives from which the pods are rendered. Call only
     * once.
     */
    Directives declare(MemoryLimits limits) {
        SortedMap<String, String> wanted = Directives.wanted(spec);
        SortedSet<String> names = new TreeSet<>(undeclared);
        Stream.of(wanted, written, counted).forEach(lines -> names.addAll(lines.keySet()));
        for (String name : names) {
            String argument = wanted.get(name);
            if (!RuntimeDirectives.contain(name)) {
                put(written, name, argument);
                put(counted, name, argument);
            } else if (formed && limits.holdBack(name, written.get(name), argument)) {
                waitsForMemory = true;
            } else if (!Objects.equals(argument, written.get(name)) || undeclared.contains(name)) {
                change(name, argument);
                blocksRoll |= !Objects.equals(argument, written.get(name)) && limits.endangerNewPods(name);
            }
        }
        return new Directives(written, counted, undeclared);
    }

    /** Applies one changed directive. The argument is null if the directive has been removed. */
    private void change(String name, String argument) {
        Optional<String> value = RuntimeDirectives.value(name, Optional.ofNullable(argument));
        Outcome outcome = formed ? tellNodes(name, value, argument == null) : Outcome.TOO_EARLY;
        if (outcome == Outcome.WAITS) {
            return;
        }
        if (value.isEmpty() && !Objects.equals(argument, written.get(name))) {
            // Force a new hash instead of hashing the argument: the hash may have contained this argument all along,
            // while the servers were set to another value at runtime.
            counted.put(name, "after " + Digest.of(counted));
        } else if (value.isPresent() && outcome == Outcome.NEEDS_START) {
            put(counted, name, argument);
        }
        put(written, name, argument);
        if (outcome == Outcome.TOO_EARLY) {
            undeclared.add(name);
        } else {
            undeclared.remove(name);
        }
    }

    private static void put(SortedMap<String, String> lines, String name, String argument) {
        if (argument == null) {
            lines.remove(name);
        } else {
            lines.put(name, argument);
        }
    }

    /**
     * Sets a directive on all nodes through the coordinators. If there is no runtime value, only stops managing the
     * setting, because the agents would otherwise reapply the old value after the restart.
     */
    private Outcome tellNodes(String name, Optional<String> value, boolean takenOut) {
        if (coordinators.isEmpty()) {
            problems.add(name + " cannot be applied until a coordinator answers");
            return Outcome.WAITS;
        }
        try {
            value.ifPresent(text -> coordinators.get().declareSetting(name, text));
            if (takenOut || value.isEmpty()) {
                coordinators.get().resetSetting(name);
            }
            if (value.isEmpty()) {
                return Outcome.NEEDS_START;
            }
            changes.add(name + " is " + (takenOut ? "reset to the server default" : value.get()));
            return Outcome.DECLARED;
        } catch (CoordinatorsException e) {
            if (e.code().equals(UNKNOWN) || (e.code().equals(NOT_KEPT) && mayBeOfEarlierRelease())) {
                return Outcome.NEEDS_START;
            }
            problems.add(name + ": " + e.getMessage());
            return Outcome.WAITS;
        }
    }

    /**
     * Returns whether the spec pins an image, which may be of an earlier release. All other pods are about to get the
     * images of this release, which support managed settings.
     */
    private boolean mayBeOfEarlierRelease() {
        return spec.agent().image() != null || spec.coordinators().image() != null;
    }

    /** Returns a description of each change that was applied to all nodes. */
    List<String> changes() {
        return changes;
    }

    /** Returns whether {@link MemoryLimits} has deferred a change. */
    boolean waitsForMemory() {
        return waitsForMemory;
    }

    /**
     * Returns whether pods must not be replaced, because they would get a lower memory limit while {@code maxmemory}
     * still has its old value.
     */
    boolean blocksRoll() {
        return blocksRoll;
    }

    /** Returns a message for each change that could not be applied. */
    List<String> problems() {
        return problems;
    }
}
