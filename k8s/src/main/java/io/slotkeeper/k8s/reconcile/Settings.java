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
 * Has what changed in {@code redis.config} put in force. What was done stands in the file that pods start with, so that every look goes on
 * from there:
 *
 * <pre>
 * servers take it while they run            declared for all nodes, then written: no pod is replaced
 * only a new start does it for certain      written and counted: pods are replaced
 * it is refused, or nobody answers          pods go on, and start, with what they have
 * pods have yet to get the memory for it    the same, until they are replaced
 * the cluster is not formed yet             written, and declared once it is: pods that are stuck are replaced meanwhile
 * </pre>
 */
final class Settings {
    /** Codes of coordinators that know no declarations, and of those that have to do with somebody who keeps none. */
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
     * For one look.
     *
     * @param formed whether the cluster was ever seen with a slot map
     * @param coordinators absent while none answers
     * @param file that pods read at their start, as the last look left it; absent when somebody has deleted it
     * @param sets of the Redis pods: they, too, say what is counted and undeclared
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

    /** Puts in force what it can, and returns what pods are to be made of. Call once. */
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

    /** The argument is null for a line that is taken out. */
    private void change(String name, String argument) {
        Optional<String> value = RuntimeDirectives.value(name, Optional.ofNullable(argument));
        Outcome outcome = formed ? tellNodes(name, value, argument == null) : Outcome.TOO_EARLY;
        if (outcome == Outcome.WAITS) {
            return;
        }
        if (value.isEmpty() && !Objects.equals(argument, written.get(name))) {
            // Not the argument: the fingerprint may have had that all along, while servers were told something else.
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

    /** Without a value only what was declared before ends: agents would put that in force again after a new start. */
    private Outcome tellNodes(String name, Optional<String> value, boolean takenOut) {
        if (coordinators.isEmpty()) {
            problems.add(name + " waits until a coordinator answers");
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
            changes.add(name + " is " + (takenOut ? "what servers have by themselves" : value.get()));
            return Outcome.DECLARED;
        } catch (CoordinatorsException e) {
            if (e.code().equals(UNKNOWN) || (e.code().equals(NOT_KEPT) && mayBeOfEarlierRelease())) {
                return Outcome.NEEDS_START;
            }
            problems.add(name + ": " + e.getMessage());
            return Outcome.WAITS;
        }
    }

    /** Others are about to get the images of this release, and keep declarations then. */
    private boolean mayBeOfEarlierRelease() {
        return spec.agent().image() != null || spec.coordinators().image() != null;
    }

    /** What all nodes have from now on, for people. */
    List<String> changes() {
        return changes;
    }

    /** Whether {@link MemoryLimits} hold a setting back. */
    boolean waitsForMemory() {
        return waitsForMemory;
    }

    /** Whether pods must not be replaced: they would get a lower memory limit while {@code maxmemory} is still the old one. */
    boolean blocksRoll() {
        return blocksRoll;
    }

    /** What stands in the way of some, for people. */
    List<String> problems() {
        return problems;
    }
}
