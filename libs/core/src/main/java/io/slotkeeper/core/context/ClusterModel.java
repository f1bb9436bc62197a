package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.Continuity;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.decide.Exclusion;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.Rank;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.Custody;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Everything that this coordinator currently knows about the cluster: the replicated state, the heartbeats of all
 * agents, and the results of probes. The control loop updates the model. An instance lives as long as its
 * {@link LoopContext}.
 */
public abstract sealed class ClusterModel permits LoopContext {
    /**
     * The time within which an agent sends a data report for a new node process. An agent that has sent none by then
     * cannot read the node's data.
     */
    public static final long DATA_IS_TOLD_WITHIN_MILLIS = 3000;

    private final ControlOptions options;
    private final FailureDetector detector;
    private final AgentNews news;
    private final Patience patience;
    private final ClaimTable claims = new ClaimTable(this);
    private final ConfigEpochs configEpochs = new ConfigEpochs(claims);
    private final ForgetBlacklist bans = new ForgetBlacklist();
    private final BrokenLinks links = new BrokenLinks();
    private final Sightings sightings = new Sightings();
    private final UnreportedRestarts restarts = new UnreportedRestarts();
    /**
     * Caches the view of each shard, so that all components see the same view. Cleared at the start of each step and
     * when its inputs change.
     */
    private final Map<String, ShardView> views = new HashMap<>();
    /** The nodes that belong to other clusters, by agent name. */
    private final Map<String, NodeId> foreigners = new HashMap<>();
    /** The reasons that {@link #standstill} returns, by shard ID. */
    private final Map<String, String> standstills = new HashMap<>();

    private final boolean leader;
    private final long leaderSinceNanos;
    private long term;
    private ClusterState state = ClusterState.initial();
    private SlotSet moving = SlotSet.empty();
    private Moment now;

    ClusterModel(ControlOptions options) {
        this.options = options;
        this.detector = new FailureDetector(options.detection());
        this.news = new AgentNews(detector);
        this.patience = new Patience(options.leases().leaseMillis());
        this.leader = false;
        this.leaderSinceNanos = 0;
        this.now = new Moment(0, 0);
    }

    /**
     * Creates the model for a new role. The replicated state, the agents' heartbeats and the current time carry over.
     */
    ClusterModel(ClusterModel former, boolean leader, long term) {
        this.options = former.options;
        this.detector = former.detector;
        this.news = former.news;
        this.patience = former.patience;
        this.leader = leader;
        this.leaderSinceNanos = former.now.nanos();
        this.term = term;
        this.now = former.now;
        replaceState(former.state);
    }

    public ControlOptions options() {
        return options;
    }

    public FailureDetector detector() {
        return detector;
    }

    /** Returns the latest heartbeats, which hold the sections that agents send in addition to the node report. */
    public AgentNews news() {
        return news;
    }

    public ClaimTable claims() {
        return claims;
    }

    /**
     * Returns whether writes to the shard are paused for the cutover of a slot migration, or are about to be paused.
     */
    public abstract boolean isHandingOver(String shard);

    public ConfigEpochs configEpochs() {
        return configEpochs;
    }

    ForgetBlacklist bans() {
        return bans;
    }

    /** Finds the primaries that other primaries have forgotten; see {@link ForgottenOwners}. */
    public void findForgottenOwners() {
        claims.findForgottenOwners();
    }

    /**
     * Returns whether the other nodes keep forgetting the node after a {@code CLUSTER FORGET}; see
     * {@link ForgetBlacklist}.
     */
    public boolean isBanned(Node node) {
        return bans.isBanned(node.id(), now) || claims.isForgotten(node.id());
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
    public long ledMillis() {
        return now.millisSince(leaderSinceNanos);
    }

    public long term() {
        return term;
    }

    /** Returns the fencing token of the current term, which agents use to reject commands from stale leaders. */
    public long rank() {
        return Rank.of(state.era(), term);
    }

    /**
     * Returns whether agents reject this coordinator's commands because they have accepted a later leader or another
     * coordinator group. A follower may not know the newest term yet, so it compares only the coordinator generation.
     */
    public boolean isOutranked() {
        long known = leader ? rank() : Rank.of(state.era() + 1, 0) - 1;
        return news.obeyed() > known;
    }

    /** Returns a coordinator generation whose fencing tokens are higher than any that agents have seen. */
    long nextEra() {
        return Math.max(now.epochMillis() / 1000, Rank.era(news.obeyed()) + 1);
    }

    /** Records the term that the leader has announced in the Raft log. */
    public void heardOfTerm(long leaders) {
        term = leaders;
    }

    /** Starts a new step of the control loop. */
    public void begin(Moment moment) {
        now = moment;
        views.clear();
    }

    public void replaceState(ClusterState next) {
        detector.waitLonger(agent -> patience.times(agent, next));
        state = next;
        moving = OpenSlots.underMigration(next);
        views.clear();
    }

    public void forgetAgent(String agent) {
        views.clear();
        news.forget(agent);
        detector.forget(agent);
    }

    /** Records the result of this coordinator's own probe of a node's address. */
    public void probed(NodeId node, Presence found, String runId) {
        sightings.probed(node, found, now);
        restarts.onProbe(node, found, runId, now);
        views.clear();
    }

    /** Returns whether the node has restarted since its agent's last heartbeat, as far as probes show. */
    public Continuity continuity(Node node) {
        return sessionOf(node).map(last -> restarts.since(last, node.id())).orElse(Continuity.UNKNOWN);
    }

    /** Records the result of a probe that the agent of one node has sent to the address of another node. */
    public void looked(NodeId from, NodeId to, Presence found) {
        Optional<NodeView> view = Optional.ofNullable(state.nodes().get(from))
                .flatMap(node -> sight(node).view());
        sightings.looked(from, to, found, view, now);
        views.clear();
    }

    /** Updates how long the shard's replicas have been disconnected from their primary. */
    public void watchLinks(Shard shard) {
        links.note(view(shard), now);
    }

    /** Records that an agent's node belongs to another cluster. Returns whether this was not known before. */
    public boolean foreign(String agent, NodeId node) {
        return !node.equals(foreigners.put(agent, node));
    }

    /** Returns whether the reported node belongs to another cluster. */
    public boolean isForeign(AgentReport report) {
        return report.view()
                .filter(view -> view.knownNodes() > 1
                        && view.id().equals(foreigners.get(report.identity().name())))
                .isPresent();
    }

    /** Records why a shard that needs a failover is not failed over. An empty reason clears the entry. */
    void standsStill(String shard, String why) {
        if (why.isEmpty()) {
            standstills.remove(shard);
        } else {
            standstills.put(shard, why);
        }
    }

    /** Returns why the shard is not failed over although a finding calls for it. Always empty on a follower. */
    public Optional<String> standstill(String shard) {
        return Optional.ofNullable(standstills.get(shard));
    }

    /** Returns the session of the node's agent, unless the agent's latest report is about a different node. */
    public Optional<AgentSession> sessionOf(Node node) {
        Optional<AgentSession> session = detector.session(node.agent());
        return session.isPresent() && isAboutAnother(session.get().report(), node) ? Optional.empty() : session;
    }

    /**
     * Returns whether the report describes a different node. A closed port at a different address proves nothing about
     * this node. An unidentified process at that address may be this node after an address change.
     */
    private static boolean isAboutAnother(AgentReport report, Node node) {
        return report.view().isPresent()
                ? !report.view().get().id().equals(node.id())
                : report.process() == ProcessState.GONE && !report.identity().isAtAddressOf(node);
    }

    /** Returns the session of the node's agent if that agent reports a different node at this node's address. */
    private Optional<AgentSession> supplanting(Node node) {
        return detector.session(node.agent())
                .filter(session -> session.report().process() == ProcessState.UP)
                .filter(session -> session.report().identity().isAtAddressOf(node));
    }

    /** Returns everything that is currently known about a node. */
    public NodeSight sight(Node node) {
        return sight(node, Optional.empty());
    }

    private NodeSight sight(Node node, Optional<NodeId> primary) {
        Optional<AgentSession> session = sessionOf(node).or(() -> supplanting(node));
        boolean alive = session.isPresent() && detector.isAlive(node.agent(), now);
        boolean abandoned = session.isEmpty() && detector.session(node.agent()).isPresent();
        boolean lost = abandoned || (!alive && detector.isLost(node.agent(), leaderSinceNanos, now));
        Optional<DataReport> data = news.dataOf(node, session).map(told -> asInTheLog(node, told));
        return new NodeSight(
                node,
                session.map(AgentSession::report),
                alive,
                lost,
                sightings.isReachable(node.id(), state.map(), now),
                primary.flatMap(p -> sightings.sees(node.id(), p, now)),
                links.millis(node.id()),
                data,
                data.isEmpty() && alive && isDataAwaited(session.get()),
                session.flatMap(news::conditionOf),
                news.killed(node, session),
                sightings.isUsurped(node.id(), now),
                abandoned);
    }

    /**
     * Returns whether a data report is still expected. A report can be lost, for example in a network partition, but an
     * agent that has sent one before sends the next within a second.
     */
    private boolean isDataAwaited(AgentSession session) {
        return now.millisSince(session.processSinceNanos()) < DATA_IS_TOLD_WITHIN_MILLIS || news.isDataAwaited(session);
    }

    /**
     * Completes a primary's data report from the Raft log. The primary's replication history may not show yet that the
     * primary kept serving after an aborted election.
     */
    private DataReport asInTheLog(Node node, DataReport data) {
        long outlived = state.map()
                .shardOf(node.id())
                .filter(shard -> shard.primary().id().equals(node.id()))
                .map(state::outlivedElection)
                .orElse(0L);
        return outlived == 0 ? data : data.outliving(outlived);
    }

    /** Returns everything that is currently known about a shard. */
    public ShardView view(Shard shard) {
        ShardView known = views.get(shard.id());
        if (known == null || !known.shard().equals(shard)) {
            known = look(shard);
            views.put(shard.id(), known);
        }
        return known;
    }

    private ShardView look(Shard shard) {
        return new ShardView(
                shard,
                sight(shard.primary()),
                shard.replicas().stream()
                        .map(replica ->
                                sight(replica, Optional.of(shard.primary().id())))
                        .toList(),
                moving,
                state.maintenance().untaken(shard.id()),
                state.map().shards().size() == 1);
    }

    /**
     * Returns whether a node owns all slots of a shard, except slots that the primary of another shard claims. Such
     * slots were migrated outside Slotkeeper, and the slot map follows once their ownership is stable. The exception
     * does not apply to slots that an operation is migrating: only the Raft log decides their owner.
     */
    public boolean ownsSlotsOf(Shard shard, NodeView node) {
        if (node.slots().containsAll(shard.slots())) {
            return true;
        }
        SlotSet elsewhere = SlotSet.empty();
        for (Shard other : state.map().shards()) {
            NodeSight primary = sight(other.primary());
            if (!other.id().equals(shard.id()) && primary.view().isPresent()) {
                elsewhere = elsewhere.union(primary.view().get().slots());
            }
        }
        SlotSet due = shard.slots().minus(elsewhere.minus(moving));
        return !due.isEmpty() && node.slots().containsAll(due);
    }

    /**
     * Returns the replicas that have missed their primary's writes for several seconds, as long as that primary may
     * still come back.
     */
    public Map<NodeId, Exclusion> cutOff(Shard shard) {
        return view(shard).replicas().stream()
                .filter(NodeSight::isCutOff)
                .map(NodeSight::id)
                .filter(id -> links.isWorthWaiting(id, now))
                .collect(Collectors.toMap(id -> id, id -> Exclusion.CUT_OFF));
    }

    /** Returns the nodes that must not be promoted because they are drained for a restart or have just joined. */
    public Map<NodeId, Exclusion> notPromotable() {
        Map<NodeId, Exclusion> excluded = new HashMap<>();
        state.maintenance().drained().keySet().forEach(node -> excluded.put(node, Exclusion.DRAINED));
        state.maintenance().membership().joining().forEach(node -> excluded.put(node, Exclusion.JOINING));
        return excluded;
    }

    /** Returns the slots that operations are migrating. */
    public SlotSet movingSlots() {
        return moving;
    }

    /** Returns the longest lease that the shard's primary may hold. */
    public LeaseTiming leaseOf(String shard) {
        return options.leases().atLeast(state.maintenance().leaseMillis(shard));
    }

    public Custody custody() {
        return state.maintenance().custody();
    }

    /** Returns whether the cluster has nodes that receive their commands from this coordinator group. */
    public boolean givesOrders() {
        return !state.map().shards().isEmpty() && custody().charge() != Charge.OBSERVING;
    }

    /** Returns whether Slotkeeper manages the nodes and may act on them. */
    public boolean inCharge() {
        return custody().charge() == Charge.IN_CHARGE && !isOutranked();
    }
}
