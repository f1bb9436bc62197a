package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.CommittedData;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.Positions;
import io.slotkeeper.core.diagnosis.ProcessContinuity;
import io.slotkeeper.core.diagnosis.ServingCheck;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementState;
import io.slotkeeper.core.safety.StreamOffset;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that this coordinator currently knows about the cluster: the replicated state, the heartbeats of all
 * agents, and the results of probes. The control loop updates the model. An instance lives as long as its
 * {@code LoopContext}.
 */
@SuppressWarnings("this-escape") // The components that receive this model only store it.
public abstract class ClusterModel {
    /** Two hosts with quiet agents have more nodes than this. */
    private static final int FLEET_NODES = 50;

    /** Two heartbeats of a quiet agent fit before it would ask its peers. */
    private static final long FLEET_LEASE_MILLIS = 8000;

    /**
     * The time within which an agent sends a data report for a new node process. An agent that has sent none by then
     * cannot read the node's data.
     */
    public static final long DATA_REPORT_TIMEOUT_MILLIS = 3000;

    private final ControlOptions options;
    private final FailureDetector detector;
    private final AgentHeartbeats heartbeats;
    private final ClaimTable claims = new ClaimTable(this);
    private final ConfigEpochs configEpochs = new ConfigEpochs(claims);
    private final ForgetBlacklist forgetBlacklist = new ForgetBlacklist();
    private final BrokenLinks brokenLinks = new BrokenLinks();
    private final ProbeResults probeResults = new ProbeResults();
    private final CrossChecks crossChecks = new CrossChecks(this, probeResults);
    private final NodeObserver observer = new NodeObserver(this, probeResults, brokenLinks);
    private final ReportTranslator translator = new ReportTranslator(this);
    private final UnreportedRestarts restarts = new UnreportedRestarts();
    /**
     * Caches the view of each shard, so that all components see the same view. Cleared at the start of each step and
     * when its inputs change.
     */
    private final Map<String, ShardView> views = new HashMap<>();
    /** The nodes that belong to other clusters, by agent name. */
    private final Map<String, NodeId> foreignNodes = new HashMap<>();
    /** The reasons that {@link #failoverBlocker} returns, by shard ID. */
    private final Map<String, String> failoverBlockers = new HashMap<>();

    /** The end of the writes that no replica may lack, by shard ID. */
    private final Map<String, Optional<StreamOffset>> requiredWrites = new HashMap<>();

    private final MovedPrimaries movedPrimaries = new MovedPrimaries(this);
    private final Introductions introductions = new Introductions(this);
    private final boolean leader;
    private final long leaderSinceNanos;
    private long term;
    private ClusterState state = ClusterState.initial();
    private SlotSet moving = SlotSet.empty();
    private Optional<ActiveMigrations> moves = Optional.empty();
    private List<SlotMove> leftoverKeys = List.of();
    private Map<String, SlotSet> manualMigrations = Map.of();
    private Moment now;

    protected ClusterModel(ControlOptions options) {
        this.options = options;
        this.detector = new FailureDetector(options.detection());
        this.heartbeats = new AgentHeartbeats(detector);
        this.leader = false;
        this.leaderSinceNanos = 0;
        this.now = new Moment(0, 0);
    }

    /**
     * Creates the model for a new role. The replicated state, the agents' heartbeats and the current time carry over.
     */
    protected ClusterModel(ClusterModel previous, boolean leader, long term) {
        this.options = previous.options;
        this.detector = previous.detector;
        this.heartbeats = previous.heartbeats;
        this.leader = leader;
        this.leaderSinceNanos = previous.now.nanos();
        this.term = term;
        this.now = previous.now;
        replaceState(previous.state);
    }

    public MovedPrimaries movedPrimaries() {
        return movedPrimaries;
    }

    public ControlOptions options() {
        return options;
    }

    public FailureDetector detector() {
        return detector;
    }

    /** Returns the latest heartbeats, which hold the sections that agents send in addition to the node report. */
    public AgentHeartbeats heartbeats() {
        return heartbeats;
    }

    public CrossChecks crossChecks() {
        return crossChecks;
    }

    public ClaimTable claims() {
        return claims;
    }

    /**
     * Returns whether writes to the shard are paused for the cutover of a slot migration, or are about to be paused.
     */
    public boolean isInCutover(String shard) {
        return moves.isPresent() && moves.get().isInCutover(shard);
    }

    public Introductions introductions() {
        return introductions;
    }

    /** See {@link ActiveMigrations#slotsWithNoKeysMoved}. */
    public SlotSet slotsWithNoKeysMoved() {
        return moves.isPresent() ? moves.get().slotsWithNoKeysMoved() : SlotSet.empty();
    }

    /**
     * Returns the slots for which the shard holds leftover keys that are about to be deleted. These keys must not be
     * mistaken for migrated keys, and no other keys of these slots may be migrated to the shard.
     */
    public SlotSet leftoverKeysAt(String shard) {
        SlotSet slots = SlotSet.empty();
        for (SlotMove move : leftoverKeys) {
            slots = move.from().equals(shard) ? slots.union(move.slots()) : slots;
        }
        return slots;
    }

    /** Sets the leftover keys. Each move leads from the shard that holds such keys to the owner of their slots. */
    public void leftoverKeys(List<SlotMove> moves) {
        leftoverKeys = List.copyOf(moves);
    }

    /**
     * Returns the slots that the operator has started to migrate to the shard manually, even if the nodes have since
     * lost their IMPORTING or MIGRATING state.
     */
    public SlotSet manualMigrationsTo(String shard) {
        return manualMigrations.getOrDefault(shard, SlotSet.empty());
    }

    /** Sets the slots that are being migrated manually, by target shard ID. */
    public void manualMigrations(Map<String, SlotSet> slots) {
        manualMigrations = Map.copyOf(slots);
    }

    public void setActiveMigrations(ActiveMigrations migrations) {
        moves = Optional.of(migrations);
    }

    public ConfigEpochs configEpochs() {
        return configEpochs;
    }

    protected ForgetBlacklist forgetBlacklist() {
        return forgetBlacklist;
    }

    /** Finds the primaries that other primaries have forgotten; see {@link ForgottenOwners}. */
    public void findForgottenOwners() {
        claims.findForgottenOwners();
    }

    /**
     * Returns whether the other nodes keep forgetting the node after a {@code CLUSTER FORGET}; see
     * {@link ForgetBlacklist}.
     */
    public boolean isBlacklisted(Node node) {
        return forgetBlacklist.isBlacklisted(node.id(), now) || claims.isForgotten(node.id());
    }

    /** Returns the latest replicated state that this coordinator has applied. */
    public ClusterState state() {
        return state;
    }

    /** Returns the time of the current step. */
    public Moment now() {
        return now;
    }

    public boolean leader() {
        return leader;
    }

    /** Returns how long this coordinator has been in its current role, leader or follower, in milliseconds. */
    public long millisInRole() {
        return now.millisSince(leaderSinceNanos);
    }

    long leaderSinceNanos() {
        return leaderSinceNanos;
    }

    public long term() {
        return term;
    }

    /** Returns the fencing token of the current term, which agents use to reject commands from stale leaders. */
    public long fencingToken() {
        return FencingToken.of(state.generation(), term);
    }

    /**
     * Returns whether the agents of the cluster reject this coordinator's commands, because they have accepted a later leader or
     * another coordinator group. Groups are superseded one by one, so that an agent can speak only for its own group.
     */
    public boolean isSuperseded() {
        return heartbeats.highestFencingToken() > knownToken() && !state.map().isStandalone();
    }

    /** Like {@link #isSuperseded()}, for a shard of the cluster or for a group. */
    public boolean isSuperseded(Shard shard) {
        return heartbeats.highestFencingToken() > knownToken()
                && (isSuperseded() || shard.nodes().anyMatch(node -> heartbeats.fencingTokenOf(node) > knownToken()));
    }

    /**
     * Returns the shard of the node that a report describes. Falls back to the agent's registered node if the node has not
     * answered this agent process yet.
     */
    public Optional<Shard> shardOf(AgentReport report) {
        return report.nodeState()
                .map(ReportedNodeState::id)
                .or(() -> state().nodeOfAgent(report.identity().name()).map(Node::id))
                .flatMap(state().map()::shardOf);
    }

    /** Returns whether a silence timeout has passed since a time, and every live agent of the shard has reported since. */
    public boolean haveAllReportedSince(Shard shard, long nanos) {
        return now.millisSince(nanos) > options.detection().silenceAfterMillis()
                && shard.nodes()
                        .filter(node -> detector.isAlive(node.agent(), now))
                        .allMatch(node ->
                                detector.session(node.agent()).orElseThrow().receivedNanos() - nanos >= 0);
    }

    /** Returns whether there are so many groups that their agents may be quiet. */
    public boolean isFleet() {
        return state.nodes().size() > FLEET_NODES && state.map().isStandalone();
    }

    /** Returns the timing of the leases that the leader grants. In a fleet of groups they are longer, so that the agents can be quiet. */
    public LeaseTiming grantedLeases() {
        return isFleet() ? options.leases().atLeast(FLEET_LEASE_MILLIS) : options.leases();
    }

    /** Returns whether a node's agent has accepted a later coordinator generation. */
    public boolean obeysLaterGeneration(Node node) {
        return FencingToken.generation(heartbeats.fencingTokenOf(node)) > state.generation();
    }

    /** A follower may not know the newest term yet, so it compares only the coordinator generation. */
    private long knownToken() {
        return leader ? fencingToken() : FencingToken.of(state.generation() + 1, 0) - 1;
    }

    /** Returns a coordinator generation whose fencing tokens are higher than any that agents have seen. */
    protected long nextGeneration() {
        return Math.max(now.epochMillis() / 1000, heartbeats.highestGeneration() + 1);
    }

    /** Records the term that the leader has announced in the Raft log. */
    public void onLeaderTerm(long leaderTerm) {
        term = leaderTerm;
    }

    /** Starts a new step of the control loop. */
    public void beginStep(Moment moment) {
        now = moment;
        views.clear();
    }

    public void replaceState(ClusterState next) {
        SlotMap before = state.map();
        state = next;
        movedPrimaries.onMapChange(before, next.map());
        moving = OpenSlots.underMigration(next);
        views.clear();
    }

    public void forgetAgent(String agent) {
        views.clear();
        heartbeats.forget(agent);
        detector.forget(agent);
    }

    /** Records the result of this coordinator's own probe of a node's address. */
    public void onProbe(NodeId node, Presence found, String runId) {
        probeResults.onProbe(node, found, now);
        restarts.onProbe(node, found, runId, now);
        views.clear();
    }

    /** Returns whether the node has restarted since its agent's last heartbeat, as far as probes show. */
    public ProcessContinuity continuity(Node node) {
        return sessionOf(node).map(last -> restarts.since(last, node.id())).orElse(ProcessContinuity.UNKNOWN);
    }

    /** Records the result of a probe that the agent of one node has sent to the address of another node. */
    public void onPeerProbe(NodeId from, NodeId to, Presence found) {
        Optional<ReportedNodeState> nodeState = Optional.ofNullable(
                        state.nodes().get(from))
                .flatMap(node -> observed(node).reportedState());
        probeResults.onPeerProbe(from, to, found, nodeState, now);
        views.clear();
    }

    public void onWritesObserved(NodeId primary, ObservedWrites writes) {
        probeResults.onWritesObserved(primary, writes, now);
    }

    /** Returns what another agent has recently read from a primary, unless the primary's own agent reports on it. */
    public Optional<ObservedWrites> observedWrites(ObservedNode primary) {
        return primary.isUp() ? Optional.empty() : probeResults.observedWrites(primary.id(), now);
    }

    /** Returns why a client could not read and write the shard's data; empty if it could. */
    public Optional<String> servingRefusal(Shard shard) {
        ShardView view = view(shard);
        return ServingCheck.refusal(
                        view, isManaging(shard), continuity(shard.primary()), observedWrites(view.primary()))
                .or(() -> Optional.of("Sentinel clients get no address for this group.")
                        .filter(text -> state.map().isPrimaryUnknown(shard)));
    }

    /** Records that a replica has received data from a primary whose agent is lost. */
    public void onStream(NodeId replica, NodeId primary) {
        probeResults.onStream(replica, primary, now);
        views.clear();
    }

    /** Updates how long the shard's replicas have been disconnected from their primary. */
    public void watchLinks(Shard shard) {
        brokenLinks.update(view(shard), now);
    }

    /** Records that an agent's node belongs to another cluster. Returns whether this was not known before. */
    public boolean markForeign(String agent, NodeId node) {
        return !node.equals(foreignNodes.put(agent, node));
    }

    /** Returns whether the reported node belongs to another cluster. */
    public boolean isForeign(AgentReport report) {
        return report.nodeState()
                .filter(nodeState -> nodeState.knownNodes() > 1
                        && nodeState
                                .id()
                                .equals(foreignNodes.get(report.identity().name())))
                .isPresent();
    }

    /** Records why a shard that needs a failover is not failed over. An empty reason clears the entry. */
    public void setFailoverBlocker(String shard, String reason) {
        if (reason.isEmpty()) {
            failoverBlockers.remove(shard);
        } else {
            failoverBlockers.put(shard, reason);
        }
    }

    /** Returns why the shard is not failed over although a finding calls for it. Always empty on a follower. */
    public Optional<String> failoverBlocker(String shard) {
        return Optional.ofNullable(failoverBlockers.get(shard));
    }

    /** Returns the session of the node's agent, unless the agent's latest report is about a different node. */
    public Optional<AgentSession> sessionOf(Node node) {
        return observer.sessionOf(node);
    }

    /** Returns the same as {@link ObservedNode#reportedState}, cheaply enough for a scan of all shards. */
    public Optional<ReportedNodeState> reportedState(Node node) {
        return sessionOf(node).flatMap(session -> session.report().nodeState());
    }

    /** Returns everything that is currently known about a node. */
    public ObservedNode observed(Node node) {
        return observer.observed(node, Optional.empty());
    }

    /** Returns whether the node's agent is alive and reports on this node. Much cheaper than {@link #observed}. */
    public boolean isReported(Node node) {
        return sessionOf(node).isPresent() && detector.isAlive(node.agent(), now);
    }

    /** Returns everything that is currently known about a shard. */
    public ShardView view(Shard shard) {
        ShardView known = views.get(shard.id());
        if (known == null || !known.shard().equals(shard)) {
            known = buildView(shard);
            views.put(shard.id(), known);
        }
        return known;
    }

    private ShardView buildView(Shard shard) {
        return new ShardView(
                shard,
                observed(shard.primary()),
                shard.replicas().stream()
                        .map(replica -> observer.observed(
                                replica, Optional.of(shard.primary().id())))
                        .toList(),
                moving,
                state.unclaimedSlots(shard.id()),
                state.map().shards().size() == 1,
                shard.slots().isEmpty() ? Optional.empty() : state.checkpoint(shard.id()),
                new CommittedData(
                        Optional.ofNullable(state.dataSets().get(shard.id())),
                        boundsOf(shard),
                        this::isHeldByAnyShard,
                        FencingToken.of(state.generation(), shard.epoch()),
                        FencingToken.of(state.generation(), state.nextElectionEpoch(shard) - 1)));
    }

    private DataBounds boundsOf(Shard shard) {
        DataBounds committed = state.dataBounds().getOrDefault(shard.id(), DataBounds.NONE);
        return requiredWrites
                .getOrDefault(shard.id(), Optional.empty())
                .map(committed::withRequired)
                .orElse(committed);
    }

    /** Sets the newest {@link DataBounds#required} writes of a shard, which are committed only if a replica lacks them. */
    public void requireWrites(Shard shard, Optional<StreamOffset> end) {
        if (!end.equals(requiredWrites.put(shard.id(), end))) {
            views.remove(shard.id());
        }
    }

    private boolean isHeldByAnyShard(StreamOffset end) {
        return state.dataSets().entrySet().stream()
                .filter(entry -> entry.getValue().hasStream(end.stream()))
                .flatMap(entry -> state.map().shard(entry.getKey()).stream())
                .map(this::view)
                .anyMatch(view -> view.primary().isUpAs(NodeRole.PRIMARY)
                        && !view.isPrimaryUnverified()
                        && Positions.of(view, view.primary()).hasReached(end));
    }

    /**
     * Returns whether a node owns all slots of a shard, except slots that the primary of another shard claims. Such
     * slots were migrated outside Slotkeeper, and the slot map follows once their ownership is stable. The exception
     * does not apply to slots that an operation is migrating: only the Raft log decides their owner.
     */
    public boolean ownsSlotsOf(Shard shard, ReportedNodeState node) {
        if (node.slots().containsAll(shard.slots())) {
            return true;
        }
        SlotSet elsewhere = SlotSet.empty();
        for (Shard other : state.map().shards()) {
            ObservedNode primary = observed(other.primary());
            if (!other.id().equals(shard.id()) && primary.reportedState().isPresent()) {
                elsewhere = elsewhere.union(primary.reportedState().get().slots());
            }
        }
        SlotSet expected = shard.slots().minus(elsewhere.minus(moving));
        return !expected.isEmpty() && node.slots().containsAll(expected);
    }

    /** Returns what the current state says about promoting each node. */
    public Eligibility eligibility() {
        return new Eligibility(state);
    }

    /** Returns the slots that operations are migrating. */
    public SlotSet movingSlots() {
        return moving;
    }

    public ManagementState management() {
        return state.management();
    }

    /** Returns whether the cluster has nodes that receive their commands from this coordinator group. */
    public boolean sendsCommands() {
        return !state.map().shards().isEmpty() && management().mode() != ManagementMode.OBSERVING;
    }

    /** Returns whether Slotkeeper manages the nodes and may act on them. */
    public boolean isManaging() {
        return management().mode() == ManagementMode.IN_CHARGE && !isSuperseded();
    }

    /** Returns whether Slotkeeper may act on the nodes of this shard. Groups are adopted and released one by one. */
    public boolean isManaging(Shard shard) {
        return shard.state().isManaged() && isManaging() && !isSuperseded(shard);
    }

    /** Returns the group section of the latest heartbeat about a node; empty in cluster mode, or without a heartbeat. */
    public Optional<GroupReport> groupOf(Node node) {
        return sessionOf(node)
                .flatMap(session -> heartbeats.latest(session.report().identity()))
                .flatMap(Heartbeat::group);
    }

    /** Returns the lost writes that the agents have saved, oldest first, each with the node of its agent. */
    public SortedMap<LostWrites, Node> lostWrites() {
        SortedMap<LostWrites, Node> all =
                new TreeMap<>(Comparator.comparingLong(LostWrites::atMillis).thenComparing(LostWrites::id));
        state.nodes()
                .values()
                .forEach(node -> sessionOf(node)
                        .flatMap(heartbeats::conditionOf)
                        .ifPresent(condition -> condition.lostWrites().forEach(saved -> all.put(saved, node))));
        return all;
    }

    public ReportTranslator translator() {
        return translator;
    }
}
