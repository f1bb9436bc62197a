package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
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
 * such a directive was removed            its default is a managed setting until all pods are ready,
 *                                         because a starting pod may have read the old file
 * the directive needs a restart           written to the file and included in the template hash,
 *                                         so the pods are replaced
 * the coordinators refuse or are down     nothing changes, neither for running pods nor for new ones
 * the pods need a higher memory limit     nothing changes until the pods have been replaced
 * the cluster is not formed yet           written to the file, and set on all nodes once the cluster
 *                                         is formed; stuck pods are replaced in the meantime
 * </pre>
 */
final class RedisConfigUpdater {

    private final RedisClusterSpec spec;
    private final boolean formed;
    private final boolean allPodsReady;
    private final Optional<CoordinatorApi> coordinators;
    private final SortedMap<String, String> written;
    private final SortedMap<String, String> hashed;
    private final SortedSet<String> pending;
    private final List<String> changes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private boolean waitsForMemory;
    private boolean blocksRoll;

    private enum Outcome {
        DECLARED,
        NEEDS_RESTART,
        NOT_FORMED_YET,
        DEFERRED
    }

    /**
     * Creates an instance for one reconciliation.
     *
     * @param formed whether the cluster has ever had a slot map
     * @param coordinators the client; empty if no coordinator answers
     * @param file the ConfigMap that pods read at startup, as the last reconciliation left it; empty if it has been
     *     deleted
     * @param sets the Redis StatefulSets, whose annotations also record the hashed and the pending directives
     * @param recorded the directives that the volume claims record; a resource that is created again starts with them
     */
    RedisConfigUpdater(
            RedisClusterSpec spec,
            boolean formed,
            Optional<CoordinatorApi> coordinators,
            Optional<ConfigMap> file,
            List<StatefulSet> sets,
            List<Pod> pods,
            Optional<SortedMap<String, String>> recorded) {
        this.spec = spec;
        this.allPodsReady = !sets.isEmpty()
                && sets.stream()
                        .allMatch(set -> LivePods.selected(set, pods)
                                        .filter(LivePods::isAvailable)
                                        .count()
                                >= set.getSpec().getReplicas());
        this.formed = formed || recorded.isPresent();
        this.coordinators = coordinators;
        List<HasMetadata> annotated =
                Stream.<HasMetadata>concat(file.stream(), sets.stream()).toList();
        this.written = new TreeMap<>(
                file.map(Directives::writtenIn).or(() -> recorded).orElseGet(() -> Directives.desired(spec)));
        this.hashed = new TreeMap<>(annotated.stream()
                .flatMap(resource -> Directives.hashedIn(resource).stream())
                .findFirst()
                .orElse(written));
        this.pending = new TreeSet<>(
                annotated.stream().findFirst().map(Directives::pendingIn).orElse(List.of()));
    }

    /**
     * Applies the changes that are possible now, and returns the directives from which the pods are rendered. Call only
     * once.
     */
    Directives apply(MemoryLimits limits) {
        SortedMap<String, String> desired = Directives.desired(spec);
        SortedSet<String> names = new TreeSet<>(pending);
        Stream.of(desired, written, hashed).forEach(lines -> names.addAll(lines.keySet()));
        for (String name : names) {
            String argument = desired.get(name);
            if (!RuntimeDirectives.contains(name)) {
                put(written, name, argument);
                put(hashed, name, argument);
            } else if (formed && limits.mustDefer(name, written.get(name), argument)) {
                waitsForMemory = true;
            } else if (!Objects.equals(argument, written.get(name))
                    || (pending.contains(name) && (argument != null || allPodsReady))) {
                change(name, argument);
                blocksRoll |= !Objects.equals(argument, written.get(name)) && limits.endangersNewPods(name);
            }
        }
        return new Directives(written, hashed, pending);
    }

    /** Applies one changed directive. The argument is null if the directive has been removed. */
    private void change(String name, String argument) {
        Optional<String> value = RuntimeDirectives.configSetValue(name, Optional.ofNullable(argument));
        Outcome outcome = formed ? applyToNodes(name, value, argument == null) : Outcome.NOT_FORMED_YET;
        if (outcome == Outcome.DEFERRED) {
            return;
        }
        if (value.isEmpty() && !Objects.equals(argument, written.get(name))) {
            // Force a new hash instead of hashing the argument: the hash may have contained this argument all along,
            // while the servers were set to another value at runtime.
            hashed.put(name, "after " + Digest.of(hashed));
        } else if (value.isPresent() && outcome == Outcome.NEEDS_RESTART) {
            put(hashed, name, argument);
        }
        put(written, name, argument);
        if (outcome == Outcome.NOT_FORMED_YET || (outcome == Outcome.DECLARED && argument == null && !allPodsReady)) {
            pending.add(name);
        } else {
            pending.remove(name);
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
    private Outcome applyToNodes(String name, Optional<String> value, boolean removed) {
        if (coordinators.isEmpty()) {
            problems.add(name + " cannot be applied until a coordinator answers");
            return Outcome.DEFERRED;
        }
        try {
            value.ifPresent(text -> coordinators.get().declareSetting(name, text));
            if ((removed && allPodsReady) || value.isEmpty()) {
                coordinators.get().resetSetting(name);
            }
            if (value.isEmpty()) {
                return Outcome.NEEDS_RESTART;
            }
            changes.add(name + " is " + (removed ? "reset to the server default" : value.get()));
            return Outcome.DECLARED;
        } catch (CoordinatorsException e) {
            problems.add(name + ": " + e.getMessage());
            return Outcome.DEFERRED;
        }
    }

    /**
     * Returns whether pods must not be replaced, because they would get a lower memory limit while {@code maxmemory}
     * still has its old value.
     */
    boolean blocksRoll() {
        return blocksRoll;
    }

    /** Reports the changes that were applied to all nodes, and those that were not. */
    void report(ClusterActions actions) {
        changes.forEach(change -> actions.recordEvent("SettingChanged", "on all nodes, " + change));
        if (waitsForMemory) {
            actions.report()
                    .appendToRollMessage("maxmemory will be raised when all pods have the higher memory limit;"
                            + " only values up to 95 % of the old limit are applied immediately");
        }
        if (!problems.isEmpty()) {
            actions.report().updateBlocked("SettingsNotDeclared", "redis.config: " + String.join("; ", problems));
        }
    }
}
