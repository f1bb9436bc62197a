package io.slotkeeper.core.adopt;

import io.slotkeeper.core.declare.CommonNodeConfig;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.slot.KeySlot;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the requests to observe, adopt and release a cluster, and proposes the change of mode that each one starts.
 * {@link Adoption} has the table of transitions, and completes them.
 */
final class ManagementRequests {
    private static final long TIMEOUT_MILLIS = 3000;

    /** How often an adoption is checked before it is refused because the slot map changes during each check. */
    private static final int ADOPTION_CHECKS = 3;

    private final LoopContext context;
    private final Declarations declarations;
    private final ModeChanges changes;
    private final PendingRegistrations pendingRegistrations;

    ManagementRequests(LoopContext context, Declarations declarations, ModeChanges changes) {
        this.context = context;
        this.declarations = declarations;
        this.changes = changes;
        this.pendingRegistrations = new PendingRegistrations(context);
    }

    /** Continues the requests that wait for agents to register. */
    void tick() {
        pendingRegistrations.tick();
    }

    void onRequest(long requestId, ManagementRequest request) {
        boolean dryRun = request.dryRun();
        switch (request.action()) {
            case OBSERVE -> pendingRegistrations.await(() -> observe(requestId, dryRun));
            case ADOPT -> pendingRegistrations.await(() -> adopt(requestId, dryRun, ADOPTION_CHECKS));
            case RELEASE -> release(requestId, dryRun);
        }
    }

    private void observe(long requestId, boolean dryRun) {
        if (changes.mode() == ManagementMode.OBSERVING) {
            answer(requestId, "Slotkeeper is already observing the cluster.");
        } else if (changes.mode() != ManagementMode.IN_CHARGE || !changes.isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + changes.mode().displayName()
                            + "; release the cluster first with `slotkeeper release`");
        } else {
            Optional<List<Shard>> topology = TopologyReader.read(context.state().map(), changes.observedNodes());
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
                        && AdoptionCheck.unavailableNodes(changes.observedNodes())
                                .isEmpty());
    }

    private void refuseToObserve(long requestId) {
        List<String> unavailableNodes = AdoptionCheck.unavailableNodes(changes.observedNodes());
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

    private void adopt(long requestId, boolean dryRun, int checksLeft) {
        if (changes.mode() != ManagementMode.OBSERVING
                && !(changes.mode() == ManagementMode.IN_CHARGE && changes.isEmpty())) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + changes.mode().displayName() + "; there is nothing to adopt");
            return;
        }
        List<ObservedNode> observedNodes = AdoptionCheck.members(changes.observedNodes());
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
                                + StandbyNotice.of(context, shards)
                                + ManagementTexts.takeOver(observedNodes)
                                + agreement.map(CommonNodeConfig::text).orElse("");
                        change(requestId, dryRun, ManagementMode.TAKING_OVER, shards, "ADOPT_REQUESTED", text);
                    } else if (checksLeft > 1) {
                        adopt(requestId, dryRun, checksLeft - 1);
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
        if (changes.mode() == ManagementMode.OBSERVING || changes.mode() == ManagementMode.HANDING_BACK) {
            answer(requestId, "Slotkeeper is already " + changes.mode().displayName() + ".");
        } else if (changes.isEmpty()) {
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
                    changes.nodesOfMap().stream().map(context::observed).toList();
            String text = ManagementTexts.release(observedNodes, context.management());
            change(requestId, dryRun, ManagementMode.HANDING_BACK, List.of(), "RELEASE_REQUESTED", text);
        } else {
            context.refuse(requestId, RefusalCode.ADOPTION_REFUSED, String.join(". ", problems));
        }
    }

    private void change(
            long requestId, boolean dryRun, ManagementMode to, List<Shard> shards, String code, String text) {
        if (dryRun) {
            answer(requestId, ManagementTexts.dryRun(to) + text);
            return;
        }
        context.proposeFor(
                requestId,
                changes.record(to, changes.changed(shards), code, text),
                outcome -> outcome.rejection()
                        .ifPresentOrElse(
                                reason -> context.refuse(requestId, RefusalCode.OPERATION_IN_PROGRESS, reason.text()),
                                () -> answer(requestId, text)));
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

    private void answer(long requestId, String text) {
        context.emit(new Effect.Answer(requestId, new ManagementResult.Accepted(text)));
    }
}
