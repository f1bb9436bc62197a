package io.slotkeeper.core.migrate;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.safety.Subject;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A fake Raft log and fake cluster nodes. Commands and proposals stay pending until the test executes them in any
 * order, loses them, or drops them all as a leader change does.
 */
final class FakePort extends FakeSlotNodes implements MigrationPort {
    long nanos;
    /** The nodes in {@code down} that are unreachable and might still be running. */
    final Set<NodeId> silent = new HashSet<>();

    /** Whether each primary has a replica that keeps up with it. */
    boolean replicaKeepsUp = true;
    /** Whether the write safety is {@code confirmed}. */
    boolean confirmed;
    /** The replicas that receive nothing from their primary. */
    final Set<NodeId> stalled = new HashSet<>();
    /** Whether a server may delete the keys of slots that it does not own when it is promoted. */
    boolean trimming;
    /** The shards whose primary has just started, so that its data is unverified. */
    final Set<String> unverified = new HashSet<>();

    /** The number of restarts of each node. */
    final Map<NodeId, Integer> restarts = new HashMap<>();

    /** The data report that every agent sends. */
    Optional<DataReport> data = Optional.empty();
    /** The nodes that are running a long script, with the slots that they last reported as their own. */
    final Map<NodeId, SlotSet> busy = new HashMap<>();

    final List<String> warnings = new ArrayList<>();

    /** The number of requested wake-ups. Tests advance the time themselves. */
    int wakeUps;

    final Set<String> changing = new HashSet<>();
    final List<Pending> pending = new ArrayList<>();

    final List<String> trace = new ArrayList<>();
    /** Proposals whose outcome the migrator does not know. They are committed before the next proposal. */
    private final Deque<SlotMapRecord> uncertain = new ArrayDeque<>();

    private final Set<String> subjects = new HashSet<>();

    /**
     * A command or proposal that has not been executed yet.
     *
     * @param action executes the action, and returns the callback that notifies the migrator
     * @param lose notifies the migrator that the outcome is unknown
     */
    record Pending(String description, Step action, Runnable lose) {}

    /** Executes a pending action. */
    interface Step {
        /** Executes the action, and returns the callback that notifies the migrator. */
        Runnable execute();
    }

    FakePort(ClusterState state) {
        super(state);
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public Moment now() {
        return new Moment(nanos, Samples.AT + nanos / 1_000_000);
    }

    @Override
    public boolean servesAsPrimary(Node node) {
        return !down.contains(node.id());
    }

    @Override
    public Endpoint importEndpoint(Node node) {
        return Endpoint.of(node);
    }

    @Override
    public List<OpenSlotGroup> openSlots(Node node) {
        FakeSlots slots = nodes.get(node.id());
        return Stream.concat(
                        open(OpenSlotGroup.Direction.MIGRATING, slots.migrating),
                        open(OpenSlotGroup.Direction.IMPORTING, slots.importing))
                .toList();
    }

    private static Stream<OpenSlotGroup> open(OpenSlotGroup.Direction direction, Map<Integer, NodeId> slotStates) {
        return slotStates.entrySet().stream()
                .map(open -> new OpenSlotGroup(direction, open.getValue(), SlotSet.of(SlotRange.of(open.getKey()))));
    }

    @Override
    public SlotSet ownedSlots(Node node) {
        return busy.getOrDefault(node.id(), nodes.get(node.id()).owners.of(node.id()));
    }

    @Override
    public boolean mayTrimAtTakeover(Node node) {
        return trimming;
    }

    @Override
    public String runId(Node node) {
        return "run of " + node.agent() + "'".repeat(restarts.getOrDefault(node.id(), 0));
    }

    @Override
    public Optional<DataReport> data(Node node) {
        return data;
    }

    @Override
    public long configEpoch(Node node) {
        return nodes.get(node.id()).configEpoch;
    }

    @Override
    public boolean hasReplicaKeepingUp(Node node) {
        return replicaKeepsUp;
    }

    @Override
    public boolean isCache(String shard) {
        return caches.contains(shard);
    }

    @Override
    public boolean hasLeftoverKeys(Shard shard) {
        return false;
    }

    @Override
    public boolean confirmsWrites() {
        return confirmed;
    }

    @Override
    public long offset(Node node) {
        return trace.size();
    }

    @Override
    public boolean hasReached(Node replica, Node primary, long offset) {
        return !stalled.contains(replica.id());
    }

    @Override
    public boolean wasStartedManually(SlotMove move) {
        return false;
    }

    @Override
    public boolean isUnverified(Shard shard) {
        return unverified.contains(shard.id());
    }

    @Override
    public Optional<String> ownerChangeObstacle(SlotMove move, Shard from, Shard to) {
        return Optional.empty();
    }

    @Override
    public boolean follows(Node replica, Node primary) {
        return isUp(replica);
    }

    @Override
    public boolean isUp(Node node) {
        return !down.contains(node.id());
    }

    @Override
    public boolean isBusy(Node node) {
        return busy.containsKey(node.id());
    }

    @Override
    public boolean isDown(Node node) {
        return down.contains(node.id()) && !silent.contains(node.id());
    }

    @Override
    public Optional<OperationStatus> outcome(Operation operation) {
        return Optional.of(OperationStatus.COMPLETE);
    }

    @Override
    public Optional<String> joinFailure(Operation operation) {
        return Optional.empty();
    }

    @Override
    public Optional<String> lastCopyRisk(List<Node> leaving) {
        return Optional.empty();
    }

    @Override
    public void warn(String shard, String code, String text) {
        warnings.add(code + " " + text);
    }

    @Override
    public boolean isChangingPrimary(String shard) {
        return changing.contains(shard)
                || state.map().shard(shard).orElseThrow().state() != ShardState.ACTIVE;
    }

    @Override
    public void sendCommand(
            Node node, String shard, OutboundCommand outbound, long timeoutMillis, Consumer<CommandOutcome> callback) {
        AgentCommand command = outbound.commandFor(new Subject(
                        node.id().hex(),
                        runId(node),
                        state().map().shardOf(node.id()).map(Shard::epoch).orElse(0L)))
                .orElseThrow();
        pending.add(new Pending(
                node.agent() + " " + command,
                () -> {
                    CommandOutcome result = command instanceof AgentCommand.Report && busy.containsKey(node.id())
                            ? outcomeOf(true, "", Map.of(AgentCommand.Report.OUTDATED, 1L))
                            : execute(node.id(), command);
                    return () -> callback.accept(result);
                },
                () -> callback.accept(outcomeOf(false, "the agent did not answer in time", Map.of()))));
    }

    @Override
    public boolean propose(SlotMapRecord record) {
        String subject = record.subject();
        if (!subjects.add(subject)) {
            return false;
        }
        pending.add(new Pending(
                record.toString(),
                () -> {
                    apply(record);
                    return () -> subjects.remove(subject);
                },
                () -> {
                    subjects.remove(subject);
                    uncertain.add(record);
                }));
        return true;
    }

    void apply(SlotMapRecord record) {
        while (!uncertain.isEmpty()) {
            commit(uncertain.remove());
        }
        commit(record);
    }

    private void commit(SlotMapRecord record) {
        ApplyOutcome outcome = record.applyTo(state);
        state = outcome.state();
        trace.add(
                record + outcome.rejection().map(r -> " rejected: " + r.text()).orElse(""));
    }

    @Override
    public boolean isProposing(long operation, int batch) {
        return subjects.contains(ProposalSubject.batch(operation, batch));
    }

    @Override
    public void wakeUp(long afterMillis) {
        wakeUps++;
    }

    /** Executes or loses one pending action. */
    void step(Random random, double lossProbability) {
        if (pending.isEmpty()) {
            nanos += 150_000_000;
            return;
        }
        Pending next = pending.remove(random.nextInt(pending.size()));
        trace.add(next.description());
        if (random.nextDouble() < lossProbability) {
            if (random.nextBoolean()) {
                // Only the reply is lost.
                next.action().execute();
            }
            next.lose().run();
        } else {
            next.action().execute().run();
        }
    }

    /** Simulates a leader change. Some pending actions are still executed, but their results are never delivered. */
    void loseLeader(Random random) {
        // The next leader starts only after it knows which records of the previous leader were committed.
        while (!uncertain.isEmpty()) {
            commit(uncertain.remove());
        }
        pending.stream()
                .filter(p -> random.nextBoolean())
                .forEach(p -> p.action().execute());
        pending.clear();
        subjects.clear();
    }

    boolean hasBatch(SlotBatch.State wanted) {
        return state.operations().batches().anyMatch(w -> w.state() == wanted);
    }

    static CommandOutcome outcomeOf(boolean done, String text, Map<String, Long> stats) {
        CommandOutcome.Kind kind = done ? CommandOutcome.Kind.DONE : CommandOutcome.Kind.NOT_DONE;
        return new CommandOutcome(kind, text, -1, stats, Optional.empty());
    }
}
