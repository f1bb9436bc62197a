package io.slotkeeper.core.adopt;

import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.GenerationStarted;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.SettingsReplaced;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.ManagementRequest;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Observes, adopts and releases a cluster. The next step depends only on the management mode in the log and on the node
 * reports, so a new leader resumes where the previous one stopped.
 *
 * <pre>
 * mode          request  condition or action                                       next mode
 * IN_CHARGE     observe  no shard exists yet: read the nodes' topology             OBSERVING
 *               adopt    no shard exists yet: check the nodes, read the topology   TAKING_OVER
 *               release  no election or operation, see {@link ReleaseCheck}        HANDING_BACK
 *               (none)   the agents obey another coordinator group, and no         OBSERVING
 *                        operation is unfinished; the nodes are not touched
 * OBSERVING     adopt    check the nodes, read the topology                        TAKING_OVER
 *               (none)   the map follows the nodes, see {@link TopologyReader}     OBSERVING
 * TAKING_OVER   (none)   a new coordinator generation has begun, and every         IN_CHARGE
 *                        running node is configured
 *               release  as from IN_CHARGE                                         HANDING_BACK
 *               (none)   not done within {@link #ADOPTION_TIMEOUT_MILLIS}          HANDING_BACK
 * HANDING_BACK  (none)   every agent has released its node, see {@link ClusterRelease}   OBSERVING
 *               (none)   a primary has died or restarted since the request         TAKING_OVER
 * </pre>
 */
public final class Adoption {
    static final long ADOPTION_TIMEOUT_MILLIS = 30_000;

    /**
     * How long the topology must be stable before the slot map follows. A native failover shows up in several
     * successive heartbeats.
     */
    static final long SETTLED_MILLIS = 300;

    private final LoopContext context;
    private final Declarations declarations;
    private final ManagementRequests requests;
    private final ClusterRelease clusterRelease;
    private List<Shard> lastTopology = List.of();
    private long topologySinceNanos;
    private long modeSinceNanos;
    private boolean generationBegun;

    public Adoption(LoopContext context, Declarations declarations) {
        this.context = context;
        this.declarations = declarations;

        this.requests = new ManagementRequests(context, declarations, this);
        this.clusterRelease = new ClusterRelease(context, shard -> true);
        this.modeSinceNanos = context.now().nanos();
    }

    public void onRequest(Responder responder, ManagementRequest request) {
        requests.onRequest(responder, request);
    }

    public void tick() {
        requests.tick();
        switch (mode()) {
            case OBSERVING -> followNodes();
            case TAKING_OVER -> takeOver();
            case HANDING_BACK -> handBack();
            case IN_CHARGE -> {
                if (context.isSuperseded()) {
                    yieldToOtherGroup();
                }
            }
        }
    }

    /**
     * Switches to observing, because another coordinator group took over while this one was away. Clients that still
     * query this group then get the real topology.
     */
    private void yieldToOtherGroup() {
        if (!isEmpty() && !context.state().operations().hasLive()) {
            enter(
                    ManagementMode.OBSERVING,
                    "SUPERSEDED",
                    "Another coordinator group has taken over the nodes, and the agents obey that group. This group now only"
                            + " observes. Stop it, or take the nodes back with `slotkeeper adopt`.");
        }
    }

    /**
     * Begins a new coordinator generation, and returns whether the adoption may continue. The agents may have obeyed
     * other coordinators with higher terms and epochs than this group has.
     */
    private boolean ensureNewGeneration() {
        if (!generationBegun) {
            context.beginGeneration();
        }
        return generationBegun;
    }

    /** Updates the slot map from the nodes, once their reports have been stable for a while. */
    private void followNodes() {
        List<Shard> topology = TopologyReader.read(context.state().map(), observedNodes())
                .map(this::changed)
                .orElse(List.of());
        if (!topology.equals(lastTopology)) {
            lastTopology = topology;
            topologySinceNanos = context.now().nanos();
        }
        if (!topology.isEmpty() && context.now().millisSince(topologySinceNanos) >= SETTLED_MILLIS) {
            context.propose(record(
                    ManagementMode.OBSERVING,
                    topology,
                    "OBSERVED",
                    "The topology has changed outside Slotkeeper: " + ManagementTexts.shards(topology)));
        }
    }

    private void takeOver() {
        if (!ensureNewGeneration()) {
            return;
        }
        List<ObservedNode> unconfigured = context.state().members().stream()
                .map(context::observed)
                // Skip nodes that are down: their replicas already leave failovers to Slotkeeper, and they are
                // configured when they return.
                .filter(s -> !s.isIn(ProcessState.GONE))
                .filter(s -> !s.reports(v -> s.isUp() && v.configured()))
                .toList();
        if (unconfigured.isEmpty()) {
            enter(
                    ManagementMode.IN_CHARGE,
                    "ADOPTED",
                    "Slotkeeper now manages the cluster. The built-in automatic failover is disabled on all nodes, and their previous settings"
                            + " are saved for `slotkeeper release`.");
        } else if (context.now().millisSince(modeSinceNanos) > ADOPTION_TIMEOUT_MILLIS) {
            enter(
                    ManagementMode.HANDING_BACK,
                    "ADOPTION_FAILED",
                    "The adoption failed, because these nodes could not be configured within "
                            + ADOPTION_TIMEOUT_MILLIS / 1000 + " s: "
                            + unconfigured.stream().map(ObservedNode::name).collect(Collectors.joining(", "))
                            + ". Slotkeeper is restoring the previous settings.");
        }
    }

    private void handBack() {
        Optional<String> risk = clusterRelease.risk();
        if (risk.isPresent()) {
            enter(
                    ManagementMode.TAKING_OVER,
                    "RELEASE_ABORTED",
                    "The release is aborted: " + risk.get()
                            + ". Slotkeeper manages the cluster again; repeat `slotkeeper release` once it is healthy.");
        } else if (clusterRelease.advance()) {
            enter(
                    ManagementMode.OBSERVING,
                    "RELEASED",
                    "The cluster is released. The nodes have their previous settings and handle failovers themselves again. Slotkeeper only observes.");
        }
    }

    public void onApplied(SlotMapRecord record) {
        if (record instanceof ManagementModeChanged changed) {
            if (changed.from() == ManagementMode.TAKING_OVER && changed.to() == ManagementMode.IN_CHARGE) {
                declarations.takeOver(context.state().members());
            }
            modeSinceNanos = context.now().nanos();
            lastTopology = List.of();
            clusterRelease.restart(changed.from() == ManagementMode.IN_CHARGE);
            generationBegun = false;
        } else if (record instanceof GenerationStarted) {
            generationBegun = true;
        }
    }

    /** Commits the values that the agents of a managed shard or group report, unless the log has them. */
    public void recordReplacedSettings(Shard shard) {
        if (shard.state() != ShardState.ACTIVE) {
            return;
        }
        List<ObservedNode> nodes = context.view(shard)
                .nodes()
                .filter(node -> {
                    OwnSettings saved = context.management().ownSettings(node.id());
                    return !saved.with(ManagementTexts.reported(node)).equals(saved);
                })
                .toList();
        if (!nodes.isEmpty()) {
            SortedMap<NodeId, OwnSettings> values = new TreeMap<>();
            nodes.forEach(node -> values.put(node.id(), ManagementTexts.reported(node)));
            String text = "Slotkeeper replaces settings until `slotkeeper release`."
                    + ManagementTexts.describe(
                            nodes, "", node -> ManagementTexts.reported(node).describeChanges());
            context.propose(
                    new SettingsReplaced(shard.id(), values, text, context.now().epochMillis()));
        }
    }

    ManagementMode mode() {
        return context.management().mode();
    }

    /** Returns whether the slot map has no shards yet. */
    boolean isEmpty() {
        return context.state().map().shards().isEmpty();
    }

    /** Returns the shards, or an empty list if they equal those in the slot map. */
    List<Shard> changed(List<Shard> shards) {
        return shards.equals(List.copyOf(context.state().map().shards())) ? List.of() : shards;
    }

    private void enter(ManagementMode to, String code, String text) {
        context.propose(record(to, List.of(), code, text));
    }

    ManagementModeChanged record(ManagementMode to, List<Shard> shards, String code, String text) {
        SortedMap<NodeId, NodeConfig> former = new TreeMap<>();
        if (to == ManagementMode.TAKING_OVER && mode() == ManagementMode.HANDING_BACK) {
            former.putAll(context.management().originalConfig());
        } else if (to == ManagementMode.TAKING_OVER) {
            observedNodes()
                    .forEach(s -> s.reportedState()
                            .ifPresent(nodeState ->
                                    former.put(s.id(), nodeState.config().restoredOnRelease())));
        }
        return new ManagementModeChanged(
                context.state().map().version(),
                mode(),
                to,
                shards,
                former,
                new ManagementModeChanged.Reason(code, text),
                context.now().epochMillis());
    }

    List<ObservedNode> observedNodes() {
        return context.state().nodes().values().stream().map(context::observed).toList();
    }
}
