package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.declare.CommonNodeConfig;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.record.GenerationStarted;
import io.slotkeeper.core.record.ManagementMode;
import io.slotkeeper.core.record.ManagementModeChanged;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.slot.KeySlot;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /**
     * How long to wait for a new coordinator generation. A coordinator of an earlier release cannot read that record,
     * and the group then continues without it.
     */
    private static final long GENERATION_TIMEOUT_MILLIS = 3000;

    private static final long TIMEOUT_MILLIS = 3000;

    private final LoopContext context;
    private final Declarations declarations;
    private final PendingRegistrations pendingRegistrations;
    private final ClusterRelease handBack;
    private List<Shard> lastTopology = List.of();
    private long topologySinceNanos;
    private long modeSinceNanos;
    private boolean generationBegun;

    public Adoption(LoopContext context, Declarations declarations) {
        this.context = context;
        this.declarations = declarations;
        this.pendingRegistrations = new PendingRegistrations(context);
        this.handBack = new ClusterRelease(context);
        this.modeSinceNanos = context.now().nanos();
    }

    public void onRequest(long requestId, ManagementRequest request) {
        boolean dryRun = request.dryRun();
        switch (request.wish()) {
            case OBSERVE -> pendingRegistrations.await(() -> observe(requestId, dryRun));
            case ADOPT -> pendingRegistrations.await(() -> adopt(requestId, dryRun));
            case RELEASE -> release(requestId, dryRun);
        }
    }

    private ManagementMode mode() {
        return context.management().mode();
    }

    private boolean isEmpty() {
        return context.state().map().shards().isEmpty();
    }

    private void observe(long requestId, boolean dryRun) {
        if (mode() == ManagementMode.OBSERVING) {
            answer(requestId, "Slotkeeper is already observing the cluster.");
        } else if (mode() != ManagementMode.IN_CHARGE || !isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + mode().displayName() + "; release the cluster first with `slotkeeper release`");
        } else {
            Optional<List<Shard>> topology = TopologyReader.read(context.state().map(), observedNodes());
            if (topology.filter(this::isCompleteEnough).isEmpty()) {
                refuseToObserve(requestId);
            } else {
                change(
                        requestId,
                        dryRun,
                        ManagementMode.OBSERVING,
                        topology.get(),
                        "OBSERVE_REQUESTED",
                        ManagementTexts.shards(topology.get()));
            }
        }
    }

    /**
     * Returns whether the topology can be published. Slots without an owner may belong to a node whose agent is silent,
     * and a slot map without them would mislead clients.
     */
    private boolean isCompleteEnough(List<Shard> shards) {
        int slots = shards.stream().mapToInt(shard -> shard.slots().size()).sum();
        return slots == KeySlot.SLOTS
                || (!shards.isEmpty()
                        && AdoptionCheck.unavailableNodes(observedNodes()).isEmpty());
    }

    private void refuseToObserve(long requestId) {
        List<String> unavailableNodes = AdoptionCheck.unavailableNodes(observedNodes());
        if (unavailableNodes.isEmpty() && pendingRegistrations.problems().isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.ADOPTION_REFUSED,
                    "no agent has reported a node that owns slots, or the nodes disagree about the owners; start an agent for"
                            + " every node, and run `redis-cli --cluster check`");
        } else {
            refuseAdoption(requestId, unavailableNodes, "");
        }
    }

    private void adopt(long requestId, boolean dryRun) {
        if (mode() != ManagementMode.OBSERVING && !(mode() == ManagementMode.IN_CHARGE && isEmpty())) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + mode().displayName() + "; there is nothing to adopt");
            return;
        }
        List<ObservedNode> observedNodes = AdoptionCheck.members(observedNodes());
        List<String> problems = AdoptionCheck.problems(observedNodes);
        Optional<ObservedNode> nodeWithUnknownPeers = AdoptionCheck.findNodeWithUnknownPeers(observedNodes);
        if (nodeWithUnknownPeers.isPresent()) {
            List<NodeId> members = observedNodes.stream().map(ObservedNode::id).toList();
            sendCommand(
                    nodeWithUnknownPeers.get().node(),
                    new AgentCommand.CheckMembers(members),
                    outcome -> refuseAdoption(requestId, problems, outcome.done() ? "" : " " + outcome.text()));
            return;
        }
        Optional<List<Shard>> topology = TopologyReader.read(context.state().map(), observedNodes);
        if (!problems.isEmpty() || topology.isEmpty()) {
            refuseAdoption(requestId, problems, "");
            return;
        }
        List<Shard> shards = topology.get();
        long version = context.state().map().version();
        declarations.findCommonConfig(
                observedNodes.stream().map(ObservedNode::node).toList(), agreement -> {
                    if (context.state().map().version() == version) {
                        String text = ManagementTexts.shards(shards)
                                + ManagementTexts.takeOver(observedNodes)
                                + agreement.map(CommonNodeConfig::text).orElse("");
                        change(requestId, dryRun, ManagementMode.TAKING_OVER, shards, "ADOPT_REQUESTED", text);
                    } else {
                        refuseAdoption(requestId, List.of("The cluster changed during the check; try again."), "");
                    }
                });
    }

    private void refuseAdoption(long requestId, List<String> problems, String details) {
        String reason = Stream.concat(pendingRegistrations.problems().stream(), problems.stream())
                .collect(Collectors.joining(" "));
        context.refuse(requestId, RefusalCode.ADOPTION_REFUSED, "nothing was changed. " + reason + details);
    }

    private void release(long requestId, boolean dryRun) {
        if (mode() == ManagementMode.OBSERVING || mode() == ManagementMode.HANDING_BACK) {
            answer(requestId, "Slotkeeper is already " + mode().displayName() + ".");
        } else if (isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.CLUSTER_NOT_FORMED,
                    "the cluster has no shards, so there is nothing to release");
        } else if (!context.state().elections().isEmpty()
                || context.state().operations().hasLive()) {
            context.refuse(
                    requestId,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a failover, switchover or operation is in progress; wait for it to end, or abort the operation"
                            + " (see `slotkeeper operations`)");
        } else {
            releaseIfSafe(requestId, dryRun);
        }
    }

    private void releaseIfSafe(long requestId, boolean dryRun) {
        List<String> problems = ReleaseCheck.problems(
                context.state().map().shards().stream().map(context::view).toList());
        if (problems.isEmpty()) {
            List<ObservedNode> observedNodes =
                    nodesOfMap().stream().map(context::observed).toList();
            String text = ManagementTexts.release(observedNodes, context.management());
            change(requestId, dryRun, ManagementMode.HANDING_BACK, List.of(), "RELEASE_REQUESTED", text);
        } else {
            context.refuse(requestId, RefusalCode.ADOPTION_REFUSED, String.join(". ", problems));
        }
    }

    private void change(
            long requestId, boolean dryRun, ManagementMode to, List<Shard> shards, String code, String text) {
        if (dryRun) {
            answer(requestId, "Would do this: " + text);
            return;
        }
        context.proposeFor(requestId, record(to, changed(shards), code, text), outcome -> outcome.rejection()
                .ifPresentOrElse(
                        reason -> context.refuse(requestId, RefusalCode.OPERATION_IN_PROGRESS, reason.text()),
                        () -> answer(requestId, text)));
    }

    /** Returns the shards, or an empty list if they equal those in the slot map. */
    private List<Shard> changed(List<Shard> shards) {
        return shards.equals(List.copyOf(context.state().map().shards())) ? List.of() : shards;
    }

    private ManagementModeChanged record(ManagementMode to, List<Shard> shards, String code, String text) {
        SortedMap<NodeId, NodeConfig> former = new TreeMap<>();
        if (to == ManagementMode.TAKING_OVER && mode() == ManagementMode.HANDING_BACK) {
            former.putAll(context.management().originalConfig());
        } else if (to == ManagementMode.TAKING_OVER) {
            observedNodes().forEach(s -> s.reportedState()
                    .ifPresent(view -> former.put(s.id(), view.config().restoredOnRelease())));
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

    public void tick() {
        pendingRegistrations.tick();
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
            context.propose(record(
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
        return generationBegun || context.now().millisSince(modeSinceNanos) > GENERATION_TIMEOUT_MILLIS;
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
        List<ObservedNode> unconfigured = nodesOfMap().stream()
                .map(context::observed)
                // Skip nodes that are down: their replicas already leave failovers to Slotkeeper, and they are
                // configured when they return.
                .filter(s -> !s.isIn(ProcessState.GONE))
                .filter(s -> s.reportedState()
                        .filter(v -> s.isUp() && v.configured())
                        .isEmpty())
                .toList();
        if (unconfigured.isEmpty()) {
            context.propose(record(
                    ManagementMode.IN_CHARGE,
                    List.of(),
                    "ADOPTED",
                    "Slotkeeper now manages the cluster. The built-in automatic failover is disabled on all nodes, and their previous settings"
                            + " are saved for `slotkeeper release`."));
        } else if (context.now().millisSince(modeSinceNanos) > ADOPTION_TIMEOUT_MILLIS) {
            context.propose(record(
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
        Optional<String> risk = handBack.risk();
        if (risk.isPresent()) {
            context.propose(
                    record(
                            ManagementMode.TAKING_OVER,
                            List.of(),
                            "RELEASE_ABORTED",
                            "The release is aborted: " + risk.get()
                                    + ". Slotkeeper manages the cluster again; repeat `slotkeeper release` once it is healthy."));
        } else if (handBack.advance()) {
            context.propose(
                    record(
                            ManagementMode.OBSERVING,
                            List.of(),
                            "RELEASED",
                            "The cluster is released. The nodes have their previous settings and handle failovers themselves again. Slotkeeper only observes."));
        }
    }

    private void sendCommand(Node node, AgentCommand command, Consumer<CommandOutcome> callback) {
        Optional<Shard> shard = context.state().map().shardOf(node.id());
        context.send(
                node,
                shard.map(Shard::id).orElse(""),
                shard.map(context.state()::nextElectionEpoch).orElse(0L),
                command,
                Long.MAX_VALUE,
                TIMEOUT_MILLIS,
                callback);
    }

    public void onApplied(SlotMapRecord record) {
        if (record instanceof ManagementModeChanged changed) {
            if (changed.from() == ManagementMode.TAKING_OVER && changed.to() == ManagementMode.IN_CHARGE) {
                declarations.takeOver(nodesOfMap());
            }
            modeSinceNanos = context.now().nanos();
            lastTopology = List.of();
            handBack.restart(changed.from() == ManagementMode.IN_CHARGE);
            generationBegun = false;
        } else if (record instanceof GenerationStarted) {
            generationBegun = true;
        }
    }

    private List<ObservedNode> observedNodes() {
        return context.state().nodes().values().stream().map(context::observed).toList();
    }

    private List<Node> nodesOfMap() {
        return context.state().map().shards().stream().flatMap(Shard::nodes).toList();
    }

    private void answer(long requestId, String text) {
        context.emit(new Effect.Answer(requestId, new ManagementResult.Accepted(text)));
    }
}
