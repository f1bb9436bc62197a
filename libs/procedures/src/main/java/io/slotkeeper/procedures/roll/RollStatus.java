package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A response of {@code GET /v1/status}, and what a roll concludes from it. Performs no I/O. */
record RollStatus(JsonNode json) {
    private static final Set<String> MANAGED_PHASES = Set.of("active", "degraded");
    private static final Set<String> UNMANAGED_STATES = Set.of("observed", "releasing");

    String clusterId() {
        return Json.text(json.path("clusterId"));
    }

    boolean hasGroups() {
        return Json.isStandalone(json);
    }

    /** Returns {@code shard s1} or {@code group jobs}. */
    String nameOf(String shard) {
        return (hasGroups() ? "group " : "shard ") + shard;
    }

    /** Returns the registered nodes, in the order of their agents' names. */
    List<RollNode> nodes() {
        return Json.elements(json.path("nodes"))
                .map(RollNode::new)
                .filter(node -> !node.id().isEmpty())
                .toList();
    }

    Optional<RollNode> node(String id) {
        return nodes().stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Returns the replicas that a switchover may promote. */
    List<RollNode> promotable(String shard) {
        return nodes().stream()
                .filter(node -> node.shard().equals(shard) && node.isReplica() && !node.isStandby())
                .toList();
    }

    /** Returns whether the node is a primary that no replica can replace. */
    boolean isIrreplaceable(RollNode node) {
        return node.isPrimary() && promotable(node.shard()).isEmpty();
    }

    /** Returns a replica to which a drain of the node would switch over, and that runs another engine. */
    Optional<RollNode> successorWithOtherEngine(RollNode node) {
        return promotable(node.shard()).stream()
                .filter(replica -> node.isPrimary()
                        && !node.engine().isEmpty()
                        && !replica.engine().isEmpty())
                .filter(replica -> !replica.engine().equals(node.engine()))
                .findFirst();
    }

    boolean isActive(String shard) {
        return Json.text(shard(shard).path("state")).equals("active");
    }

    /** Returns whether this is a formed cluster that Slotkeeper manages. */
    boolean isManagedCluster() {
        return !hasGroups() && MANAGED_PHASES.contains(Json.text(json.path("phase")));
    }

    /**
     * Returns why Slotkeeper cannot protect the clients of a node during its restart, as a clause. A node without a shard
     * is not always a spare: it may be the primary of servers that were never adopted.
     */
    Optional<String> managementProblem(RollNode node) {
        if (!hasGroups() && !isManagedCluster()) {
            return Optional.of("Slotkeeper does not manage the cluster");
        }
        String owner = node.shard().isEmpty() ? node.group() : node.shard();
        if (!owner.isEmpty() && !isManaged(owner)) {
            return Optional.of("Slotkeeper does not manage " + nameOf(owner));
        }
        return node.shard().isEmpty() && node.hasKeys()
                ? Optional.of("it has keys, but belongs to no managed " + (hasGroups() ? "group" : "shard"))
                : Optional.empty();
    }

    /** The phase also covers groups that other coordinators have taken over. */
    private boolean isManaged(String shard) {
        return !shard(shard).isEmpty()
                && !UNMANAGED_STATES.contains(Json.text(shard(shard).path("state")))
                && !Json.text(json.path("phase")).equals("observing");
    }

    boolean confirmsWrites(String shard) {
        return shard(shard).has("inSync");
    }

    /** Returns why the node is not in sync, or not in the in-sync set that it belongs in, as a clause. */
    Optional<String> syncProblem(RollNode node) {
        if (!node.isInSync()) {
            return Optional.of(node.label() + " " + node.condition());
        }
        boolean missing = node.isReplica()
                && !node.isStandby()
                && confirmsWrites(node.shard())
                && Json.elements(shard(node.shard()).path("inSync"))
                        .noneMatch(member -> member.asText().equals(node.id()));
        return missing ? Optional.of(node.label() + " is not in the in-sync set") : Optional.empty();
    }

    /** Returns the part that matters to a roll: the groups that it selects, because groups are independent. */
    RollStatus scopeOf(RollSettings.Selection selection) {
        boolean someGroups = hasGroups() && !selection.shard().isEmpty() && !selection.perHost();
        return someGroups ? onlyShards(selection.shards()::contains) : this;
    }

    /** Returns the status without these nodes, and without the problems that their absence causes. */
    RollStatus without(Collection<RollNode> absent) {
        RollStatus rest = this;
        for (RollNode node : absent) {
            rest = isIrreplaceable(node) ? rest.onlyShards(id -> !id.equals(node.shard())) : rest.withoutNode(node);
        }
        return rest;
    }

    /** Returns the first reason not to restart another node, as a clause. */
    Optional<String> problem() {
        Stream<String> drained = nodes().stream()
                .filter(RollNode::isDrained)
                .map(node -> node.label() + " is drained by another roll or by hand; wait for its restart,"
                        + " or run `slotkeeper drain " + node.name() + " --undo`");
        Stream<String> refusals = Json.elements(json.path("shards"))
                .filter(shard -> !Json.text(shard.path("refusal")).isEmpty())
                .map(shard -> nameOf(Json.text(shard.path("id"))) + ": " + Json.text(shard.path("refusal")));
        Stream<String> outOfSync = nodes().stream().flatMap(node -> syncProblem(node).stream());
        Stream<String> missing = Json.elements(json.path("coordinators"))
                .filter(coordinator -> !coordinator.path("present").asBoolean())
                .map(coordinator -> "coordinator " + Json.text(coordinator.path("id")) + " is missing");
        return Stream.of(drained, Health.firstProblem(json).stream(), refusals, outOfSync, missing)
                .flatMap(problems -> problems)
                .findFirst();
    }

    private JsonNode shard(String id) {
        return Json.elements(json.path("shards"))
                .filter(shard -> Json.text(shard.path("id")).equals(id))
                .findFirst()
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    private RollStatus onlyShards(Predicate<String> kept) {
        // Readiness covers all shards. The refusal of each remaining shard replaces it.
        ObjectNode copy = json.<ObjectNode>deepCopy().put("ready", true);
        copy.withArrayProperty("shards").removeIf(shard -> !kept.test(Json.text(shard.path("id"))));
        copy.withArrayProperty("nodes").removeIf(node -> !kept.test(Json.text(node.path("shard"))));
        copy.withArrayProperty("pauses")
                .removeIf(pause -> pause.hasNonNull("shard") && !kept.test(Json.text(pause.path("shard"))));
        return new RollStatus(copy);
    }

    private RollStatus withoutNode(RollNode absent) {
        RollStatus copy = new RollStatus(json.deepCopy());
        copy.json
                .withArrayProperty("nodes")
                .removeIf(node -> new RollNode(node).id().equals(absent.id()));
        ((ObjectNode) copy.shard(absent.shard())).remove("findings");
        return copy;
    }
}
