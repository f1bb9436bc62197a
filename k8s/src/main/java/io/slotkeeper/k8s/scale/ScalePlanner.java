package io.slotkeeper.k8s.scale;

import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Operation;
import io.slotkeeper.k8s.scale.ScalePlan.StartOperation;
import io.slotkeeper.k8s.scale.ScalePlan.Switchover;
import io.slotkeeper.k8s.scale.ScalePlanner.RedisStatefulSet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans one step at a time towards the size in the spec. The first matching rule applies:
 *
 * <pre>
 * 1  While an operation is in progress, no other is started. A paused operation blocks scaling.
 * 2  A StatefulSet whose pods are in no shard becomes a shard once all its pods are up (add-shard).
 * 3  A pod that is in no shard joins the shard of its StatefulSet (add-replica).
 * 4  The shard of a surplus StatefulSet is removed, highest number first (remove-shard), if the
 *    remaining shards have the memory for the keys of all surplus shards.
 * 5  A pod with a surplus ordinal leaves its shard (remove-replica), after a switchover if it is
 *    the primary. The pod stays while the primary is in doubt, because its volume is deleted with it.
 * 6  A surplus pod that still holds keys blocks scaling.
 * </pre>
 *
 * <p>The planner does not create or delete StatefulSets and pods. The reconciliation creates them before they are used,
 * and removes them once the coordinators no longer know them. Every decision follows from the current state, so scaling
 * resumes after a restart of the Kubernetes operator. The planner performs no I/O.
 *
 * @param shards the number of shards in the spec
 * @param podsPerShard the number of pods per shard in the spec
 * @param memoryLimitBytes the memory limit of the Redis containers; infinite if there is none
 */
public record ScalePlanner(int shards, int podsPerShard, double memoryLimitBytes, CoordinatorsView view, Instant now) {
    /** The delay before an aborted operation is started again. */
    private static final Duration RETRY_BACKOFF = Duration.ofMinutes(1);

    private static final String ADD_SHARD = "add-shard";
    private static final String ADD_REPLICA = "add-replica";
    private static final String REMOVE_SHARD = "remove-shard";
    private static final String REMOVE_REPLICA = "remove-replica";

    /** Returns the next step, given the existing StatefulSets. */
    public ScalePlan plan(List<RedisStatefulSet> sets) {
        if (view.shards().isEmpty()) {
            return blockOnStrayKeys(sets).orElse(ScalePlan.NONE);
        }
        Optional<Operation> running =
                view.operations().stream().filter(Operation::isInProgress).findFirst();
        if (running.isPresent()) {
            return ScalePlan.running(running.get(), blockedIfPaused(running.get()));
        }
        return planAddShard(sets)
                .or(() -> planAddReplica(sets))
                .or(() -> planRemoveShard(sets))
                .or(() -> planRemoveReplica(sets))
                .or(() -> blockOnStrayKeys(sets))
                .map(this::applyRetryBackoff)
                .orElse(ScalePlan.NONE);
    }

    private static Optional<ScalePlan.Blocked> blockedIfPaused(Operation operation) {
        return operation.isPaused()
                ? Optional.of(new ScalePlan.Blocked(
                        operation.code(),
                        "operation " + operation.id() + " is paused: " + operation.reason()
                                + "; resume or abort it with slotkeeper operations " + operation.id()))
                : Optional.empty();
    }

    /** Applies rule 2. */
    private Optional<ScalePlan> planAddShard(List<RedisStatefulSet> sets) {
        for (int number = 0; number < shards; number++) {
            Optional<RedisStatefulSet> set = set(sets, number);
            if (set.isEmpty()) {
                return Optional.of(ScalePlan.waiting("waiting for StatefulSet " + number + " to be created"));
            }
            if (shardsOf(set.get()).isEmpty()) {
                List<String> spares = spares(set.get());
                if (spares.size() < podsPerShard) {
                    return Optional.of(ScalePlan.waiting("a new shard is waiting for its pods: " + spares.size()
                            + " of " + podsPerShard + " are ready and registered with the coordinators"));
                }
                // The coordinators refuse to form a shard that is smaller than all others, so remove surplus replicas
                // first.
                boolean smallest = view.shards().stream()
                        .allMatch(shard -> view.nodesOf(shard.id()).size() > podsPerShard);
                return planRemoveReplica(sets)
                        .filter(first -> smallest)
                        .or(() -> Optional.of(ScalePlan.step(
                                new StartOperation(ADD_SHARD, "", spares), "forming a new shard from " + spares)));
            }
        }
        return Optional.empty();
    }

    /** Applies rule 3. */
    private Optional<ScalePlan> planAddReplica(List<RedisStatefulSet> sets) {
        for (int number = 0; number < shards; number++) {
            RedisStatefulSet set = set(sets, number).orElseThrow();
            List<String> joined = set.pods().stream()
                    .map(RedisStatefulSet.Pod::name)
                    .filter(pod -> shardOf(pod).isPresent())
                    .toList();
            if (joined.size() >= podsPerShard) {
                continue;
            }
            List<String> spares = spares(set);
            String shard = shardsOf(set).get(0);
            return Optional.of(
                    spares.isEmpty()
                            ? ScalePlan.waiting("shard " + shard + " is waiting for a new pod of StatefulSet " + number)
                            : ScalePlan.step(
                                    new StartOperation(ADD_REPLICA, shard, spares),
                                    "adding " + spares + " as replicas of " + shard));
        }
        return Optional.empty();
    }

    /** Applies rule 4. */
    private Optional<ScalePlan> planRemoveShard(List<RedisStatefulSet> sets) {
        return sets.stream()
                .filter(set -> set.number() >= shards && !shardsOf(set).isEmpty())
                .max((one, other) -> Integer.compare(one.number(), other.number()))
                .map(set -> {
                    String shard = shardsOf(set).get(0);
                    Optional<Node> foreignNode = view.nodesOf(shard).stream()
                            .filter(node -> set.pods().stream()
                                    .noneMatch(pod -> pod.name().equals(node.agent())))
                            .findFirst();
                    return foreignNode
                            .map(
                                    node -> ScalePlan.blocked(
                                            "ShardOfSeveralSets",
                                            "shard " + shard + " cannot be removed together with StatefulSet "
                                                    + set.number() + ": its node " + node.agent()
                                                    + " is not a pod of that StatefulSet; remove that node from the shard first"))
                            .or(() -> new ScaleInCheck(view, memoryLimitBytes).objection(surplusShards(sets)))
                            .orElseGet(() -> ScalePlan.step(
                                    new StartOperation(REMOVE_SHARD, shard, List.of()),
                                    "migrating all slots off shard " + shard + " and removing it"));
                });
    }

    private Set<String> surplusShards(List<RedisStatefulSet> sets) {
        return sets.stream()
                .filter(set -> set.number() >= shards)
                .flatMap(set -> shardsOf(set).stream())
                .collect(Collectors.toSet());
    }

    /** Applies rule 5. */
    private Optional<ScalePlan> planRemoveReplica(List<RedisStatefulSet> sets) {
        for (RedisStatefulSet set : sets) {
            List<Node> surplus = set.pods().stream()
                    .filter(pod -> pod.ordinal() >= podsPerShard)
                    .flatMap(pod -> view.node(pod.name()).stream())
                    .filter(node -> node.shard().isPresent())
                    .toList();
            if (surplus.isEmpty()) {
                continue;
            }
            Optional<Node> primary = surplus.stream().filter(Node::primary).findFirst();
            List<String> names = surplus.stream().map(Node::agent).toList();
            return primary.map(node -> planSwitchover(node, names))
                    .or(() -> blockOnOnlyCopy(surplus))
                    .or(() -> Optional.of(ScalePlan.step(
                            new StartOperation(REMOVE_REPLICA, "", names),
                            "removing the replicas " + names + " from their shard")));
        }
        return Optional.empty();
    }

    /**
     * Blocks the removal of a replica that may hold the only copy of the data. The coordinators do not check this for a
     * replica that is down, because they assume that its disk is kept.
     */
    private Optional<ScalePlan> blockOnOnlyCopy(List<Node> surplus) {
        return surplus.stream()
                .filter(node -> !view.hasHealthyPrimary(node.shard().orElseThrow()))
                .findFirst()
                .map(node -> ScalePlan.blocked(
                        "ShardNotSafe",
                        "the primary of shard " + node.shard().orElseThrow()
                                + " may be unavailable or missing data, so " + node.agent()
                                + " may hold the only copy and is not removed: see slotkeeper status"));
    }

    /** Applies rule 6. */
    private Optional<ScalePlan> blockOnStrayKeys(List<RedisStatefulSet> sets) {
        return sets.stream()
                .flatMap(set ->
                        set.pods().stream().filter(pod -> set.number() >= shards || pod.ordinal() >= podsPerShard))
                .flatMap(pod -> view.node(pod.name()).stream())
                .filter(Node::mayHoldStrayKeys)
                .findFirst()
                .map(node -> ScalePlan.blocked("KeysInNoShard", node.agent() + strayKeysMessage(node)));
    }

    private static String strayKeysMessage(Node node) {
        return node.holdsStrayKeys()
                ? " is in no shard and holds keys, so it is not removed: see slotkeeper"
                        + " status; if the keys are not needed, run FLUSHALL on the node (CLUSTER"
                        + " RESET on a replica), or delete its volume claim and the pod"
                : " is in no shard and may hold keys, so it is not removed until it responds; if the"
                        + " keys are not needed, delete its volume claim and the pod, or run slotkeeper forget "
                        + node.agent();
    }

    private ScalePlan planSwitchover(Node primary, List<String> surplus) {
        String shard = primary.shard().orElseThrow();
        return view.nodesOf(shard).stream()
                .filter(node -> node.isHealthy() && !surplus.contains(node.agent()))
                .findFirst()
                .map(node -> ScalePlan.step(
                        new Switchover(shard, node.agent()),
                        "switching over from " + primary.agent() + " to " + node.agent()))
                .orElseGet(
                        () -> ScalePlan.waiting("shard " + shard + " is waiting for a replica that can take over from "
                                + primary.agent() + ", which will be removed"));
    }

    private ScalePlan applyRetryBackoff(ScalePlan next) {
        if (!(next.step().orElse(null) instanceof StartOperation begin)) {
            return next;
        }
        return view.operations().stream()
                .filter(operation -> operation.state().equals("aborted")
                        && operation.kind().equals(begin.kind())
                        && operation
                                .endedAt()
                                .filter(end -> end.plus(RETRY_BACKOFF).isAfter(now))
                                .isPresent())
                .reduce((first, second) -> second)
                .map(aborted -> ScalePlan.blocked(
                        aborted.code(),
                        "operation " + aborted.id() + " (" + aborted.text() + ") was aborted: " + aborted.reason()
                                + "; it is retried after a minute, unless the spec is changed back"))
                .orElse(next);
    }

    private static Optional<RedisStatefulSet> set(List<RedisStatefulSet> sets, int number) {
        return sets.stream().filter(set -> set.number() == number).findFirst();
    }

    /** Returns the ready pods whose nodes are registered and up but in no shard. */
    private List<String> spares(RedisStatefulSet set) {
        return set.pods().stream()
                .filter(pod -> pod.ready() && pod.ordinal() < podsPerShard)
                .map(RedisStatefulSet.Pod::name)
                .filter(pod -> view.node(pod)
                        .filter(node -> node.shard().isEmpty() && node.up())
                        .isPresent())
                .toList();
    }

    private List<String> shardsOf(RedisStatefulSet set) {
        return set.pods().stream()
                .flatMap(pod -> shardOf(pod.name()).stream())
                .distinct()
                .toList();
    }

    private Optional<String> shardOf(String pod) {
        return view.node(pod).flatMap(Node::shard);
    }

    /**
     * An existing Redis StatefulSet, as the scaling planner sees it.
     *
     * @param number the number of the StatefulSet, starting at 0
     * @param pods the existing pods, sorted by ordinal
     */
    public record RedisStatefulSet(int number, List<Pod> pods) {
        public RedisStatefulSet {
            pods = List.copyOf(pods);
        }

        /**
         * A Redis pod.
         *
         * @param name the name of the pod, which is also the name of its agent
         * @param ordinal the pod's ordinal in its StatefulSet
         * @param ready whether the pod is ready and not terminating
         */
        public record Pod(String name, int ordinal, boolean ready) {}
    }

    /**
     * Checks that the shards which remain after a scale-in have the memory for all keys. The coordinators would only pause
     * the migration once a shard is full, and they do not know the containers' memory limit. Performs no I/O.
     *
     * @param containerLimitBytes the memory limit of the Redis containers; infinite if there is none
     */
    record ScaleInCheck(CoordinatorsView view, double containerLimitBytes) {
        /** The rest of {@code maxmemory} is left for client buffers, and for slots of uneven size. */
        private static final double USABLE_MAXMEMORY = 0.9;

        /** The rest of the container's limit is left for fragmentation, and for the child process of a full sync. */
        private static final double USABLE_CONTAINER_MEMORY = 0.75;

        private static final double MIB = 1 << 20;

        /** Returns the plan that holds back the removal of these shards, or empty if their keys fit. */
        Optional<ScalePlan> objection(Set<String> leaving) {
            List<Node> primaries = view.nodes().stream().filter(Node::primary).toList();
            Optional<Node> unknown =
                    primaries.stream().filter(node -> node.memory().isEmpty()).findFirst();
            if (unknown.isPresent()) {
                return Optional.of(ScalePlan.waiting(
                        "scaling in waits until " + unknown.get().agent() + " reports its memory"));
            }
            Map<Boolean, List<Node>> byLeaving = primaries.stream()
                    .collect(Collectors.partitioningBy(
                            node -> node.shard().filter(leaving::contains).isPresent()));
            List<Node> remaining = byLeaving.get(false);
            double share = byLeaving.get(true).stream()
                            .mapToDouble(ScaleInCheck::usedBytes)
                            .sum()
                    / remaining.size();
            return remaining.stream()
                    .filter(node -> usedBytes(node) + share > usableBytes(node))
                    .findFirst()
                    .map(node -> ScalePlan.blocked(
                            "TARGET_OUT_OF_MEMORY",
                            String.format(
                                    Locale.ROOT,
                                    "no shard is removed, because shard %s would need %.0f MiB and has room for %.0f MiB:"
                                            + " raise spec.shards or the memory, or delete keys",
                                    node.shard().orElseThrow(),
                                    (usedBytes(node) + share) / MIB,
                                    usableBytes(node) / MIB)));
        }

        private static double usedBytes(Node node) {
            return node.memory().orElseThrow().usedBytes();
        }

        private double usableBytes(Node node) {
            long maxmemory = node.memory().orElseThrow().limitBytes();
            return Math.min(
                    maxmemory == 0 ? Double.POSITIVE_INFINITY : USABLE_MAXMEMORY * maxmemory,
                    USABLE_CONTAINER_MEMORY * containerLimitBytes);
        }
    }
}
