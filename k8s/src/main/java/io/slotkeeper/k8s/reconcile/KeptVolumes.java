package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;
import static io.slotkeeper.k8s.reconcile.LivePods.ordinal;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.render.Directives;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a spec with what the volumes hold. Volumes outlive their resource, and the CRD's rules about changes
 * do not apply to a resource that is created again. So the coordinators' claims record what a later resource must know:
 *
 * <pre>
 * difference                            result
 * fewer coordinators, shards, replicas  all pods start, and the cluster is then scaled down
 * runtime settings, users               changed as in a running cluster
 * larger volumes                        the volumes grow
 * smaller volumes, other storage class  reported; the volumes stay as they are
 * no storage, other persistence files   refused, because the servers would start without their keys
 * another master name                   refused, because the coordinators know the servers by the old one
 * other coordinators                    refused, because they do not know the primary
 * </pre>
 *
 * <p>Performs no I/O.
 */
record KeptVolumes(RedisResource cluster, List<PersistentVolumeClaim> coordinators, List<PersistentVolumeClaim> redis) {
    static final String REASON = "KeptVolumesDiffer";

    /** Marks the volume of a coordinator that is or was a voter. */
    static final String VOTER = "slotkeeper.io/voter";

    private static final String DIRECTIVES = "slotkeeper.io/applied-directives";
    private static final String MASTER_NAME = "slotkeeper.io/master-name";
    private static final String SHARED = "slotkeeper.io/shared-coordinators";
    private static final String USERS = "slotkeeper.io/applied-users";

    /** The directives that decide which files a starting server loads, with their defaults. */
    private static final SortedMap<String, String> FILE_DIRECTIVES = new TreeMap<>(Map.of(
            "appendonly", "no",
            "appenddirname", "appendonlydir",
            "appendfilename", "appendonly.aof",
            "dbfilename", "dump.rdb"));

    /** Returns the annotations that record what has been applied to a formed cluster. */
    Map<String, String> appliedState(Directives directives, List<String> users) {
        Map<String, String> state = new TreeMap<>(
                Map.of(DIRECTIVES, Directives.text(directives.written()), USERS, String.join("\n", users)));
        cluster.masterName().ifPresent(name -> state.put(MASTER_NAME, name));
        shared().ifPresent(name -> state.put(SHARED, name));
        return state;
    }

    /** Returns the ordinals of the coordinators whose volume has been that of a voter. */
    Set<Integer> formerVoters() {
        return coordinators.stream()
                .filter(KeptVolumes::isOfVoter)
                .map(LivePods::ordinal)
                .collect(Collectors.toSet());
    }

    /** Returns the number of pods that the group on the volumes needs; 0 if they hold none. */
    int groupSize() {
        // Releases before 0.3 did not mark the claims.
        return coordinators.stream()
                .filter(claim -> isOfVoter(claim) || isOlderThanResource(claim))
                .mapToInt(claim -> ordinal(claim) + 1)
                .max()
                .orElse(0);
    }

    /** Returns the directives that the servers last ran with, or empty if the claims do not record them. */
    Optional<SortedMap<String, String>> directives() {
        return annotation(DIRECTIVES).map(Directives::parse);
    }

    /** Returns the ACL users that a spec has last declared. */
    List<String> users() {
        return annotation(USERS).orElse("").lines().toList();
    }

    /** Returns why the pods of a new resource must not start on these volumes. */
    Optional<String> refusal() {
        ResourceNames names = ResourceNames.of(cluster);
        String kept = "the volumes of an earlier " + (names.standalone() ? "group " : "cluster ") + names.cluster();
        String discard = ". If their data is not needed, run kubectl delete pvc -n " + names.namespace() + " -l "
                + names.ownerLabel() + "=" + names.cluster();
        Optional<String> managedBy = annotation(SHARED);
        if ((managedBy.isPresent() || !coordinators.isEmpty()) && !managedBy.equals(shared())) {
            return Optional.of(kept
                    + " belong to other coordinators, which alone know their primary: create the resource again "
                    + managedBy.map(name -> "with coordinators.shared: " + name).orElse("without coordinators.shared")
                    + discard);
        }
        Optional<String> masterName = annotation(MASTER_NAME);
        if (masterName.isPresent() && !masterName.equals(cluster.masterName())) {
            return Optional.of(kept + " have the master name " + masterName.get()
                    + ", which cannot be changed: create the resource again with that spec.masterName" + discard);
        }
        if (redis.isEmpty()) {
            return Optional.empty();
        }
        if (cluster.clusterSpec().storage() == null) {
            return Optional.of(kept + " still exist, and a cluster without spec.storage would start without their keys:"
                    + " create the resource again with spec.storage" + discard);
        }
        Map<String, String> desired = Directives.desired(cluster.clusterSpec());
        return directives()
                .flatMap(applied -> FILE_DIRECTIVES.keySet().stream()
                        .filter(name -> !value(applied, name).equals(value(desired, name)))
                        .findFirst()
                        .map(name -> kept + " were written with '" + name + " " + value(applied, name)
                                + "', and servers with another value would not load them: set that value in redis.config, and"
                                + " change it once the cluster is ready" + discard));
    }

    private static String value(Map<String, String> directives, String name) {
        return directives.getOrDefault(name, FILE_DIRECTIVES.get(name)).replaceAll("[\"']", "");
    }

    /** Returns a difference between a kept volume and the spec that the Kubernetes operator cannot remove. */
    Optional<String> mismatch() {
        CoordinatorsSpec group = cluster.clusterSpec().coordinators();
        return Optional.ofNullable(cluster.clusterSpec().storage())
                .flatMap(storage -> mismatch(redis, storage.size(), storage.storageClassName()))
                .or(() -> mismatch(coordinators, group.storageSize(), group.storageClassName()));
    }

    private Optional<String> mismatch(List<PersistentVolumeClaim> claims, String size, String storageClass) {
        return claims.stream()
                .filter(this::isOlderThanResource)
                .filter(claim -> Claims.size(claim).compareTo(new Quantity(size)) > 0
                        || (storageClass != null
                                && !storageClass.equals(claim.getSpec().getStorageClassName())))
                .findFirst()
                .map(
                        claim -> "the kept volume " + name(claim) + " has " + Claims.size(claim)
                                + " of class " + claim.getSpec().getStorageClassName()
                                + ", and can neither shrink nor change its"
                                + " class: match the spec to it, or replace the volumes one at a time as docs/kubernetes/scaling.md describes");
    }

    private Optional<String> shared() {
        return Optional.ofNullable(cluster.clusterSpec().coordinators().shared());
    }

    /** A group with shared coordinators has its record on the Redis claims. */
    private Optional<String> annotation(String name) {
        return Stream.concat(coordinators.stream(), redis.stream())
                .map(claim -> claim.getMetadata().getAnnotations().get(name))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static boolean isOfVoter(PersistentVolumeClaim claim) {
        return claim.getMetadata().getAnnotations().containsKey(VOTER);
    }

    private boolean isOlderThanResource(PersistentVolumeClaim claim) {
        return Instant.parse(claim.getMetadata().getCreationTimestamp())
                .isBefore(Instant.parse(cluster.getMetadata().getCreationTimestamp()));
    }
}
