package io.slotkeeper.k8s.coordinators;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.k8s.api.MigrationSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Operation;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Progress;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Shard;
import io.slotkeeper.k8s.render.ResourceNames;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Implements {@link CoordinatorApi} with the REST API that docs/protocol.md describes. */
public final class RestCoordinators implements CoordinatorApi {
    private static final int SWITCHOVER_TIMEOUT_MILLIS = 2000;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration GROUP_CHANGE_TIMEOUT = Duration.ofSeconds(45);

    /** This finding is ignored: every finding blocks a rolling update, but only the update can resolve this one. */
    private static final String BOOT_GUARD_MISSING = "BOOT_GUARD_MISSING";

    private final CoordinatorClient client;
    private final Optional<ResourceNames> group;

    private final Map<String, CoordinatorClient> byId = new LinkedHashMap<>();

    /**
     * Creates a client from the base URLs of the coordinators, keyed by coordinator ID. If a coordinator is down, the
     * next one is tried.
     */
    public RestCoordinators(Map<String, URI> addresses, ApiAccess access) {
        this.group = access.group();
        this.client = new CoordinatorClient(List.copyOf(addresses.values()), access.client());
        Iterator<CoordinatorClient> each = client.perCoordinator().iterator();
        addresses.keySet().forEach(id -> byId.put(id, each.next()));
    }

    /**
     * Returns the leader's view if the leader answers. Otherwise returns a follower's view, which names no leader.
     *
     * <p>The distinction matters because pods and volumes are deleted based on the view, and a follower may be far
     * behind.
     */
    @Override
    public CoordinatorsView view() {
        Deque<String> remaining = new ArrayDeque<>(byId.keySet());
        List<String> failures = new ArrayList<>();
        Optional<CoordinatorsView> followerView = Optional.empty();
        while (!remaining.isEmpty()) {
            String id = remaining.remove();
            try {
                JsonNode status = byId.get(id).read("/v1/status");
                // The IP address of a dead pod may have been reused by a coordinator of another cluster, which allows
                // anonymous reads.
                if (!status.path("id").asText().equals(id)) {
                    throw CommandFailure.failed("a different coordinator answers at the address of " + id);
                }
                Optional<String> leader = text(status, "leader");
                CoordinatorsView view =
                        parse(leader.filter(id::equals), status, byId.get(id).read("/v1/operations"));
                if (view.leader().isPresent()) {
                    return view;
                }
                followerView = followerView.or(() -> Optional.of(view));
                leader.filter(remaining::remove).ifPresent(remaining::addFirst);
            } catch (CommandFailure e) {
                failures.add(e.getMessage());
            }
        }
        return followerView.orElseThrow(
                () -> new CoordinatorsException(CoordinatorsException.UNREACHABLE, failures.get(0), null));
    }

    @Override
    public void switchover(String shard) {
        switchover(shard, null);
    }

    @Override
    public void switchover(String shard, String to) {
        ObjectNode body = Json.object().put("timeoutMillis", SWITCHOVER_TIMEOUT_MILLIS);
        post("/v1/shards/" + shard + "/switchover", body.put("to", to));
    }

    @Override
    public void undrain(String agent) {
        post("/v1/nodes/" + agent + "/drain", Json.object().put("undo", true));
    }

    @Override
    public void startOperation(String kind, String shard, List<String> nodes, MigrationSpec migration) {
        ObjectNode body = Json.object()
                .put("kind", kind)
                .put("keysPerSecond", migration.keysPerSecond())
                .put("bigKeys", migration.bigKeys().name().toLowerCase(Locale.ROOT))
                .put("bigKeyBytes", migration.bigKeyBytes());
        if (!shard.isEmpty()) {
            body.put("shard", shard);
        }
        if (!nodes.isEmpty()) {
            nodes.forEach(body.putArray("nodes")::add);
        }
        post("/v1/operations", body);
    }

    @Override
    public void declareUser(String name, String rules) {
        declare(Json.object().put("user", name).put("rules", rules));
    }

    @Override
    public void removeUser(String name) {
        declare(Json.object().put("user", name).put("remove", true));
    }

    @Override
    public void declareSetting(String name, String value) {
        declare(Json.object().put("setting", name).put("value", value));
    }

    @Override
    public void resetSetting(String name) {
        declare(Json.object().put("setting", name).put("remove", true));
    }

    @Override
    public List<GroupMember> group(Optional<String> leader) {
        JsonNode answer = call(() -> leader.map(byId::get).orElse(client).read("/v1/coordinators"));
        return list(
                answer,
                "coordinators",
                each -> new GroupMember(
                        each.path("id").asText(),
                        each.path("address").asText(),
                        each.path("votes").asBoolean()));
    }

    @Override
    public void addCoordinator(GroupMember member) {
        ObjectNode body = Json.object().put("id", member.id()).put("address", member.address());
        call(() -> client.post("/v1/coordinators", body, GROUP_CHANGE_TIMEOUT));
    }

    @Override
    public void removeCoordinator(String id) {
        call(() -> client.delete("/v1/coordinators/" + id, GROUP_CHANGE_TIMEOUT));
    }

    @Override
    public void removeGroup(String name) {
        post("/v1/release", Json.object().put("group", name));
    }

    private void declare(ObjectNode body) {
        group.ifPresent(names -> body.put("group", names.cluster()));
        post("/v1/declared", body);
    }

    private void post(String path, ObjectNode body) {
        call(() -> client.post(path, body, RESPONSE_TIMEOUT));
    }

    private static <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (ProblemException e) {
            // A response without a code did not come from a coordinator, so no coordinator was reached.
            throw new CoordinatorsException(
                    e.code().isEmpty() ? CoordinatorsException.UNREACHABLE : e.code(), e.getMessage(), e);
        } catch (CommandFailure e) {
            throw new CoordinatorsException(CoordinatorsException.UNREACHABLE, e.getMessage(), e);
        }
    }

    /**
     * Removes all that is about other groups. The names of the pods decide, because a new leader does not know the group of a node that is
     * down and has been removed.
     */
    private static void keepOnly(ResourceNames group, ObjectNode status, JsonNode all) {
        String name = group.cluster();
        status.withArray("shards").removeIf(shard -> !shard.path("id").asText().equals(name));
        status.withArray("nodes").removeIf(node -> !node.path("agent").asText().matches(group.shardSet(0) + "-[0-9]+"));
        all.<ArrayNode>withArray("operations")
                .removeIf(operation -> !operation.path("shard").asText().equals(name));
        String refusal = status.path("shards").path(0).path("refusal").asText("Group " + name + " is not formed yet.");
        status.put("ready", refusal.isEmpty())
                .put("text", refusal.isEmpty() ? "Group " + name + " is serving clients." : refusal);
    }

    private CoordinatorsView parse(Optional<String> leader, JsonNode status, JsonNode all) {
        group.ifPresent(names -> keepOnly(names, (ObjectNode) status, all));
        return new CoordinatorsView(
                leader,
                status.path("version").asLong(),
                status.path("ready").asBoolean(),
                status.path("text").asText(),
                list(status, "shards", RestCoordinators::shard),
                list(status, "nodes", RestCoordinators::node),
                list(all, "operations", RestCoordinators::operation));
    }

    private static <T> List<T> list(JsonNode json, String field, Function<JsonNode, T> parser) {
        return json.path(field).valueStream().map(parser).toList();
    }

    private static Operation operation(JsonNode json) {
        return new Operation(
                json.path("id").asLong(),
                json.path("kind").asText(),
                json.path("state").asText(),
                json.path("code").asText(),
                json.path("text").asText(),
                json.path("reason").asText(),
                text(json, "endedAt").map(Instant::parse),
                new Progress(
                        json.path("progress").path("slots").asInt(),
                        json.path("progress").path("slotsDone").asInt()));
    }

    private static Shard shard(JsonNode json) {
        List<ShardFinding> findings = Json.elements(json.path("findings"))
                .map(each -> new ShardFinding(
                        each.path("code").asText(), each.path("text").asText()))
                .filter(finding -> !finding.code().equals(BOOT_GUARD_MISSING))
                .toList();
        return new Shard(
                json.path("id").asText(),
                json.path("state").asText(),
                json.path("slotCount").asInt(),
                findings);
    }

    private static Node node(JsonNode json) {
        boolean hasRun = json.hasNonNull("id") || json.path("process").asText().equals("loading");
        return new Node(
                json.path("agent").asText(),
                text(json, "shard"),
                json.path("role").asText().equals("primary"),
                json.path("process").asText().equals("up")
                        && json.path("agentAlive").asBoolean(),
                json.path("linkUp").asBoolean(),
                json.path("keys").asLong(hasRun ? Node.UNKNOWN_KEY_COUNT : 0),
                Optional.of(json.path("load"))
                        .filter(load -> load.hasNonNull("memoryBytes"))
                        .map(load -> new CoordinatorsView.Memory(
                                load.path("memoryBytes").asLong(),
                                load.path("memoryLimitBytes").asLong())));
    }

    private static Optional<String> text(JsonNode json, String field) {
        return Optional.ofNullable(json.path(field).textValue());
    }
}
