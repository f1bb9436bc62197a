package io.slotkeeper.core.adopt;

import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.GenerationStarted;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.ManagementRequest;
import java.util.List;
import java.util.Optional;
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
    private final ModeChanges changes;
    private final ManagementRequests requests;
    private final ClusterRelease clusterRelease;
    private List<Shard> lastTopology = List.of();
    private long topologySinceNanos;
    private long modeSinceNanos;
    private boolean generationBegun;

    public Adoption(LoopContext context, Declarations declarations) {
        this.context = context;
        this.declarations = declarations;
        this.changes = new ModeChanges(context);
        this.requests = new ManagementRequests(context, declarations, changes);
        this.clusterRelease = new ClusterRelease(context, shard -> true);
        this.modeSinceNanos = context.now().nanos();
    }

    public void onRequest(long requestId, ManagementRequest request) {
        requests.onRequest(requestId, request);
    }

    public void tick() {
        requests.tick();
        switch (changes.mode()) {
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
        if (!changes.isEmpty() && !context.state().operations().hasLive()) {
            context.propose(changes.record(
                    ManagementMode.OBSERVING,
                    List.of(),
                    "SUPERSEDED",
                    "Another coordinator group has taken over the nodes, and the agents obey that group. This group now only"
                            + " observes. Stop it, or take the nodes back with `slotkeeper adopt`."));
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
        List<Shard> topology = TopologyReader.read(context.state().map(), changes.observedNodes())
                .map(changes::changed)
                .orElse(List.of());
        if (!topology.equals(lastTopology)) {
            lastTopology = topology;
            topologySinceNanos = context.now().nanos();
        }
        if (!topology.isEmpty() && context.now().millisSince(topologySinceNanos) >= SETTLED_MILLIS) {
            context.propose(changes.record(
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
        List<ObservedNode> unconfigured = changes.nodesOfMap().stream()
                .map(context::observed)
                // Skip nodes that are down: their replicas already leave failovers to Slotkeeper, and they are
                // configured when they return.
                .filter(s -> !s.isIn(ProcessState.GONE))
                .filter(s -> s.reportedState()
                        .filter(v -> s.isUp() && v.configured())
                        .isEmpty())
                .toList();
        if (unconfigured.isEmpty()) {
            context.propose(changes.record(
                    ManagementMode.IN_CHARGE,
                    List.of(),
                    "ADOPTED",
                    "Slotkeeper now manages the cluster. The built-in automatic failover is disabled on all nodes, and their previous settings"
                            + " are saved for `slotkeeper release`."));
        } else if (context.now().millisSince(modeSinceNanos) > ADOPTION_TIMEOUT_MILLIS) {
            context.propose(changes.record(
                    ManagementMode.HANDING_BACK,
                    List.of(),
                    "ADOPTION_FAILED",
                    "The adoption failed, because these nodes could not be configured within "
                            + ADOPTION_TIMEOUT_MILLIS / 1000 + " s: "
                            + unconfigured.stream().map(ObservedNode::name).collect(Collectors.joining(", "))
                            + ". Slotkeeper is restoring the previous settings."));
        }
    }

    private void handBack() {
        Optional<String> risk = clusterRelease.risk();
        if (risk.isPresent()) {
            context.propose(
                    changes.record(
                            ManagementMode.TAKING_OVER,
                            List.of(),
                            "RELEASE_ABORTED",
                            "The release is aborted: " + risk.get()
                                    + ". Slotkeeper manages the cluster again; repeat `slotkeeper release` once it is healthy."));
        } else if (clusterRelease.advance()) {
            context.propose(
                    changes.record(
                            ManagementMode.OBSERVING,
                            List.of(),
                            "RELEASED",
                            "The cluster is released. The nodes have their previous settings and handle failovers themselves again. Slotkeeper only observes."));
        }
    }

    public void onApplied(SlotMapRecord record) {
        if (record instanceof ManagementModeChanged changed) {
            if (changed.from() == ManagementMode.TAKING_OVER && changed.to() == ManagementMode.IN_CHARGE) {
                declarations.takeOver(changes.nodesOfMap());
            }
            modeSinceNanos = context.now().nanos();
            lastTopology = List.of();
            clusterRelease.restart(changed.from() == ManagementMode.IN_CHARGE);
            generationBegun = false;
        } else if (record instanceof GenerationStarted) {
            generationBegun = true;
        }
    }
}
