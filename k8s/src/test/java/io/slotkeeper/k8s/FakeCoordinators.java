package io.slotkeeper.k8s;

import io.slotkeeper.k8s.api.MigrationSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Operation;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Progress;
import io.slotkeeper.k8s.coordinators.GroupMember;
import io.slotkeeper.k8s.coordinators.ShardFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** In-memory coordinators with a slot map, spare nodes, and operations that the test completes. Not thread-safe. */
public final class FakeCoordinators implements CoordinatorApi {
    private final String cluster;
    /** The agents of each shard. The first one is the primary's. */
    private final Map<String, List<String>> shards = new TreeMap<>();

    private final Map<String, ShardFinding> findings = new TreeMap<>();
    private final Map<String, String> users = new TreeMap<>();
    private final Map<String, String> settings = new TreeMap<>();
    private final List<String> settingRequests = new ArrayList<>();
    private final List<String> switchovers = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Long, Runnable> completions = new TreeMap<>();
    private Supplier<Collection<String>> registered = List::of;
    private final Set<String> silent = new HashSet<>();
    private final Set<String> drained = new HashSet<>();
    private final List<String> undrainRequests = new ArrayList<>();
    private final SortedSet<String> voters = new TreeSet<>();
    private final SortedSet<String> waiting = new TreeSet<>();
    private boolean hasLeader = true;
    private long keysOfSpares;
    private boolean reachable = true;
    private boolean formed = true;
    private Optional<String> refusal = Optional.empty();
    private Optional<String> declarationRefusal = Optional.empty();

    /** Creates a formed, healthy cluster. */
    public FakeCoordinators(String cluster, int shards, int pods) {
        this.cluster = cluster;
        for (int i = 0; i < shards; i++) {
            List<String> nodes = new ArrayList<>();
            for (int k = 0; k < pods; k++) {
                nodes.add(cluster + "-shard-" + i + "-" + k);
            }
            this.shards.put("s" + (i + 1), nodes);
        }
    }

    /** Returns the coordinators of a formed, healthy {@code RedisGroup} with the default master name. */
    public static FakeCoordinators ofGroup(String name, int pods) {
        FakeCoordinators coordinators = new FakeCoordinators(name + "-group", 0, 0);
        coordinators.shards.put(
                "mymaster",
                IntStream.range(0, pods)
                        .mapToObj(i -> name + "-group-" + i)
                        .collect(Collectors.toCollection(ArrayList::new)));
        return coordinators;
    }

    /** Sets whether the coordinators respond. */
    public void reachable(boolean answer) {
        reachable = answer;
    }

    /** Sets whether the slot map has shards. */
    public void formed(boolean yes) {
        formed = yes;
    }

    /** Sets the registered agents. Those in no shard are spares. */
    public void registered(Supplier<Collection<String>> agents) {
        registered = agents;
    }

    /** Makes an agent of a shard stop sending heartbeats. */
    public void silence(String agent) {
        silent.add(agent);
    }

    /** Removes a shard from the slot map while its nodes keep their keys. */
    public void forget(String shard) {
        shards.remove(shard);
        keysOfSpares = 1;
    }

    /** Sets the shard's finding, given as {@code CODE: text}. An empty string clears it. */
    public void finding(String shard, String text) {
        if (text.isEmpty()) {
            findings.remove(shard);
        } else {
            String[] parts = text.split(": ", 2);
            findings.put(shard, new ShardFinding(parts[0], parts[1]));
        }
    }

    /** Refuses all change requests with this text, or accepts them again if it is empty. */
    public void refuse(Optional<String> text) {
        refusal = text;
    }

    /** Returns the shards that were switched over, in order. */
    public List<String> switchovers() {
        return switchovers;
    }

    /** Returns all started operations, as {@code kind shard nodes}. */
    public List<String> startedOperations() {
        return operations.stream().map(Operation::text).toList();
    }

    /** Sets the state of the last operation. The state {@code done} also applies the operation to the slot map. */
    public void setLastOperationState(String state, String code, String reason, Optional<Instant> endedAt) {
        Operation before = operations.remove(operations.size() - 1);
        operations.add(new Operation(
                before.id(), before.kind(), state, code, before.text(), reason, endedAt, before.progress()));
        if (state.equals("done")) {
            completions.get(before.id()).run();
        }
    }

    /** Completes the last operation if it is in progress. */
    public void finishAll(Optional<Instant> endedAt) {
        if (!operations.isEmpty() && operations.get(operations.size() - 1).isInProgress()) {
            setLastOperationState("done", "DONE", "", endedAt);
        }
    }

    /** Returns the pod of a shard's primary. */
    public String primary(String shard) {
        return shards.get(shard).get(0);
    }

    /** Returns the pods of each shard, with the primary first. */
    public Map<String, List<String>> shards() {
        return shards;
    }

    @Override
    public CoordinatorsView view() {
        if (!reachable) {
            throw new CoordinatorsException(CoordinatorsException.UNREACHABLE, "no coordinator answers", null);
        }
        List<CoordinatorsView.Shard> views = new ArrayList<>();
        List<CoordinatorsView.Node> nodes = new ArrayList<>();
        List<String> spares = new ArrayList<>(registered.get());
        if (formed) {
            shards.forEach((id, agents) -> {
                List<ShardFinding> shardFindings = findings.containsKey(id) ? List.of(findings.get(id)) : List.of();
                views.add(new CoordinatorsView.Shard(id, "active", 16384 / shards.size(), shardFindings));
                agents.forEach(agent -> nodes.add(new CoordinatorsView.Node(
                        agent,
                        Optional.of(id),
                        agent.equals(primary(id)),
                        !silent.contains(agent),
                        true,
                        1,
                        Optional.of(new CoordinatorsView.Memory(1 << 20, 0)))));
                spares.removeAll(agents);
            });
        }
        spares.forEach(agent -> nodes.add(new CoordinatorsView.Node(
                agent, Optional.empty(), false, true, false, keysOfSpares, Optional.empty())));
        return new CoordinatorsView(
                Optional.of(cluster + "-coordinator-0").filter(id -> hasLeader),
                formed ? 7 : 0,
                formed,
                "All shards serve.",
                views,
                nodes,
                operations);
    }

    @Override
    public void switchover(String shard) {
        switchover(shard, shards.get(shard).get(1));
    }

    @Override
    public void switchover(String shard, String to) {
        refuseIfConfigured("REPLICA_NOT_IN_SYNC");
        switchovers.add(shard);
        shards.get(shard).remove(to);
        shards.get(shard).add(0, to);
    }

    /** Returns the mutable set of drained agents. */
    public Set<String> drained() {
        return drained;
    }

    /** Returns the agents for which an undrain was requested, including refused requests. */
    public List<String> undrainRequests() {
        return undrainRequests;
    }

    @Override
    public void undrain(String agent) {
        undrainRequests.add(agent);
        refuseIfConfigured("OUTCOME_UNKNOWN");
        drained.remove(agent);
    }

    @Override
    public void startOperation(String kind, String shard, List<String> nodes, MigrationSpec migration) {
        refuseIfConfigured("NOT_ENOUGH_MEMORY");
        long id = operations.size() + 1L;
        operations.add(new Operation(
                id,
                kind,
                "running",
                "RUNNING",
                (kind + " " + shard + " " + nodes).replace("  ", " "),
                "",
                Optional.empty(),
                new Progress(4096, 512)));
        completions.put(id, () -> complete(kind, shard, nodes));
    }

    @Override
    public void declareUser(String name, String rules) {
        refuseIfConfigured("DECLARATION_REFUSED");
        users.put(name, rules);
    }

    @Override
    public void removeUser(String name) {
        refuseIfConfigured("OUTCOME_UNKNOWN");
        users.remove(name);
    }

    /** Returns the managed users and their rules. */
    public Map<String, String> users() {
        return users;
    }

    /** Refuses all further managed settings with this code. */
    public void refuseDeclarations(String code) {
        declarationRefusal = Optional.of(code);
    }

    @Override
    public void declareSetting(String name, String value) {
        refuseDeclaration();
        settings.put(name, value);
        settingRequests.add(name + "=" + value);
    }

    @Override
    public void resetSetting(String name) {
        refuseDeclaration();
        settings.remove(name);
        settingRequests.add(name + " reset");
    }

    private void refuseDeclaration() {
        refuseIfConfigured("DECLARATION_REFUSED");
        declarationRefusal.ifPresent(code -> {
            throw new CoordinatorsException(code, "an agent has just started", null);
        });
    }

    /** Returns the managed settings and their values. */
    public Map<String, String> settings() {
        return settings;
    }

    /** Returns all accepted requests to set or reset a setting, in order. */
    public List<String> settingRequests() {
        return settingRequests;
    }

    private void complete(String kind, String shard, List<String> nodes) {
        switch (kind) {
            case "add-shard" -> shards.put("s" + (shards.size() + 1), new ArrayList<>(nodes));
            case "remove-shard" -> shards.remove(shard);
            case "add-replica" -> shards.get(shard).addAll(nodes);
            case "remove-replica" -> shards.values().forEach(agents -> agents.removeAll(nodes));
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private void refuseIfConfigured(String code) {
        if (refusal.isPresent()) {
            throw new CoordinatorsException(code, refusal.get(), null);
        }
    }

    /** Sets whether the coordinators have a leader. */
    public void hasLeader(boolean yes) {
        hasLeader = yes;
    }

    /** Returns the mutable set of voters. While it is empty, the group is unknown. */
    public SortedSet<String> voters() {
        return voters;
    }

    /** Returns the mutable set of coordinators that wait to be added. */
    public SortedSet<String> waiting() {
        return waiting;
    }

    @Override
    public List<GroupMember> group(Optional<String> leader) {
        return Stream.concat(voters.stream(), waiting.stream())
                .map(id -> new GroupMember(id, id + ":6701", voters.contains(id)))
                .toList();
    }

    @Override
    public void addCoordinator(GroupMember member) {
        refuseIfConfigured("COORDINATOR_NOT_READY");
        waiting.remove(member.id());
        voters.add(member.id());
    }

    @Override
    public void removeCoordinator(String id) {
        refuseIfConfigured("MAJORITY_AWAY");
        voters.remove(id);
    }

    @Override
    public void removeGroup(String name) {
        throw new AssertionError("these coordinators are not shared");
    }
}
