package io.slotkeeper.transfer.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.map.ShardState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data that a backup, a restore or an import works on: a whole cluster, or one group of servers without cluster
 * mode. The group is chosen once, so a command never switches to another one. Thread-safe.
 *
 * @param group the name of the group; empty for a cluster
 * @param otherGroups the other groups of the same coordinators. They share the managed users, settings and functions.
 * @param isManaged false for a group that Slotkeeper only observed when it was chosen
 */
public record DataScope(CoordinatorClient client, Optional<String> group, List<String> otherGroups, boolean isManaged) {
    private static final String STANDALONE = "standalone";

    /**
     * Asks the coordinators what they manage, and chooses the cluster, the requested group, or the only group.
     *
     * @throws CommandFailure if the requested group does not exist, or if there are several and none is requested
     */
    public static DataScope select(CoordinatorClient client, Optional<String> requested) {
        JsonNode map = ShardMap.fetch(client);
        List<String> names = groups(map).map(DataScope::name).sorted().toList();
        if (names.isEmpty()) {
            requireCluster(client, map, requested);
            return new DataScope(client, Optional.empty(), List.of(), true);
        }
        if (requested.isEmpty() && names.size() > 1) {
            throw new CommandFailure(
                    ExitCode.USAGE, "Name the group with --group. The groups are " + String.join(", ", names) + ".");
        }
        String name = requested.orElse(names.get(0));
        JsonNode chosen = find(map, name)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "There is no group '" + name + "'. The groups are " + String.join(", ", names) + "."));
        String state = Json.text(chosen.path("state"));
        return new DataScope(
                client,
                Optional.of(name),
                names.stream().filter(other -> !other.equals(name)).toList(),
                Stream.of(ShardState.values()).noneMatch(each -> each.label().equals(state) && !each.isManaged()));
    }

    private static void requireCluster(CoordinatorClient client, JsonNode map, Optional<String> requested) {
        boolean empty = map.path("shards").isEmpty();
        if (empty && (requested.isPresent() || isStandalone(Json.parse(client.get("/v1/status"))))) {
            throw new CommandFailure(
                    ExitCode.FAILED, "The coordinators have no group yet; `slotkeeper status` shows why.");
        }
        if (requested.isPresent()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "These coordinators manage a cluster, which has no groups. Omit --group.");
        }
    }

    private static boolean isStandalone(JsonNode json) {
        return Json.text(json.path("mode")).equals(STANDALONE);
    }

    private static Stream<JsonNode> groups(JsonNode map) {
        return Json.elements(map.path("shards")).filter(DataScope::isStandalone);
    }

    private static String name(JsonNode group) {
        return Json.text(group.path("id"));
    }

    private static Optional<JsonNode> find(JsonNode map, String name) {
        return groups(map).filter(each -> name(each).equals(name)).findFirst();
    }

    /**
     * Fetches the current shards. A group is one shard with all slots.
     *
     * @throws CommandFailure if the group no longer exists, or if some slots of the cluster have no primary
     */
    public ShardMap map() {
        JsonNode map = ShardMap.fetch(client);
        return group.isEmpty() ? ShardMap.ofCluster(map) : ShardMap.ofGroup(map, ownGroup(map));
    }

    private JsonNode ownGroup(JsonNode map) {
        return find(map, group.orElseThrow())
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "The " + this + " no longer exists."));
    }

    /**
     * Throws unless the coordinators confirm that the server at this address is the group's primary. A server without
     * cluster mode does not redirect, and a node of another group may have taken the address of one that is down.
     */
    public void requireOwnPrimary(ShardNode node) throws IOException {
        JsonNode map;
        try {
            map = ShardMap.fetch(client);
            if (!ShardNode.of(ownGroup(map).path("primary")).equals(node)) {
                throw new IOException(node + " is no longer the primary of " + this);
            }
        } catch (CommandFailure e) {
            throw new IOException("the primary of " + this + " cannot be confirmed (" + e.getMessage() + ")", e);
        }
        Optional<String> owner = groups(map)
                .filter(other -> !group.equals(Optional.of(name(other))) && hasLiveNodeAt(other, node))
                .map(DataScope::name)
                .findFirst();
        if (owner.isPresent()) {
            throw new IOException(
                    "the address " + node + " of the primary of " + this + " now belongs to group " + owner.get());
        }
    }

    private static boolean hasLiveNodeAt(JsonNode group, ShardNode address) {
        return Stream.concat(Stream.of(group.path("primary")), Json.elements(group.path("replicas")))
                .anyMatch(node -> !ShardNode.isDown(node) && Json.address(node).equals(address.toString()));
    }

    /**
     * Returns the names of each shard's data. Where the coordinators record none, as for a group that they only observe, their own
     * ID stands for the data.
     */
    public Map<String, List<String>> identities(ShardMap map) {
        JsonNode known = Json.parse(client.get("/v1/data-sets"));
        String fallback = "coordinators-" + Json.text(known.path("clusterId"));
        return map.shards().stream().collect(Collectors.toMap(ShardMap.Shard::id, shard -> {
            List<String> streams = Json.elements(known.path("streams").path(shard.id()))
                    .map(Json::text)
                    .toList();
            return streams.isEmpty() ? List.of(fallback) : streams;
        }));
    }

    /** Returns whether this is a group, which has several databases and no slots. */
    public boolean isGroup() {
        return group.isPresent();
    }

    /**
     * Throws for a group that is only observed. Nothing fences its primary, so a failover by a Sentinel could discard
     * acknowledged keys without the writer noticing.
     */
    public void requireManaged() throws IOException {
        if (!isManaged) {
            throw new IOException(
                    "Slotkeeper only observes " + this + ", and does not write to it. Run `slotkeeper adopt"
                            + " --group " + group.orElseThrow() + "` first");
        }
    }

    /** Returns {@code cluster} or {@code group}, for messages. */
    public String kind() {
        return isGroup() ? "group" : "cluster";
    }

    /** Returns {@code shard s1} or {@code group mymaster}, for messages. */
    public String describe(ShardMap.Shard shard) {
        return (isGroup() ? "group " : "shard ") + shard.id();
    }

    /** Returns {@code the cluster} or {@code group mymaster}, for messages. */
    @Override
    public String toString() {
        return group.map(name -> "group " + name).orElse("the cluster");
    }
}
