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
 * What this coordinator knows of the cluster at this moment: the replicated state, the reports of all agents, and what it and other nodes
 * have seen of them. The control loop feeds it. Ends with its {@link LoopContext}.
 */
public abstract sealed class ClusterModel permits LoopContext {
    /** An agent that has not reported its node's data so long after the process was first seen cannot read it. */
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
    /** By shard, for one step, and as long as nothing changes in it: all parts of the loop look at the same shard. */
    private final Map<String, ShardView> views = new HashMap<>();
    /** Nodes of other clusters, by agent. */
    private final Map<String, NodeId> foreigners = new HashMap<>();
    /** By shard, see {@link #standstill}. */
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

    /** What every coordinator knows goes on, whoever leads: the log, the reports of agents, the time. */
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

    /** What agents have told beside their reports. */
    public AgentNews news() {
        return news;
    }

    public ClaimTable claims() {
        return claims;
    }

    /** Whether writes of a shard are paused for a change of owner, or are about to be. */
    public abstract boolean isHandingOver(String shard);

    public ConfigEpochs configEpochs() {
        return configEpochs;
    }

    ForgetBlacklist bans() {
        return bans;
    }

    /** Finds the primaries that the others have forgotten, see {@link ForgottenOwners}. */
    public void findForgottenOwners() {
        claims.findForgottenOwners();
    }

    /** Whether the other nodes keep forgetting it, see {@link ForgetBlacklist}. */
    public boolean isBanned(Node node) {
        return bans.isBanned(node.id(), now) || claims.isForgotten(node.id());
    }

    /** The replicated state that this coordinator last heard of. */
    public ClusterState state() {
        return state;
    }

    /** The moment of the step under way. */
    public Moment now() {
        return now;
    }

    public boolean leader() {
        return leader;
    }

    /** For how long this coordinator has led, or followed. */
    public long ledMillis() {
        return now.millisSince(leaderSinceNanos);
    }

    public long term() {
        return term;
    }

    /** The term as agents compare it. */
    public long rank() {
        return Rank.of(state.era(), term);
    }

    /**
     * Whether agents have obeyed another group of coordinators, or a later leader, and refuse the orders of this one. A follower may
     * not have heard of the newest term yet.
     */
    public boolean isOutranked() {
        long known = leader ? rank() : Rank.of(state.era() + 1, 0) - 1;
        return news.obeyed() > known;
    }

    /** An era whose terms outrank all that agents have seen. */
    long nextEra() {
        return Math.max(now.epochMillis() / 1000, Rank.era(news.obeyed()) + 1);
    }

    /** What a leader said its term is. */
    public void heardOfTerm(long leaders) {
        term = leaders;
    }

    /** Another step begins. */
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

    /** This coordinator has looked who is at a node's address. */
    public void probed(NodeId node, Presence found, String runId) {
        sightings.probed(node, found, now);
        restarts.onProbe(node, found, runId, now);
        views.clear();
    }

    /** Whether a node has restarted since its agent's last heartbeat, as far as probes show. */
    public Continuity continuity(Node node) {
        return sessionOf(node).map(last -> restarts.since(last, node.id())).orElse(Continuity.UNKNOWN);
    }

    /** The agent of one node has looked who is at the address of another. */
    public void looked(NodeId from, NodeId to, Presence found) {
        Optional<NodeView> view = Optional.ofNullable(state.nodes().get(from))
                .flatMap(node -> sight(node).view());
        sightings.looked(from, to, found, view, now);
        views.clear();
    }

    /** Takes note of replicas that receive nothing. */
    public void watchLinks(Shard shard) {
        links.note(view(shard), now);
    }

    /** The node beside an agent belongs to another cluster. Returns whether that is new. */
    public boolean foreign(String agent, NodeId node) {
        return !node.equals(foreigners.put(agent, node));
    }

    /** Whether the node that an agent reports belongs to another cluster. */
    public boolean isForeign(AgentReport report) {
        return report.view()
                .filter(view -> view.knownNodes() > 1
                        && view.id().equals(foreigners.get(report.identity().name())))
                .isPresent();
    }

    /** Why a shard that needs another primary gets none; empty when that is not so. */
    void standsStill(String shard, String why) {
        if (why.isEmpty()) {
            standstills.remove(shard);
        } else {
            standstills.put(shard, why);
        }
    }

    /** Why the leader, if this is it, does not replace a shard's primary although something calls for it. */
    public Optional<String> standstill(String shard) {
        return Optional.ofNullable(standstills.get(shard));
    }

    /** The session of the agent beside a node, if its newest report is about that node. */
    public Optional<AgentSession> sessionOf(Node node) {
        Optional<AgentSession> session = detector.session(node.agent());
        return session.isPresent() && isAboutAnother(session.get().report(), node) ? Optional.empty() : session;
    }

    /** That nothing listens at another address is no news of the node. What runs there and has not said who it is may be the node, which has moved. */
    private static boolean isAboutAnother(AgentReport report, Node node) {
        return report.view().isPresent()
                ? !report.view().get().id().equals(node.id())
                : report.process() == ProcessState.GONE && !report.identity().isAtAddressOf(node);
    }

    /** The session of a node's agent that says that another node answers at the node's address. */
    private Optional<AgentSession> supplanting(Node node) {
        return detector.session(node.agent())
                .filter(session -> session.report().process() == ProcessState.UP)
                .filter(session -> session.report().identity().isAtAddressOf(node));
    }

    /** All that is known of a node at this moment. */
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

    /** A data report may be lost, as in a partition. An agent that has sent one before will send the next within a second. */
    private boolean isDataAwaited(AgentSession session) {
        return now.millisSince(session.processSinceNanos()) < DATA_IS_TOLD_WITHIN_MILLIS || news.isDataAwaited(session);
    }

    /** A primary may not have noted yet that it has outlived a successor. */
    private DataReport asInTheLog(Node node, DataReport data) {
        long outlived = state.map()
                .shardOf(node.id())
                .filter(shard -> shard.primary().id().equals(node.id()))
                .map(state::outlivedElection)
                .orElse(0L);
        return outlived == 0 ? data : data.outliving(outlived);
    }

    /** All that is known of a shard at this moment. */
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
     * Whether a node owns every slot of a shard but for those that the primary of another one says it has: somebody moved them by other
     * means, and the map follows once that has settled. What operations move is for the log alone to say.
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

    /** Replicas that lack what their primary has written for a while, as long as that one may come back. */
    public Map<NodeId, Exclusion> cutOff(Shard shard) {
        return view(shard).replicas().stream()
                .filter(NodeSight::isCutOff)
                .map(NodeSight::id)
                .filter(id -> links.isWorthWaiting(id, now))
                .collect(Collectors.toMap(id -> id, id -> Exclusion.CUT_OFF));
    }

    /** Nodes that are about to be restarted, or that have just joined. */
    public Map<NodeId, Exclusion> notPromotable() {
        Map<NodeId, Exclusion> excluded = new HashMap<>();
        state.maintenance().drained().keySet().forEach(node -> excluded.put(node, Exclusion.DRAINED));
        state.maintenance().membership().joining().forEach(node -> excluded.put(node, Exclusion.JOINING));
        return excluded;
    }

    /** Slots that operations are moving. */
    public SlotSet movingSlots() {
        return moving;
    }

    /** The longest lease that the primary of a shard may have. */
    public LeaseTiming leaseOf(String shard) {
        return options.leases().atLeast(state.maintenance().leaseMillis(shard));
    }

    public Custody custody() {
        return state.maintenance().custody();
    }

    /** Whether there are nodes that this group, and no other, gives orders to. */
    public boolean givesOrders() {
        return !state.map().shards().isEmpty() && custody().charge() != Charge.OBSERVING;
    }

    /** Whether Slotkeeper may act on the nodes. */
    public boolean inCharge() {
        return custody().charge() == Charge.IN_CHARGE && !isOutranked();
    }
}
